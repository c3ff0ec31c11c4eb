// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/** What each state is called and which sign it has: each can be told without its colour. */

const WORDS = {
    up: ['up', 'good'],
    weighted: ['weighted', 'fair'],
    drained: ['drained', 'quiet'],
    updating: ['updating', 'busy'],
    down: ['down', 'bad'],
    unknown: ['unknown', 'unsure'],
    master: ['master', 'good'],
    backup: ['backup', 'calm'],
    standby: ['standby', 'quiet'],
    fault: ['fault', 'bad'],
    running: ['running', 'good'],
    starting: ['starting', 'busy'],
    restarting: ['restarting', 'bad'],
    stopped: ['stopped', 'bad'],
    writer: ['writer', 'good'],
    synced: ['synced', 'good'],
    donor: ['donor', 'fair'],
    joining: ['joining', 'busy'],
    outside: ['outside', 'bad'],
    stale: ['no metrics', 'unsure'],
    ok: ['ok', 'good'],
    idle: ['no requests', 'quiet'],
    failing: ['failing', 'bad'],
    maintenance: ['maintenance', 'calm'],
    off: ['off in a copy', 'calm'],
    new: ['not run yet', 'quiet'],
    waiting: ['waiting', 'quiet'],
    late: ['late', 'bad'],
    failed: ['failed', 'bad'],
    lost: ['lost', 'bad'],
    stalled: ['cannot start', 'bad'],
    held: ['held', 'good'],
    gone: ['gone', 'bad'],
    equal: ['equal', 'good'],
    differs: ['differs', 'bad'],
    warning: ['warning', 'fair'],
    critical: ['critical', 'bad'],
    info: ['info', 'calm'],
};

/** The tone of a state, which style.css turns into colours. */
export const tone = (state) => (WORDS[state] ?? WORDS.unknown)[1];
export const word = (state) => (WORDS[state] ?? WORDS.unknown)[0];

/** "Replicated storage" is "Storage", and "Arbitrator of the database" is "Arbitrator". */
export const shortTitle = (title) =>
    title.split(' of the ')[0].split(' ').at(-1).replace(/^./, (first) => first.toUpperCase());

/** A director in one word: the worst that is true of it, else what its routers are. */
export function directorState(director) {
    if (director.reach !== 'ok') return director.reach;
    if (director.keepalived !== 'up') return director.keepalived;
    const states = new Set(director.routers.map((router) => router.state));
    for (const state of ['fault', 'stopped', 'unknown', 'master']) if (states.has(state)) return state;
    return director.standby ? 'standby' : states.size ? 'backup' : 'unknown';
}

/** A node of any tier in one word. */
function nodeState(node) {
    if (node.reach !== 'ok') return node.reach;
    return ['stopped', 'restarting', 'starting'].find((state) => Object.values(node.units).includes(state)) ?? 'ok';
}

/** What the database says of a node that is drawn in one of its tiers. */
export const voter = (state, tier, node) =>
    ['database', 'arbitrator'].includes(tier) ? state.database_cluster.voters[node.name] : undefined;

/** A node in one word, by its part in a tier. */
export function tierState(state, tier, node) {
    if (tier === 'database' && state.database_cluster.writers.includes(node.name)) return 'writer';
    if (node.replica && node.replica.state !== 'ok') return node.replica.state;
    return voter(state, tier, node)?.state ?? nodeState(node);
}

const WORST_FIRST = ['down', 'unknown', 'updating', 'drained', 'weighted', 'up'];

/** The worst of several states of one server. */
export const worst = (states) => WORST_FIRST.find((state) => states.includes(state)) ?? 'unknown';
export const byTrouble = (one, two) => WORST_FIRST.indexOf(one.state) - WORST_FIRST.indexOf(two.state);
