// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/** A section for each tier that has nodes and no view of its own. */

import { h } from './dom.js';
import { UNKNOWN, bytes, count, number, span, whole } from './format.js';
import { badge, badges, disks, exporters, facts, figure, section } from './parts.js';
import { tierState, voter } from './words.js';

const member = ({ state, lag }) => [
    ['State', badge(state)],
    ['Lag', figure(lag === null ? UNKNOWN : count(lag, 'transaction'))],
];

const replica = ({ pending, room_bytes: room }) => [
    ['Files to heal', figure(pending === null ? UNKNOWN : whole(pending))],
    ['Room', figure(room === null ? UNKNOWN : bytes(room))],
];

const shares = (paths) => (paths.length === 1 ? h('code', null, paths) : h('details', null,
    h('summary', null, count(paths.length, 'share')), paths.map((path) => h('p', null, h('code', null, path)))));

const card = (state, tier, node) => h('article', { class: 'card', 'data-key': node.name },
    h('header', null, h('h3', null, node.name), badge(tierState(state, tier, node))),
    node.error ? h('p', { class: 'reason' }, node.error) : null,
    facts([
        ...(tier === 'database' ? member(voter(state, tier, node)) : []),
        ...(node.replica ? replica(node.replica) : []),
        Object.keys(node.units).length && ['Units', badges(Object.entries(node.units))],
        Object.keys(node.exporters).length && ['Exporters', exporters(node)],
        node.shares.length && ['Shares', shares(node.shares)],
        ...disks(node),
        ['Load', figure(number(node.load))],
        ['Metrics', node.age === null ? figure(UNKNOWN) : `${span(node.age)} old`],
    ]));

function writer({ writers, votes, voters }) {
    if (writers.length) return badge(writers.length > 1 ? 'fault' : 'writer', writers.join(' and '));
    const unsure = votes === null || Object.values(voters).some(({ state }) => ['unknown', 'stale'].includes(state));
    return unsure ? figure(UNKNOWN) : badge('down', 'none');
}

function votes({ votes: present, declared_votes: declared }) {
    if (present === null) return figure(UNKNOWN);
    return badge(present >= declared ? 'ok' : present ? 'warning' : 'down', `${whole(present)} of ${declared}`);
}

const database = (cluster) => h('div', { class: 'card whole' },
    facts([['VIP', h('code', null, cluster.vip)], ['Writer', writer(cluster)], ['Votes', votes(cluster)]]));

export const tiers = ({ state }) => state.tiers.filter(({ name }) => state[name].length).map(
    ({ name, title }) => section(`tier-${name}`, title, null,
        name === 'database' ? database(state.database_cluster) : null,
        h('div', { class: 'deck' }, state[name].map((node) => card(state, name, node)))));
