"""Applies changes to the credentials in a replica's TOML file while the replica runs."""

import asyncio
import logging
from pathlib import Path

from msgspec.structs import replace

from quorate._util.files import read_file
from quorate.errors import UsageError
from quorate.runtime.transport import Transport
from quorate.server.connection_limits import Connections
from quorate.store.config.files import Config, load_config
from quorate.store.replication.audit_log import AuditEvent
from quorate.store.replication.replicator import Replicator
lazy from quorate.server.tls import ReplicaTls

log = logging.getLogger(__name__)

RELOAD_S = 1.0
"""The interval between checks for a changed file."""


class ConfigReloader:
    """Reloads `secret`, `accepted_secrets`, `tls.revoked` and `auth.root_token_hash`.

    All other settings need a restart. Under PBFT, only `tls.revoked` is reloaded.
    """

    def __init__(
        self,
        file: Path,
        replicator: Replicator,
        transport: Transport,
        connections: Connections,
        tls: ReplicaTls | None,
    ) -> None:
        self._file = file
        self._replicator = replicator
        self._transport = transport
        self._connections = connections
        self._tls = tls

    async def keep_reloading(self) -> None:
        """Apply the file whenever it changes. If it is unusable, keep the previous settings."""
        seen: bytes | None = None  # the file may have changed while the replica started
        while True:
            await asyncio.sleep(RELOAD_S)
            if (content := self._read()) == seen:
                continue
            seen = content
            try:
                self._apply(load_config(self._file))
            except UsageError as error:
                log.warning("%s; continuing with the previous settings", error)

    def _read(self) -> bytes:
        try:
            return read_file(self._file)
        except OSError:  # `load_config` reports it
            return b""

    def _apply(self, new: Config) -> None:
        old = self._replicator.config
        if (new.cluster, new.node, new.protocol) != (old.cluster, old.node, old.protocol):
            raise UsageError(
                f"{self._file} must be the file of {old.node} in the cluster {old.cluster}, got "
                f"that of {new.node} in {new.cluster}"
            )
        if self._tls is not None and new.tls is not None:
            self._tls.set_revoked(new.tls.revoked)
        if old.protocol == "pbft":
            return
        auth = new.auth if old.auth and new.auth else old.auth  # turning it on or off needs more
        self._replicator.config = replace(
            old, secret=new.secret, accepted_secrets=new.accepted_secrets, auth=auth
        )
        if auth != old.auth or new.secrets() != old.secrets():
            changes = {
                "secret": new.secret != old.secret,
                "accepted_secrets": new.accepted_secrets != old.accepted_secrets,
                "root_token_hash": auth != old.auth,
            }
            changed = [setting for setting, has_changed in changes.items() if has_changed]
            self._replicator.audit.record(AuditEvent.SECRETS_LOADED, changed=changed)
        if auth != old.auth:
            log.info("loaded a new root_token_hash")
        if new.secrets() != old.secrets():
            log.info("loaded new secrets; the number of accepted ones is %d", len(new.secrets()))
            self._transport.set_secrets([secret.encode() for secret in new.secrets()])
        if not set(old.secrets()) <= set(new.secrets()):
            # A forwarded identity is checked only when its connection is opened. Whoever stole
            # the old secret could otherwise remain root for as long as that connection lasts.
            self._connections.abort_forwarded()
