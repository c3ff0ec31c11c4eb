// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/** How old the last backup is, and the last proof that one can be restored. */

import { h } from './dom.js';
import { ago, moment, whole } from './format.js';
import { badge, facts, section } from './parts.js';

const TONES = { ok: 'ok', none: 'idle', failing: 'failing', overdue: 'warning' };
const CAUSES = { password: 'wrong password', absent: 'absent', full: 'full', unreachable: 'cannot be reached' };

function job({ state, last }, now) {
    const age = last === null ? 'none yet' : `${ago(last, now)} ago`;
    const trouble = { failing: ', the last attempt failed', overdue: ', overdue' }[state] ?? '';
    return [badge(TONES[state], age + trouble), last !== null && h('small', { class: 'address' }, moment(last))];
}

/** That it is full shows only when something is written. */
function repository(state) {
    const failures = [...state.repository, ...[state.backup.failure].filter((one) => one?.cause === 'full')];
    return failures.length ? badge('failing', CAUSES[failures[0].cause] ?? 'failing') : badge('ok');
}

export const backups = ({ backups: state, at }) => state && section('backups', 'Backups', null,
    h('div', { class: 'card whole' }, facts([
        ['Last backup', job(state.backup, at)],
        ['Last proof', job(state.proof, at)],
        ['Backups kept', whole(state.kept)],
        ['Repository', repository(state)],
    ])));
