// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/** Backups, certificates and updates: a line each, which opens to the details. */

import { h } from './dom.js';
import { UNKNOWN, ago, count, moment, span, whole } from './format.js';
import { badge, facts } from './parts.js';

const TONES = { ok: 'ok', none: 'idle', failing: 'failing', overdue: 'warning' };
const CAUSES = { password: 'wrong password', absent: 'absent', full: 'full', unreachable: 'cannot be reached' };
const MONITOR = '/etc/ha-web-monitor/';

/** The worst level of the findings whose code matches. The page itself judges nothing. */
function level(state, codes, otherwise = 'ok') {
    const levels = state.findings.filter(({ code }) => codes.test(code)).map((one) => one.level);
    return ['critical', 'warning'].find((one) => levels.includes(one)) ?? otherwise;
}

const aside = (text) => h('small', { class: 'address' }, text);

const tile = (title, sign, remark, rows) => h('details', { class: 'card', 'data-key': title },
    h('summary', null, h('b', null, title), sign, aside(remark)), facts(rows));

const unknown = (title, remark = 'no host has reported') => tile(title, badge('unknown'), remark, []);

const age = ({ last }, now) => (last === null ? 'none yet' : `${ago(last, now)} ago`);

function job(one, now) {
    const trouble = { failing: ', the last attempt failed', overdue: ', overdue' }[one.state] ?? '';
    return [badge(TONES[one.state], age(one, now) + trouble), one.last !== null && aside(moment(one.last))];
}

/** That it is full shows only when something is written. */
function repository(state) {
    const failures = [...state.repository, ...[state.backup.failure].filter((one) => one?.cause === 'full')];
    return failures.length ? badge('failing', CAUSES[failures[0].cause] ?? 'failing') : badge('ok');
}

function backups(state) {
    const { backups: all, at } = state;
    if (!state.web.length) return null;
    if (!state.web.some(({ reach }) => reach === 'ok')) return unknown('Backups');
    if (!all) return tile('Backups', badge('idle', 'none'), 'ha_web_backup sets them up', []);
    return tile(
        'Backups', badge(level(state, /^(backup|proof)_/, TONES[all.backup.state]), age(all.backup, at)),
        all.proof.last === null ? 'no restore verified yet' : `restore verified ${age(all.proof, at)}`,
        [
            ['Last backup', job(all.backup, at)],
            ['Last verification', job(all.proof, at)],
            ['Backups kept', whole(all.kept)],
            ['Repository', repository(all)],
        ]);
}

/** ``end`` is 0 for a name that has none yet. */
function left(end, now) {
    if (end <= now) return end ? 'expired' : 'missing';
    return `${end - now < 2 * 86400 ? span(end - now) : count(Math.floor((end - now) / 86400), 'day')} left`;
}

function certificates(state) {
    const all = Object.entries(state.certificates).sort((one, two) => one[1] - two[1])
        .map(([name, end]) => [name.startsWith(MONITOR) ? 'this monitor' : name.split('/').at(-1), end]);
    if (!all.length) return unknown('Certificates');
    const [first, end] = all[0];
    return tile(
        'Certificates', badge(level(state, /^certificate_/), left(end, state.at)),
        all.length > 1 ? `${first}, the first of ${all.length}` : first,
        all.map(([name, until]) => [name, [left(until, state.at), until > 0 && aside(moment(until))]]));
}

/** What there is to do on the host that has most. */
function pending(hosts) {
    const most = (key) => Math.max(...hosts.map((one) => one[key]));
    if (hosts.some((one) => one.other_release)) return 'wrong sources';
    if (most('security')) return count(most('security'), 'security update');
    if (hosts.some((one) => one.reboot)) return 'reboot needed';
    if (most('pending')) return `${whole(most('pending'))} pending`;
    return hosts.every((one) => one.checked && !one.refresh_error) ? 'none pending' : UNKNOWN;
}

function updates(state) {
    const hosts = state.updates;
    if (!hosts.length) return unknown('Updates', 'hosts check once an hour');
    const busy = hosts.find((one) => one.phase);
    const words = busy ? `${busy.name} ${busy.phase}` : pending(hosts);
    const calm = { 'none pending': 'ok', [UNKNOWN]: 'unknown' }[words] ?? 'info';
    return tile(
        'Updates', badge(level(state, /^(updates?_|security_updates|reboot_needed)/, calm), words),
        hosts.find((one) => one.window)?.window ?? 'no weekly window',
        hosts.map((one) => [one.name, [one.phase || pending([one]), one.debian !== '' && aside(`Debian ${one.debian}`)]]));
}

export const upkeep = (state) => h('section', { class: 'deck upkeep', 'aria-label': 'Upkeep', 'data-key': 'upkeep' },
    backups(state), certificates(state), updates(state));
