"""TLS for a replica's client and peer connections. The certificate is reloaded when it changes."""

import asyncio
import contextlib
import logging
import ssl
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, NamedTuple
from weakref import WeakKeyDictionary

from cryptography import x509
from cryptography.x509.oid import ExtendedKeyUsageOID
from msgspec.structs import replace

from quorate._util import tls
from quorate._util.files import check_links, read_file
from quorate.errors import UsageError
from quorate.store.api import framing, messages, status_report
from quorate.store.config.files import Tls
from quorate.store.config.trust import CERTIFICATE_ERRORS, Trust, key_id, to_der
from quorate.store.replication.audit_log import LoginPort

log = logging.getLogger(__name__)

RELOAD_S = 1.0
"""The interval between checks for changed files."""
_ADDRESS_MISMATCHES = 62, 64
"""OpenSSL's codes for a certificate of another host name, and of another IP address."""


class _Peer(NamedTuple):
    """The certificate at the other end of a connection, and the CAs on which it may depend."""

    id: str
    issuers: frozenset[str]


class _NotAReplica(ssl.SSLError):
    """A peer has presented the certificate of a user."""


class _Contexts:
    """The SSL contexts for one version of the files. Raises ValueError or OSError if unusable."""

    def __init__(self, files: Tls, host: str) -> None:
        check_links(Path(files.key or files.cert))  # OpenSSL opens the key by its path
        self.trust = Trust(files)
        self.for_clients = self._context(files, ssl.CERT_OPTIONAL, server_side=True)
        self.for_http = self._context(files, ssl.CERT_OPTIONAL, server_side=True)
        # A client that offers both wants JSON, which is served over HTTP/1.1 only.
        self.for_http.set_alpn_protocols(["http/1.1", "h2"])
        self.for_peers = self._context(files, ssl.CERT_REQUIRED, server_side=True)
        self.to_peers = self._context(files, ssl.CERT_REQUIRED, server_side=False)
        self._test_handshake(host)
        self.expires = self.trust.expiry()

    def _context(self, files: Tls, mode: ssl.VerifyMode, *, server_side: bool) -> ssl.SSLContext:
        context = tls.new_context(server_side=server_side)
        context.verify_mode = mode
        context.load_verify_locations(cadata=b"".join(to_der(self.trust.trusted)))
        try:
            context.load_cert_chain(files.cert, files.key or None, password="")
        except ssl.SSLError as error:
            raise ValueError(
                "private key is missing, encrypted or does not match the certificate"
            ) from error
        return context

    def _test_handshake(self, host: str) -> None:
        """Perform a handshake in memory, to detect now whatever would make peers reject us."""
        there, back = ssl.MemoryBIO(), ssl.MemoryBIO()
        dialer = self.to_peers.wrap_bio(back, there, server_hostname=host)
        listener = self.for_peers.wrap_bio(there, back, server_side=True)
        try:
            for side in (dialer, listener) * 3:
                with contextlib.suppress(ssl.SSLWantReadError):
                    side.do_handshake()
        except ssl.SSLCertVerificationError as error:
            problem = error.verify_message.rstrip(".")
            if error.verify_code in _ADDRESS_MISMATCHES:
                problem += (
                    ". If the address has changed, correct it in all TOML files in the directory "
                    "of `quorate init`, run `quorate cert renew` there, and copy the new files here"
                )
            raise ValueError(problem) from error


class ReplicaTls:
    """Adds TLS to the connections of a replica.

    A reload closes only the connections whose certificates are no longer accepted.

    Args:
        files: The [tls] table of the configuration.
        host: The host name by which peers know this replica.
        clients_use_peer_port: Whether clients, which have no certificates, also connect to the peer
            port, as under PBFT. All nodes then authenticate with their own keys instead.

    Attributes:
        on_reloaded: Called when other certificates or revocations have become active.
        on_rejected: Called with the port, the address and the reason when a caller's certificate is
            rejected.

    Raises:
        UsageError: If the files are unusable.
    """

    def __init__(self, files: Tls, host: str, *, clients_use_peer_port: bool = False) -> None:
        self.on_reloaded: Callable[[], None] = lambda: None
        self.on_rejected: Callable[[LoginPort, str, str], None] = lambda *_: None
        self._files = files
        self._clients_use_peer_port = clients_use_peer_port
        self._host = host
        self._revoked = frozenset(files.revoked)
        self._peers: WeakKeyDictionary[tls.TlsLayer, _Peer] = WeakKeyDictionary()
        self._logged = ""
        while True:
            self._content = self._read()
            try:
                self._contexts = self._load()
                return
            except UsageError:
                # OpenSSL opens the file once for the certificate and once for the key. A renewal
                # in between makes them mismatch, although each version of the file is valid.
                if self._read() == self._content:
                    raise

    @property
    def expires(self) -> float:
        """When the active certificate, or one in its chain, expires, as a Unix timestamp."""
        return self._contexts.expires.timestamp()

    def status(self) -> status_report.CredentialStatus:
        """Return the certificates that are active."""
        trust = self._contexts.trust
        return status_report.CredentialStatus(
            revoked=sorted(self._revoked),
            certificate=key_id(trust.chain[0]),
            issuer=trust.issuer_of(trust.chain[0]),
            authorities=sorted(trust.trusted_ids),
        )

    def secure_client(
        self,
        protocol: asyncio.Protocol,
        on_secured: Callable[[], object],
        warn: Callable[[str], object],
    ) -> asyncio.Protocol:
        """Secure a client's connection. A plaintext client gets only the CA certificates."""

        def on_error(error: ssl.SSLError) -> None:
            if not isinstance(error, tls.PlaintextError):  # that is how clients fetch the CA
                warn(f"TLS error on a client connection: {tls.describe(error)}")

        offered = to_der(self._contexts.trust.offered)
        return self._layer(
            protocol,
            self._contexts.for_clients,
            None,
            LoginPort.CLIENT,
            on_error=on_error,
            on_secured=lambda _: on_secured(),
            plaintext_reply=framing.encode(messages.Hello(tls_cas=offered)),
            revoked_reply=framing.encode(messages.Hello(revoked=True)),
        )

    def secure_http_client(
        self, protocol: asyncio.Protocol, warn: Callable[[str], object]
    ) -> asyncio.Protocol:
        """Secure the connection of a client that speaks HTTP/1.1 or HTTP/2."""
        return self._layer(
            protocol,
            self._contexts.for_http,
            None,
            LoginPort.ETCD,
            on_error=lambda error: warn(f"TLS error on a client connection: {tls.describe(error)}"),
            plaintext_reply=b"HTTP/1.0 400 Bad Request\r\n\r\nThis port needs https.\n",
        )

    def secure_peer(
        self, protocol: asyncio.Protocol, dialled: str | None, reject: Callable[[str], None]
    ) -> asyncio.Protocol:
        """Secure an outgoing connection to the host `dialled`, or an incoming one if it is None."""
        contexts = self._contexts
        is_shared = self._clients_use_peer_port
        for_callers = contexts.for_clients if is_shared else contexts.for_peers
        return self._layer(
            protocol,
            contexts.to_peers if dialled else for_callers,
            dialled,
            LoginPort.PEER,
            on_error=lambda error: reject(
                f"a link to {dialled or 'a peer'}: {tls.describe(error)}"
            ),
            on_secured=(lambda _: None) if is_shared else _require_server_certificate,
        )

    def _layer(
        self,
        protocol: asyncio.Protocol,
        context: ssl.SSLContext,
        hostname: str | None,
        port: LoginPort,
        on_error: Callable[[ssl.SSLError], object],
        on_secured: Callable[[ssl.SSLObject], object] = lambda _: None,
        **options: Any,
    ) -> tls.TlsLayer:
        """Return a TLS layer that rejects a revoked certificate, now or when it is revoked."""
        trust = self._contexts.trust

        def check(link: ssl.SSLObject) -> None:
            if der := link.getpeercert(binary_form=True):
                peer = _identify(der, trust)
                # This also catches a retired CA. The context was chosen when the connection was
                # accepted, and its client may have stalled the handshake until after the reload.
                if not self._accepts(peer):
                    raise tls.RevokedError(f"the peer's certificate {peer.id} is revoked")
                self._peers[layer] = peer
            on_secured(link)

        def fail(error: ssl.SSLError) -> None:
            is_rejection = isinstance(
                error, ssl.SSLCertVerificationError | tls.RevokedError | _NotAReplica
            )
            if is_rejection and hostname is None:
                caller = layer.get_extra_info("peername")
                self.on_rejected(port, caller[0] if caller else "", tls.describe(error))
            on_error(error)

        layer = tls.TlsLayer(
            protocol, context, hostname, on_error=fail, on_secured=check, **options
        )
        return layer

    def _accepts(self, peer: _Peer) -> bool:
        return peer.id not in self._revoked and peer.issuers <= self._contexts.trust.trusted_ids

    def set_revoked(self, revoked: Sequence[str]) -> None:
        """Replace the IDs of the revoked certificates, and close the connections that use one."""
        if frozenset(revoked) != self._revoked:
            self._revoked = frozenset(revoked)
            self._files = replace(self._files, revoked=tuple(revoked))
            log.info("loaded the list of revoked certificates, which has %d", len(self._revoked))
            self._content = []  # a CA may be among them, so the contexts are outdated
            self._reload()
            self._close_rejected()  # even if the files are unusable
            self.on_reloaded()

    def is_replica(self, transport: asyncio.BaseTransport) -> bool:
        """Whether the other end of a client connection has presented a replica's certificate."""
        try:
            _require_server_certificate(transport.get_extra_info("ssl_object"))
        except ssl.SSLError:
            return False
        return True

    async def keep_reloading(self) -> None:
        """Reload the files whenever they change. If they are unusable, keep the previous ones."""
        while True:
            await asyncio.sleep(RELOAD_S)
            self._reload()

    def _reload(self) -> None:
        # Read before loading: a change during the load is then noticed in the next round.
        if (content := self._read()) == self._content:
            return
        try:
            self._contexts = self._load()
        except UsageError as error:  # retry later: the certificate may not be valid yet
            if self._logged != str(error):
                log.warning("%s; continuing with the previous certificate", error)
            self._logged = str(error)
        else:
            self._content = content
            self._logged = ""
            log.info("loaded a new certificate, valid until %s", self._contexts.expires.date())
            self._close_rejected()
            self.on_reloaded()

    def _close_rejected(self) -> None:
        for layer, peer in list(self._peers.items()):
            if not self._accepts(peer):
                del self._peers[layer]
                layer.abort()

    def _read(self) -> list[bytes]:
        names = self._files.cert, self._files.key, self._files.ca
        try:
            return [read_file(Path(name)) for name in names if name]
        except OSError:  # `_load` reports it
            return []

    def _load(self) -> _Contexts:
        try:
            return _Contexts(self._files, self._host)
        except (OSError, *CERTIFICATE_ERRORS) as error:
            raise UsageError(f"cannot use the certificate {self._files.cert}: {error}") from error


def _identify(der: bytes, trust: Trust) -> _Peer:
    """Describe a certificate that OpenSSL has verified. Raises SSLError if it cannot be parsed."""
    try:
        certificate = x509.load_der_x509_certificate(der)
        issuer = trust.issuer_of(certificate)
        # Behind an intermediate CA, any trusted CA may be the root. The connection is then closed
        # when any of them is removed, and OpenSSL decides again when the peer reconnects.
        return _Peer(key_id(certificate), frozenset([issuer]) if issuer else trust.trusted_ids)
    except CERTIFICATE_ERRORS as error:
        raise ssl.SSLError("the peer's certificate is malformed") from error


def _require_server_certificate(link: ssl.SSLObject) -> None:
    """Reject a peer that presents a user's certificate.

    The same CA signs the certificates of users and replicas, and to OpenSSL a replica that connects
    is just another client. Without this check, any user would pass the peer port's TLS handshake.
    """
    with contextlib.suppress(*CERTIFICATE_ERRORS, x509.ExtensionNotFound):
        certificate = x509.load_der_x509_certificate(link.getpeercert(binary_form=True) or b"")
        usages = certificate.extensions.get_extension_for_class(x509.ExtendedKeyUsage).value
        if ExtendedKeyUsageOID.SERVER_AUTH in usages:
            return
    raise _NotAReplica("the peer's certificate is not a replica certificate (no serverAuth usage)")
