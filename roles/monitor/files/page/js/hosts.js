// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/** A card for each host with its jobs, where hosts have several. */

import { h } from './dom.js';
import { UNKNOWN, bytes, number, perSecond } from './format.js';
import { badge, section } from './parts.js';
import { link } from './router.js';
import { sum, vipNode, vips } from './topology-layout.js';
import { directorState, shortTitle, tierState, tone, worst } from './words.js';

const MOST = 12; // of more hosts the picture is easier to read

function director(state, node) {
    const held = node.routers.flatMap((router) => router.vips).filter((vip) => vip.held).map((vip) => vip.address);
    const floating = state.floating_address?.holder === node.name ? [state.floating_address.address] : [];
    return {
        node, title: 'Director', state: directorState(node), link: link('director', node.name),
        detail: (state.floating_address ? floating : held).join(', '),
    };
}

function server(state, node, title) {
    const own = state.services.flatMap((service) => service.servers).filter(({ name }) => name === node.name);
    const rate = sum(own.map((one) => one.connections_per_second));
    return {
        node, title, state: own.length ? worst(own.map((one) => one.state)) : node.reach,
        link: link('server', node.name), detail: rate === null ? '' : perSecond(rate),
    };
}

function other(state, tier, node) {
    if (tier.name === 'servers') return server(state, node, 'Real server');
    const shown = tierState(state, tier.name, node);
    const healing = node.replica?.pending ? `${number(node.replica.pending)} to heal` : '';
    return {
        node, title: shortTitle(tier.title), state: shown,
        detail: shown === 'writer' ? state.database_cluster.vip : healing,
    };
}

/** The jobs of each host, by its name. */
function jobsByHost(state) {
    const found = new Map();
    for (const job of [
        ...state.directors.map((node) => director(state, node)),
        ...state.web.map((node) => server(state, node, 'Web server')),
        ...state.tiers.flatMap((tier) => state[tier.name].map((node) => other(state, tier, node))),
    ]) found.set(job.node.name, [...found.get(job.node.name) ?? [], job]);
    return found;
}

const job = (one) => h('li', { 'data-key': one.title },
    one.link ? h('a', { href: one.link }, one.title) : h('span', null, one.title),
    h('small', { class: 'address' }, one.detail), badge(one.state));

function card(name, jobs) {
    const { reach, load, disks: [fullest] } = jobs[0].node;
    const tones = jobs.map((one) => tone(one.state));
    const shown = reach === 'ok' ? ['bad', 'fair', 'unsure', 'busy'].find((one) => tones.includes(one)) : tone(reach);
    const usage = [load !== null && `load ${number(load)}`, fullest && `${bytes(fullest.free_bytes)} free`];
    return h('article', { class: `card host ${shown ?? 'good'}`, 'data-key': name },
        h('header', null, h('h3', null, name),
            reach === 'ok' ? h('small', { class: 'address' }, usage.filter(Boolean).join(' · ')) : badge(reach)),
        h('ul', { class: 'jobs' }, jobs.map(job)));
}

/** Where visitors come in. */
function entrance(state) {
    const floating = state.floating_address;
    if (floating) return `${floating.address} ${floating.holder ? `on ${floating.holder}` : UNKNOWN}`;
    return vips(state).map(vipNode).map((one) => `${one.title} ${one.detail}`).join(', ');
}

/** Nothing where each host has one job: the picture shows that better. */
export function hosts(state) {
    const all = [...jobsByHost(state)];
    if (all.length > MOST || all.every(([, jobs]) => jobs.length === 1)) return null;
    return section('hosts', 'Hosts', h('p', { class: 'aside' }, entrance(state)),
        h('div', { class: 'deck' }, all.map(([name, jobs]) => card(name, jobs))));
}
