// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/** Scheduled tasks with their last run, and workers. */

import { h } from './dom.js';
import { duration, moment, span } from './format.js';
import { amount, badge, cell, heads, section } from './parts.js';

const none = () => h('span', { class: 'none' }, '–');
const aside = (text) => text ? h('small', { class: 'address' }, text) : null;
const table = (columns, rows) => h('div', { class: 'scroll' },
    h('table', { class: 'cards' }, heads(columns), h('tbody', null, rows)));

/** A verdict, which opens to the last lines of a run. */
const output = (words, text) => text
    ? h('details', { class: 'output' }, h('summary', null, words), h('pre', { tabindex: 0 }, text))
    : words;

function task(one) {
    const { last } = one;
    return h('tr', { 'data-key': `${one.name} ${one.only}` },
        h('th', { scope: 'row' }, one.name, aside(one.only && `on ${one.only}`)),
        cell('State', badge(one.state), 'badged'),
        cell('Schedule', h('code', null, one.schedule)),
        cell('Last run', last ? h('div', null, moment(last.started), aside(`on ${last.server}`)) : none()),
        amount('Took', last ? (last.seconds < 60 ? duration(last.seconds) : span(last.seconds)) : none()),
        cell(one.state === 'late' ? 'Was due' : 'Next', one.due === null ? none() : moment(one.due), 'release'),
        cell('Result', last ? output(last.problem || 'succeeded', last.output) : none(), 'whole'));
}

function worker(one) {
    const others = one.processes.filter((each) => each.state !== 'running');
    return h('tr', { 'data-key': one.name },
        h('th', { scope: 'row' }, one.name),
        cell('State', badge(one.state), 'badged'),
        amount('Running', one.state === 'unknown' ? none() : `${one.processes.length - others.length} of ${one.processes.length}`),
        cell('Not running', others.length === 0 ? none() : h('ul', { class: 'bare' }, others.map((each) => h('li', null,
            output(`${each.server}: ${each.reason || each.state}`, each.output)))), 'whole release'));
}

export const tasks = (state) => [
    state.tasks.length > 0 && section('tasks', 'Scheduled tasks', null, table(
        [['Task'], ['State'], ['Schedule'], ['Last run'], ['Took', 'figure'], ['Next', 'release'], ['Result']],
        state.tasks.map(task))),
    state.workers.length > 0 && section('workers', 'Workers', null, table(
        [['Worker'], ['State'], ['Running', 'figure'], ['Not running', 'release']], state.workers.map(worker))),
];
