// SPDX-License-Identifier: GPL-3.0-or-later
// SPDX-FileCopyrightText: The lvs.ha_web authors
/** How old the data is, and what may still be said with it. */

const UNKNOWN_AFTER = 10;

/** "fresh", "stale" or "unknown" by seconds since the last tick; polls come less often than ticks. */
export function freshness(seconds, polling) {
    if (seconds === null || seconds >= UNKNOWN_AFTER) return 'unknown';
    return seconds >= (polling ? 8 : 5) ? 'stale' : 'fresh';
}

const without = (thing, fields) => ({ ...thing, ...Object.fromEntries(fields.map((name) => [name, null])) });

const router = (one) => ({
    ...without(one, ['since', 'transitions']),
    state: 'unknown',
    vips: one.vips.map((vip) => ({ ...vip, held: null })),
});

const director = (one) => ({
    ...without(one, ['age', 'standby', 'sync', 'load']),
    disks: [],
    reach: 'unknown',
    keepalived: 'unknown',
    table: 'unknown',
    error: '',
    routers: one.routers.map(router),
});

const server = (one) => ({
    ...without(one, ['weight', 'active', 'inactive', 'connections_per_second', 'since']),
    state: 'unknown',
    directors: Object.fromEntries(
        Object.keys(one.directors).map((name) => [name, { weight: null, active: null, inactive: null }]),
    ),
});

const service = (one) => ({
    ...without(one, ['director', 'connections_per_second', 'in_bytes_per_second', 'out_bytes_per_second']),
    servers: one.servers.map(server),
});

const unknown = (states) => Object.fromEntries(Object.keys(states).map((name) => [name, 'unknown']));

const node = (one) => ({
    ...without(one, ['age', 'load']),
    disks: [],
    reach: 'unknown',
    error: '',
    units: unknown(one.units),
    exporters: unknown(one.exporters),
    ...(one.replica && { replica: { state: 'unknown', pending: null, room_bytes: null } }),
});

const web = (one) => ({
    ...without(node(one), ['requests_per_second', 'connections', 'workers_busy', 'workers_idle', 'opcache']),
    releases: [],
    storage: one.storage.map((share) => ({ ...share, state: 'unknown' })),
});

const site = (one) => ({
    ...without(one, ['requests_per_second', 'failed', 'cached', 'stale', 'median_seconds', 'slow_seconds']),
    state: 'unknown',
    releases: [],
});

const database = (one) => ({
    ...one,
    writers: [],
    votes: null,
    voters: Object.fromEntries(Object.keys(one.voters).map((name) => [name, { state: 'unknown', lag: null }])),
});

/** The same cluster with every figure forgotten: what is declared stays, what was measured does not. */
export function forgotten(state) {
    return {
        ...state,
        verdict: { level: 'unknown', text: 'Nothing is known of the cluster now.' },
        findings: [],
        causes: [],
        sites: state.sites.map((one) => ({ ...site(one), servers: one.servers.map(site) })),
        tasks: state.tasks.map((one) => ({ ...one, state: 'unknown', due: null, last: null })),
        workers: state.workers.map((one) => ({ ...one, state: 'unknown', processes: [] })),
        backups: null,
        certificates: {},
        updates: [],
        floating_address: state.floating_address && { ...state.floating_address, holder: null },
        single_points: state.single_points?.filter(({ now }) => !now),
        directors: state.directors.map(director),
        services: state.services.map(service),
        web: state.web.map(web),
        ...Object.fromEntries(state.tiers.map(({ name }) => [name, state[name].map(node)])),
        ...(state.database_cluster && { database_cluster: database(state.database_cluster) }),
        prometheus: 'unknown',
    };
}
