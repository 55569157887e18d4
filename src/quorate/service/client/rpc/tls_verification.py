"""How a client decides that a replica is genuine. It needs only the standard library.

With `ca=FINGERPRINT`, the client first asks the replica for its CAs, in plain text. It trusts only
one that has this fingerprint, and then makes an ordinary, verified handshake.
"""

from __future__ import annotations

import ssl
from collections.abc import Iterable

from quorate._util import tls
from quorate.service.addresses import needs_tls
from quorate.service.api.errors import TlsError
from quorate.service.connection_string import Credentials

USE_CONNECTION_STRING = "use the connection string that `quorate init` has printed"

_authorities: dict[str, bytes] = {}
"""The certificates of the pinned CAs that this process has seen, by fingerprint."""


def lacks_authority(credentials: Credentials) -> bool:
    """Whether a CA is pinned whose certificate has not been seen yet."""
    return any(pin not in _authorities for pin in credentials.ca)


def learn_authorities(credentials: Credentials, offered: list[bytes], endpoint: str) -> None:
    """Keep those of a replica's CAs that are pinned. Raises TlsError if there is none."""
    if not offered:
        raise failure(tls.PlaintextError(), endpoint)
    pinned = {pin: der for der in offered if (pin := tls.fingerprint(der)) in credentials.ca}
    if not pinned:
        raise TlsError(
            f"the replica at {endpoint} has another CA than the connection string, so it belongs "
            "to another cluster or is an impostor: compare the string with that of `quorate init`"
        )
    _authorities.update(pinned)


def client_context(credentials: Credentials) -> ssl.SSLContext:
    """A context for one connection, so that renewed files take effect. Raises TlsError."""
    context = tls.new_context(server_side=False)
    pinned = [_authorities[pin] for pin in _authorities.keys() & credentials.ca]
    load_certificates(context, credentials.ca_file, credentials.cert, credentials.key, pinned)
    return context


def load_certificates(
    context: ssl.SSLContext, ca_file: str, cert: str, key: str, cas: Iterable[bytes] = ()
) -> None:
    """Have a context trust the CAs in `ca_file` and `cas`, and present the certificate in the file
    `cert`. Each name of a file may be empty. Raises TlsError."""
    file = ca_file
    try:
        if file:
            context.load_verify_locations(file)
        for ca in cas:
            context.load_verify_locations(cadata=ca)
        if file := cert:
            context.load_cert_chain(file, key or None, password="")
    except OSError as error:
        why = "it lacks a certificate or its key" if isinstance(error, ssl.SSLError) else error
        raise TlsError(f"cannot use {file or 'the CA'}: {why}") from error


def expected_name(credentials: Credentials, host: str) -> str:
    """The name that a replica's certificate must have.

    A pinned CA signs for one cluster only, so its replicas may be reached under any address, such
    as that of a forwarded port. Another CA also signs for other servers.
    """
    if not credentials.ca:
        return host
    return tls.BYZANTINE_REPLICA_NAME if credentials.operator else tls.REPLICA_NAME


def check_plaintext(credentials: Credentials, ip: str, endpoint: str) -> None:
    """Raise TlsError unless this IP address may be used without TLS."""
    if needs_tls(ip, insecure=credentials.insecure):
        raise TlsError(
            f"{endpoint} is not a loopback address, so it needs TLS: {USE_CONNECTION_STRING}. For "
            "a cluster without TLS, append ?insecure to its addresses"
        )


def failure(error: ssl.SSLError, endpoint: str) -> TlsError:
    """The error for a handshake that has failed."""
    why = tls.describe(error)
    if tls.REPLICA_NAME in why:  # `operator` is missing for a Byzantine cluster, or the reverse
        why = f"it belongs to another kind of cluster; {USE_CONNECTION_STRING}, with all options"
    return TlsError(f"TLS with the replica at {endpoint} has failed: {why}")
