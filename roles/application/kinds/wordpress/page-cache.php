<?php
// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/**
 * Plugin Name: Page cache
 * Description: Tells nginx which pages it must not store.
 */
defined('ABSPATH') || exit;
(function () {
    // These show pages by the visitor's address or country, and say so in no header.
    $plugins = 'restricted-site-access|password-protected|ip-geo-block|ip-location-block|iq-block-country'
        . '|ip2location-|geoip-detect|wp-ban|woocommerce-product-price-based-on-countries';
    $by_address = false;
    add_action('plugins_loaded', function () use ($plugins, &$by_address) {
        $by_address = preg_grep("#/(mu-)?plugins/($plugins)#i", get_included_files())
            || (class_exists('WooCommerce', false)
                && get_option('woocommerce_default_customer_address') === 'geolocation');
    }, PHP_INT_MIN);
    // The headers wait for the page: a shortcode in its last line may still object.
    add_action('template_redirect', fn () => ob_start(null, 4 << 20), PHP_INT_MAX);
    header_register_callback(function () use (&$by_address) {
        if ($by_address || (defined('DONOTCACHEPAGE') && DONOTCACHEPAGE)) {
            header('X-Accel-Expires: 0');
        }
    });
})();
