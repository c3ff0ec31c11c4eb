// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/** What visitors get from each application and site. */

import { h } from './dom.js';
import { count, duration, moment, percent, perSecond } from './format.js';
import { amount, badge, cell, heads, section } from './parts.js';
import { link } from './router.js';

const release = (one, several) => h('li', null, h('code', null, one.release),
    one.since === null ? null : h('small', { class: 'address' }, moment(one.since).slice(0, -3)),
    several ? badge('warning', `on ${count(one.servers, 'server')}`) : null);

function row(one, view, released) {
    // Without requests there is nothing to know.
    const measured = (text) => (one.requests_per_second === 0 ? h('span', { class: 'none' }, '–') : text);
    return h('tr', { 'data-key': one.name, class: one.state === 'failing' ? 'is-down' : null },
        h('th', { scope: 'row' }, h('a', { href: link(view, one.name) }, one.name)),
        cell('State', badge(one.state), 'badged'),
        amount('Requests', perSecond(one.requests_per_second)),
        amount('Errors', measured(percent(one.failed))),
        amount('Median', measured(duration(one.median_seconds))),
        amount('95 % in', measured(duration(one.slow_seconds))),
        amount('Cached', measured(percent(one.cached))),
        amount('Stale', measured(percent(one.stale))),
        released && cell('Release', one.releases.length > 0
            && h('ul', { class: 'bare' }, one.releases.map((each) => release(each, one.releases.length > 1))),
        'wide release'));
}

/** Rows of sites, or of the servers of one site: ``view`` is "site" or "server". */
export function siteTable(rows, view) {
    const released = rows.some((one) => one.releases.length);
    return h('div', { class: 'scroll' }, h('table', { class: 'cards' },
        heads([
            [view === 'site' ? 'Site' : 'Server'], ['State'],
            ...['Requests', 'Errors', 'Median', '95 % in', 'Cached', 'Stale'].map((name) => [name, 'figure']),
            ...(released ? [['Release', 'release']] : []),
        ]),
        h('tbody', null, rows.map((one) => row(one, view, released)))));
}

export const sites = (rows) => rows.length > 0 && section('sites', 'Applications and sites',
    h('p', { class: 'aside' }, 'What visitors got in the last 30 s.'), siteTable(rows, 'site'));
