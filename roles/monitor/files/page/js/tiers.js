// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/** A section for each tier that has nodes and no view of its own. */

import { h } from './dom.js';
import { UNKNOWN, number, span } from './format.js';
import { badge, badges, exporters, facts, figure, section } from './parts.js';
import { nodeState } from './words.js';

const card = (node) => h('article', { class: 'card', 'data-key': node.name },
    h('header', null, h('h3', null, node.name), badge(nodeState(node))),
    node.error ? h('p', { class: 'reason' }, node.error) : null,
    facts([
        Object.keys(node.units).length && ['Units', badges(Object.entries(node.units))],
        Object.keys(node.exporters).length && ['Exporters', exporters(node)],
        node.shares.length && ['Shares', h('code', null, node.shares.join(', '))],
        ['Load', figure(number(node.load))],
        ['Metrics', node.age === null ? figure(UNKNOWN) : `${span(node.age)} old`],
    ]));

export const tiers = ({ state }) => state.tiers.filter(({ name }) => state[name].length).map(
    ({ name, title }) => section(`tier-${name}`, title, null, h('div', { class: 'deck' }, state[name].map(card))));
