"""Mutual TLS for the connections between nodes."""

import asyncio
import ssl
from collections.abc import Callable
from pathlib import Path

from quorate._util import tls
from quorate.errors import UsageError


class Tls:
    """Encrypts the connections of a node with TLS 1.3. Pass it to `Node` as `secure`.

    Both ends of a connection present a certificate. The files are read once.

    Args:
        cert: The node's certificate, as PEM. It must name the host at which the peers dial this
            node, and be valid for both servers and clients.
        key: Its private key, without a password. None if `cert` contains it.
        ca: The certificates of the authorities that sign the peers' certificates.

    Raises:
        UsageError: If a file is missing or damaged, or the key does not match the certificate.

    Example:
        >>> from quorate.runtime import Tls
        >>> Tls(cert="n1.pem", key="n1.key", ca="missing.pem")  # doctest: +ELLIPSIS
        Traceback (most recent call last):
        quorate.UsageError: cannot use ...
    """

    def __init__(self, *, cert: str | Path, key: str | Path | None = None, ca: str | Path) -> None:
        self._listening = tls.new_context(server_side=True)
        self._dialling = tls.new_context(server_side=False)
        for context in (self._listening, self._dialling):
            context.verify_mode = ssl.CERT_REQUIRED
            try:
                context.load_verify_locations(ca)
                context.load_cert_chain(cert, key, password="")
            except OSError as error:
                raise UsageError(
                    f"cannot use the certificate {cert} with the key {key or cert} and the "
                    f"authority {ca}: {error}"
                ) from error

    def __call__(
        self, protocol: asyncio.Protocol, dialled: str | None, reject: Callable[[str], None]
    ) -> asyncio.Protocol:
        def on_error(error: ssl.SSLError) -> None:
            reject(f"a link to {dialled or 'a peer'}: {tls.describe(error)}")

        context = self._dialling if dialled else self._listening
        return tls.TlsLayer(protocol, context, dialled, on_error=on_error)
