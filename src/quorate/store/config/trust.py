"""What a replica's files make it present, trust and reject. Needs `cryptography`.

Certificates are identified by their public keys. A hash of the whole certificate would not do: its
holder can turn an ECDSA signature into another valid one, and so evade a revocation.
"""

import hashlib
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from quorate._util import tls
from quorate._util.files import read_file
from quorate.store.config.files import KEY_ID_DIGITS, Tls

CERTIFICATE_ERRORS = (
    ValueError,
    UnsupportedAlgorithm,
    x509.InvalidVersion,
    x509.DuplicateExtension,
    x509.UnsupportedGeneralNameType,
)


class Trust:
    """The certificates that a table [tls] names. Raises OSError or one of CERTIFICATE_ERRORS.

    Attributes:
        chain: The replica's certificate, followed by those that it sends with it.
        offered: All CAs in the files. Clients look among them for the one that they have pinned.
        trusted: Those of them that are not revoked.
    """

    def __init__(self, files: Tls) -> None:
        self.chain = read_certificates(Path(files.cert))
        self.offered = list(filter(is_ca, read_certificates(Path(files.ca or files.cert))))
        self.trusted = [
            certificate for certificate in self.offered if key_id(certificate) not in files.revoked
        ]
        self.trusted_ids = frozenset(map(key_id, self.trusted))
        if not self.chain or not self.trusted:
            raise ValueError(
                f"the certificate of the {'CA' if self.chain else 'replica'} is missing"
            )

    def expiry(self) -> datetime:
        """Return when the first certificate of the chain expires, or a CA on which they depend.

        Other CAs in the file do not count: a company's bundle often has some that have expired.
        """
        needed = list(self.chain)
        for certificate in needed:  # the list grows up to the root
            issuers = [ca for ca in self.trusted if has_signed(ca, certificate)]
            # A CA that was renewed with the same key may be listed twice.
            latest = max(issuers, key=lambda ca: ca.not_valid_after_utc, default=None)
            if latest is not None and latest not in needed:
                needed.append(latest)
        return min(certificate.not_valid_after_utc for certificate in needed)

    def issuer_of(self, certificate: x509.Certificate) -> str:
        """Return the key ID of the trusted CA that has signed a certificate directly, or ""."""
        return next((key_id(ca) for ca in self.trusted if has_signed(ca, certificate)), "")


def read_certificates(file: Path) -> list[x509.Certificate]:
    """Return the certificates in a PEM file. Raises OSError or one of CERTIFICATE_ERRORS."""
    text = read_file(file).decode("ascii", errors="replace")
    return list(map(x509.load_der_x509_certificate, tls.certificates_in(text)))


def to_pem(certificates: Iterable[x509.Certificate]) -> bytes:
    """Return the content of a PEM file with these certificates."""
    return b"".join(certificate.public_bytes(Encoding.PEM) for certificate in certificates)


def to_der(certificates: Iterable[x509.Certificate]) -> list[bytes]:
    """Return each certificate as DER."""
    return [certificate.public_bytes(Encoding.DER) for certificate in certificates]


def key_id(certificate: x509.Certificate) -> str:
    """Return the ID of a certificate: the start of the SHA-256 hash of its public key."""
    key = certificate.public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    return hashlib.sha256(key).hexdigest()[:KEY_ID_DIGITS]


def is_ca(certificate: x509.Certificate) -> bool:
    """Return whether a certificate may sign others."""
    extensions = certificate.extensions
    return any(
        isinstance(extension.value, x509.BasicConstraints) and extension.value.ca
        for extension in extensions
    )


def has_signed(ca: x509.Certificate, certificate: x509.Certificate) -> bool:
    """Return whether a CA has signed a certificate directly."""
    try:
        certificate.verify_directly_issued_by(ca)
    except (InvalidSignature, TypeError, *CERTIFICATE_ERRORS):
        return False
    return True
