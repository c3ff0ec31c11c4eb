# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""What analytics, advertisers, CDNs and consent banners add to requests. No page depends on it."""

from __future__ import annotations

COOKIES = (
    # Analytics and advertising.
    *("_ga*", "_gid*", "_gcl_*", "__utm*", "__gads", "__gpi", "__eoi", "_dc_gtm_*", "_fbp*", "_fbc", "_pk_*", "mtm_*"),
    *("_hj*", "_clck", "_clsk", "_uetsid", "_uetvid", "_ttp", "_tt_*", "_pin_unauth", "_rdt_uuid", "_ym_*", "ajs_*"),
    *("__hs*", "hubspotutk", "__kla_id", "_mkto_trk", "intercom-*", "__stripe_mid", "__stripe_sid"),
    # WooCommerce and Jetpack.
    *("sbjs_*", "tk_ai", "tk_qs", "tk_or", "tk_lr", "tk_r3d"),
    # CDNs and balancers.
    *("__cf*", "_cfuvid", "cf_clearance", "AWSALB*", "ak_bmsc", "bm_sv", "bm_sz", "_abck"),
    *("incap_ses_*", "visid_incap_*", "sucuri_cloudproxy_*"),
    # Banners that act in the browser.
    *("CookieConsent", "cookieconsent_status", "cookieyes-consent", "cookielawinfo-*", "CookieLawInfoConsent"),
    *("viewed_cookie_policy", "cmplz_*", "borlabs-cookie", "moove_gdpr_popup", "OptanonConsent"),
    *("OptanonAlertBoxClosed", "euconsent-v2", "_iub_cs-*", "wp_consent_*"),
)
PARAMETERS = (
    *("utm_*", "mtm_*", "pk_campaign", "pk_kwd", "pk_source", "pk_medium", "pk_content", "_ga", "_gl", "srsltid"),
    *("gclid", "gclsrc", "dclid", "gbraid", "wbraid", "gad_source", "gad_campaignid", "fbclid", "igshid", "msclkid"),
    *(
        "ttclid",
        "twclid",
        "yclid",
        "li_fat_id",
        "epik",
        "mc_cid",
        "mc_eid",
        "_hsenc",
        "_hsmi",
        "hsa_*",
        "mkt_tok",
        "_kx",
    ),
)
