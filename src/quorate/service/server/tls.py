"""TLS for a replica's client and peer connections. The certificate is reloaded when it changes."""

from __future__ import annotations

import asyncio
import contextlib
import logging
import ssl
from collections.abc import Callable
from pathlib import Path

from cryptography import x509
from cryptography.x509.oid import ExtendedKeyUsageOID

from quorate._util import tls
from quorate._util.files import check_links, read_file
from quorate.errors import UsageError
from quorate.service.api import messages
from quorate.service.config import Tls

log = logging.getLogger(__name__)

RELOAD_S = 1.0
"""The interval between checks for changed files."""

_CERTIFICATE_ERRORS = (
    ValueError,
    x509.InvalidVersion,
    x509.DuplicateExtension,
    x509.UnsupportedGeneralNameType,
)


class _Contexts:
    """The SSL contexts for one version of the files. Raises ValueError or OSError if unusable."""

    def __init__(self, files: Tls, host: str) -> None:
        check_links(Path(files.key or files.cert))  # OpenSSL opens the key by its path
        own = _certificates(files.cert)
        self.authorities = [der for der in _certificates(files.ca or files.cert) if _is_ca(der)]
        if not own or not self.authorities:
            raise ValueError(f"the certificate of the {'CA' if own else 'replica'} is missing")
        self.for_clients = self._context(files, ssl.CERT_OPTIONAL, server_side=True)
        self.for_http = self._context(files, ssl.CERT_OPTIONAL, server_side=True)
        # A client that offers both wants JSON, which is served over HTTP/1.1 only.
        self.for_http.set_alpn_protocols(["http/1.1", "h2"])
        self.for_peers = self._context(files, ssl.CERT_REQUIRED, server_side=True)
        self.to_peers = self._context(files, ssl.CERT_REQUIRED, server_side=False)
        self._test_handshake(host)
        chain = map(x509.load_der_x509_certificate, own)
        self.expires = min(each.not_valid_after_utc for each in chain)

    def _context(self, files: Tls, mode: ssl.VerifyMode, *, server_side: bool) -> ssl.SSLContext:
        context = tls.new_context(server_side=server_side)
        context.verify_mode = mode
        context.load_verify_locations(cadata=b"".join(self.authorities))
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
            raise ValueError(error.verify_message.rstrip(".")) from error


class ReplicaTls:
    """Adds TLS to the connections of a replica. A reload does not affect open connections.

    Args:
        files: The [tls] table of the configuration.
        host: The host name by which peers know this replica.
        clients_use_peer_port: Whether clients, which have no certificates, also connect to the peer
            port, as under PBFT. All nodes then authenticate with their own keys instead.

    Raises:
        UsageError: If the files are unusable.
    """

    def __init__(self, files: Tls, host: str, *, clients_use_peer_port: bool = False) -> None:
        self._files = files
        self._clients_use_peer_port = clients_use_peer_port
        self._host = host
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

        return tls.TlsLayer(
            protocol,
            self._contexts.for_clients,
            None,
            on_error=on_error,
            on_secured=lambda _: on_secured(),
            plaintext_reply=messages.encode(messages.Hello(tls_cas=self._contexts.authorities)),
        )

    def secure_http_client(
        self, protocol: asyncio.Protocol, warn: Callable[[str], object]
    ) -> asyncio.Protocol:
        """Secure the connection of a client that speaks HTTP/1.1 or HTTP/2."""
        return tls.TlsLayer(
            protocol,
            self._contexts.for_http,
            None,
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
        return tls.TlsLayer(
            protocol,
            contexts.to_peers if dialled else for_callers,
            dialled,
            on_error=lambda error: reject(
                f"a link to {dialled or 'a peer'}: {tls.describe(error)}"
            ),
            on_secured=(lambda _: None) if is_shared else _require_server_certificate,
        )

    async def keep_reloading(self) -> None:
        """Reload the files whenever they change. If they are unusable, keep the previous ones."""
        logged = ""
        while True:
            await asyncio.sleep(RELOAD_S)
            # Read before loading: a change during the load is then noticed in the next round.
            if (content := self._read()) == self._content:
                continue
            try:
                self._contexts = self._load()
            except UsageError as error:  # retry later: the certificate may not be valid yet
                if logged != str(error):
                    log.warning("%s; continuing with the previous certificate", error)
                logged = str(error)
            else:
                self._content = content
                logged = ""
                log.info("loaded a new certificate, valid until %s", self._contexts.expires.date())

    def _read(self) -> list[bytes]:
        names = self._files.cert, self._files.key, self._files.ca
        try:
            return [read_file(Path(name)) for name in names if name]
        except OSError:  # `_load` reports it
            return []

    def _load(self) -> _Contexts:
        try:
            return _Contexts(self._files, self._host)
        except (OSError, *_CERTIFICATE_ERRORS) as error:
            raise UsageError(f"cannot use the certificate {self._files.cert}: {error}") from error


def _certificates(file: str) -> list[bytes]:
    return tls.certificates_in(read_file(Path(file)).decode("ascii", errors="replace"))


def _is_ca(der: bytes) -> bool:
    extensions = x509.load_der_x509_certificate(der).extensions
    return any(isinstance(it.value, x509.BasicConstraints) and it.value.ca for it in extensions)


def _require_server_certificate(link: ssl.SSLObject) -> None:
    """Reject a peer that presents a user's certificate.

    The same CA signs the certificates of users and replicas, and to OpenSSL a replica that connects
    is just another client. Without this check, any user would pass the peer port's TLS handshake.
    """
    with contextlib.suppress(*_CERTIFICATE_ERRORS, x509.ExtensionNotFound):
        certificate = x509.load_der_x509_certificate(link.getpeercert(binary_form=True) or b"")
        usages = certificate.extensions.get_extension_for_class(x509.ExtendedKeyUsage).value
        if ExtendedKeyUsageOID.SERVER_AUTH in usages:
            return
    raise ssl.SSLError("the peer's certificate is not a replica certificate (no serverAuth usage)")
