# SPDX-License-Identifier: GPL-3.0-or-later
# SPDX-FileCopyrightText: The lvs.ha_web authors
"""An Elastic IP of AWS, on a secondary private address: on the primary one it would replace the host's own."""

from __future__ import annotations

import urllib.error
import urllib.request
from collections.abc import Mapping
from functools import partial
from types import SimpleNamespace
from typing import Any

from ..election import NOBODY, STRANGER
from .base import ApiError, Provider, refusal, whole

# EC2 has its own idea of HTTP's statuses.
_STATUSES = {"RequestLimitExceeded": 429, "InvalidAddress.NotFound": 404}


def _send(request: Any, **_event: object) -> Any:
    """In the place of the SDK, which would read without a limit."""
    from botocore.awsrequest import AWSResponse  # noqa: PLC0415

    own = urllib.request.Request(request.url, request.body.encode())
    for name, value in request.headers.items():
        own.add_unredirected_header(name, value)
    try:
        answer = urllib.request.urlopen(own)
    except urllib.error.HTTPError as error:
        answer = error
    with answer:
        body = whole(iter(partial(answer.read, 1 << 16), b""))
    return AWSResponse(request.url, answer.status, answer.headers, SimpleNamespace(stream=lambda: [body]))


class Api(Provider):
    def __init__(self, settings: Mapping[str, Any]) -> None:
        import boto3  # noqa: PLC0415
        from botocore.config import Config  # noqa: PLC0415

        super().__init__(settings)
        # With all these given, the SDK does not ask the metadata service.
        session = boto3.Session(self.api["access_key"], self.api["secret_key"], region_name=self.api["region"])
        config = Config(retries={"total_max_attempts": 1}, defaults_mode="legacy")
        self._client = session.client("ec2", endpoint_url=self.api.get("endpoint"), config=config)
        self._client.meta.events.register("before-send", _send)
        self._allocation = ""
        self._interfaces: dict[str, str] = {}

    def _request(self, name: str, **arguments: object) -> Any:
        try:
            with self.call():
                return getattr(self._client, name)(**arguments)
        except self._client.exceptions.ClientError as error:
            code, message = (error.response["Error"].get(key, "") for key in ("Code", "Message"))
            status = _STATUSES.get(code, error.response["ResponseMetadata"]["HTTPStatusCode"])
            raise refusal(status, code, message) from None

    def _find_interfaces(self) -> None:
        """Private addresses repeat from VPC to VPC, so this host's public one tells the VPC.

        Other directors go by their anchors: an instance that is stopped loses its public address.
        """
        public = [{"Name": "ip-address", "Values": [self.own["public_address"]]}]
        found = self._request("describe_instances", Filters=public)["Reservations"]
        for instance in (one for reservation in found for one in reservation["Instances"]):
            vpc = [{"Name": "vpc-id", "Values": [instance["VpcId"]]}]
            for one in self._request("describe_network_interfaces", Filters=vpc)["NetworkInterfaces"]:
                secondary = [x["PrivateIpAddress"] for x in one["PrivateIpAddresses"] if not x["Primary"]]
                name = self.director_with(*secondary, key="anchor")
                if name != self.host or one.get("Attachment", {}).get("InstanceId") == instance["InstanceId"]:
                    self._interfaces[name] = one["NetworkInterfaceId"]

    def where(self) -> str:
        self.identity()
        [found] = self._request("describe_addresses", PublicIps=[self.address])["Addresses"]
        self._allocation, interface = found["AllocationId"], found.get("NetworkInterfaceId")
        return next((x for x, its in self._interfaces.items() if its == interface), STRANGER) if interface else NOBODY

    def identity(self) -> str:
        if self.host not in self._interfaces:
            self._find_interfaces()
        if self.host not in self._interfaces:
            addresses = f"{self.own['public_address']} and the secondary address {self.own['anchor']}"
            raise ApiError(f"no instance has {addresses}", lasting=True)
        return self._interfaces[self.host]

    def assign(self) -> None:
        target = {"NetworkInterfaceId": self.identity(), "PrivateIpAddress": self.own["anchor"]}
        self._request("associate_address", AllocationId=self._allocation, AllowReassociation=True, **target)
