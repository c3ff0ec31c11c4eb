# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""The address of each application: by TLS where its site has that."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ..._application import derived
from ..._fields import Problems
from ..._nginx.model import Site
from ..._nginx.sites import read_sites, tls_ports
from ..declared.declaration import Declaration
from ..model import Entrance, VirtualService, bracketed

# Each service with the addresses that its clients speak to.
Offered = Sequence[tuple[VirtualService, list[str]]]
_USUAL_PORTS = {False: 80, True: 443}


def entrances(declared: Declaration, offered: Offered) -> Iterator[tuple[str, Entrance]]:
    merged = derived.sites(declared.sites if isinstance(declared.sites, list) else [], declared.applications)
    sites = {site.name: site for site in read_sites(Problems(), merged, "/", "0")}
    for one in declared.applications:
        site = sites[one.name]
        ways = _ways(site, tls_ports(merged), offered, declared.web)
        address, port, tls = min(ways, key=lambda x: (not x[2], x[1] != _USUAL_PORTS[x[2]]), default=("", 80, False))
        names = sorted((name for name in site.server_names if name[0] != "~"), key=lambda name: "*" in name)
        host = names[0].replace("*", "www") if names else bracketed(address) or "localhost"
        url = f"{'https' if tls else 'http'}://{host}{'' if port == _USUAL_PORTS[tls] else f':{port}'}"
        yield one.name, Entrance(one.url or url, address, port, tls)


def _ways(site: Site, with_tls: set[int], offered: Offered, web: Sequence[str]) -> Iterator[tuple[str, int, bool]]:
    own_tls = site.tls.ports if site.tls else []
    for service, addresses in offered:
        for server in service.real_servers if service.http and addresses else ():
            heard = server.port or service.port or service.check.port
            plain = heard not in with_tls if site.ports is None else heard in site.ports
            if heard and server.name in web and (plain or heard in own_tls):
                yield addresses[0], service.port or heard, heard in own_tls
