"""Verifies a replica's TLS certificate, with only the standard library.

With `ca=FINGERPRINT`, the client first fetches the replica's CA certificates in plaintext. It
trusts only one with that fingerprint, and then makes an ordinary, verified TLS handshake.
"""

import ssl
from collections.abc import Iterable

from quorate._util import tls
from quorate.store.api.errors import TlsError
from quorate.store.config.addresses import needs_tls
from quorate.store.config.connection_string import Credentials

USE_CONNECTION_STRING = "use the connection string printed by `quorate init`"
UNTRUSTED_CA = 19
"""OpenSSL's code for a chain that ends at a self-signed certificate that is not trusted."""

_authorities: dict[str, bytes] = {}
"""The certificates of the pinned CAs that this process has seen, by fingerprint."""


def lacks_authority(credentials: Credentials) -> bool:
    """Return whether the certificate of a pinned CA has not been fetched yet."""
    return any(pin not in _authorities for pin in credentials.ca)


def learn_authorities(credentials: Credentials, offered: list[bytes], endpoint: str) -> None:
    """Store the offered CA certificates that are pinned. Raises TlsError if none of them is."""
    if not offered:
        raise failure(tls.PlaintextError(), endpoint, credentials)
    pinned = {pin: der for der in offered if (pin := tls.fingerprint(der)) in credentials.ca}
    if not pinned and credentials.is_derived:
        raise _other_secret(endpoint)
    if not pinned:
        raise TlsError(
            f"the CA of the replica at {endpoint} does not match the connection string, so the "
            f"replica belongs to another cluster or is an impostor; {USE_CONNECTION_STRING}"
        )
    _authorities.update(pinned)


def client_context(credentials: Credentials) -> ssl.SSLContext:
    """Create a context for one connection, so that renewed files take effect. Raises TlsError."""
    context = tls.new_context(server_side=False)
    pinned = [_authorities[pin] for pin in _authorities.keys() & credentials.ca]
    load_certificates(context, credentials.ca_file, credentials.cert, credentials.key, pinned)
    return context


def load_certificates(
    context: ssl.SSLContext, ca_file: str, cert: str, key: str, cas: Iterable[bytes] = ()
) -> None:
    """Make a context trust `ca_file` and `cas`, and present the client certificate `cert`.

    Each file name may be empty. Raises TlsError.
    """
    file = ca_file
    try:
        if file:
            context.load_verify_locations(file)
        for ca in cas:
            context.load_verify_locations(cadata=ca)
        if file := cert:
            context.load_cert_chain(file, key or None, password="")
    except OSError as error:
        why = "no valid certificate or key found" if isinstance(error, ssl.SSLError) else error
        raise TlsError(f"cannot load {file or 'the CA'}: {why}") from error


def expected_name(credentials: Credentials, host: str) -> str:
    """Return the name that a replica's certificate must contain.

    A pinned CA signs for one cluster only, so its replicas may be reached at any address, such as
    a forwarded port. Any other CA also signs for unrelated servers, so the host name must match.
    """
    if not credentials.ca:
        return host
    return tls.BYZANTINE_REPLICA_NAME if credentials.operator else tls.REPLICA_NAME


def check_plaintext(credentials: Credentials, ip: str, endpoint: str) -> None:
    """Raise TlsError unless this IP address may be used without TLS."""
    if needs_tls(ip, insecure=credentials.insecure):
        raise TlsError(
            f"TLS is required because {endpoint} is not a loopback address; "
            f"{USE_CONNECTION_STRING}, or append ?insecure if the cluster has no TLS"
        )


def failure(error: ssl.SSLError, endpoint: str, credentials: Credentials) -> TlsError:
    """Return the error for a failed handshake."""
    if credentials.is_derived and getattr(error, "verify_code", 0) == UNTRUSTED_CA:
        return _other_secret(endpoint)
    why = tls.describe(error)
    if tls.REPLICA_NAME in why:  # `operator` is missing for a Byzantine cluster, or the reverse
        why = (
            f"the server belongs to another kind of cluster; {USE_CONNECTION_STRING}, with all "
            "options"
        )
    return TlsError(f"the TLS handshake with the replica at {endpoint} failed: {why}")


def _other_secret(endpoint: str) -> TlsError:
    return TlsError(
        f"the replica at {endpoint} has another secret than this program; set QUORATE to the "
        "same connection string on all hosts, and restart the programs whose string has changed"
    )
