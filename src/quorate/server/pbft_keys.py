"""The keys of a PBFT replica: proves its identity, and tracks the operator's signed config."""

import logging
from collections.abc import Callable
from pathlib import Path

from quorate.errors import UsageError
from quorate.protocols.byzantine.pbft.messages import Rekeyed
from quorate.runtime import Node
from quorate.store.api import messages, status_report
from quorate.store.api.pbft import signed_config
from quorate.store.api.pbft.credentials import Keyring
from quorate.store.config.files import Config, Members, load_members, save_config
from quorate.store.replication.audit_log import AuditEvent, AuditLog
from quorate.store.replication.operator_events import OperatorEvents

log = logging.getLogger(__name__)

SIGNED_CONFIG_FILE = "signed-config.toml"
"""The file in the data directory that holds the latest signed config."""


class ReplicaKeys:
    """Keeps the latest signed config, with the public keys of all replicas, on disk.

    Suppose that n3's key is stolen, and the operator replaces it. If n1 restarted with only the
    keys in its original configuration file, it would accept the thief as n3 again.

    Args:
        config: The configuration of this replica.
        node: This replica's node, on whose connections signed configs arrive.
        events: Records key changes.
        audit: Records them, too.
        on_replaced: Called with an error once this replica's own key has been replaced.
    """

    def __init__(
        self,
        config: Config,
        node: Node,
        events: OperatorEvents,
        audit: AuditLog,
        on_replaced: Callable[[UsageError], None],
    ) -> None:
        self._config = config
        self._node = node
        self._public_keys = config.keys()
        self._events = events
        self._audit = audit
        self._on_replaced = on_replaced
        self._file = Path(config.directory) / SIGNED_CONFIG_FILE
        self._keyring = Keyring(config.public(), node.transport, self._on_new_config)

    @property
    def epoch(self) -> int:
        """The epoch of the latest signed config."""
        return self._keyring.members.epoch

    def load(self) -> None:
        """Load the saved signed config. Raises UsageError if it replaces this replica's key."""
        config = self._config
        if config.operator and not signed_config.is_genuine(config, config.operator):
            log.warning(
                "the signed settings were edited, so clients with connection strings will reject "
                "this replica: edit cluster.toml instead, and run `quorate cert sign`"
            )
        if self._file.exists():
            self._keyring.adopt(signed_config.encode_config(load_members(self._file)))
        if self._is_replaced():
            raise self._replaced_error()

    def greeting(self, hello: messages.Hello, binding: bytes) -> messages.Hello:
        """The greeting for one connection, with the signed config and this replica's proof."""
        return signed_config.signed_greeting(hello, self._config, self._keyring.members, binding)

    def _on_new_config(self, latest: Members) -> None:
        self._events.record(
            status_report.EventKind.MEMBERS, f"using the keys of epoch {latest.epoch}"
        )
        former = self._public_keys
        self._public_keys = latest.keys()
        replaced = sorted(
            node for node, key in self._public_keys.items() if key != former.get(node)
        )
        self._audit.record(AuditEvent.KEYS_REPLACED, epoch=latest.epoch, replicas=replaced)
        for node, key in self._public_keys.items():
            if key != former.get(node) and node != self._config.node:
                self._node.submit(self._config.node, Rekeyed(node))
        try:
            save_config(latest, self._file)
        except OSError as error:  # after a restart, any correct replica sends the keys again
            text = f"cannot save the new keys in {self._file}: {error.strerror}"
            self._events.warn(status_report.EventKind.DISK, text)
        if self._is_replaced():
            self._on_replaced(self._replaced_error())

    def _is_replaced(self) -> bool:
        node = self._config.node
        latest = self._keyring.members.replicas.get(node)
        return latest is None or latest.key != self._config.replicas[node].key

    def _replaced_error(self) -> UsageError:
        return UsageError(
            f"the key of {self._config.node} has been replaced: start it with the files that "
            "`quorate recover` has written"
        )
