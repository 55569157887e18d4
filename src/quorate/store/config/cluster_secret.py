"""The secret of an embedded cluster, and the credentials that are derived from it.

A secret looks like a token, so it is redacted wherever tokens are. It has two parts, in
hexadecimal: 32 random bytes, and a checksum of those bytes and the cluster's name. The checksum
detects mistakes, and not attacks.
"""

import secrets
import zlib
from typing import TYPE_CHECKING

import msgspec

from quorate._util.redaction import Redacted
from quorate.errors import UsageError
from quorate.store.config.files import KEY_BYTES
from quorate.store.config.token_format import TOKEN_PREFIX

if TYPE_CHECKING:
    from quorate.store.config.certificates import Authority

CHECKSUM_DIGITS = 8
LENGTH = len(TOKEN_PREFIX) + 2 * KEY_BYTES + CHECKSUM_DIGITS


class ClusterSecret(Redacted, msgspec.Struct, frozen=True):
    """The secret of an embedded cluster. Deriving from it raises UsageError without the extra."""

    secret: str

    @classmethod
    def generate(cls, cluster: str) -> ClusterSecret:
        """Generate the secret of a new cluster with this name."""
        body = TOKEN_PREFIX + secrets.token_hex(KEY_BYTES)
        return cls(body + _checksum(body + cluster))

    @classmethod
    def parse(cls, text: str, cluster: str) -> ClusterSecret:
        """Check the secret in a connection string. Raises UsageError, which does not quote it."""
        advice = "copy the whole connection string that `quorate init --embedded` has printed"
        if len(text) != LENGTH:
            raise UsageError(f"the secret must have {LENGTH} characters, got {len(text)}; {advice}")
        # The name selects the data directory. If a deployment misspelled the name on all hosts,
        # the replicas would find no data, and would ask the operator for a second bootstrap.
        if text[-CHECKSUM_DIGITS:] != _checksum(text[:-CHECKSUM_DIGITS] + cluster):
            raise UsageError(
                f"the secret or the cluster's name in the connection string was changed; {advice}"
            )
        return cls(text)

    def reveal(self) -> str:
        """Return the secret as it appears in a connection string."""
        return self.secret

    def root_token(self) -> str:
        """Derive the token of the user root."""
        return TOKEN_PREFIX + self._derive(b"quorate root token").hex()

    def peer_secret(self) -> str:
        """Derive the secret with which the replicas authenticate each other."""
        return self._derive(b"quorate peer secret").hex()

    def authority(self) -> Authority:
        """Derive the CA that signs the replicas' certificates."""
        seed = self._derive(b"quorate certificate authority")
        from quorate.store.config.certificates import Authority  # needs the extra "server"

        return Authority.derive(seed)

    def _derive(self, purpose: bytes) -> bytes:
        try:
            from cryptography.hazmat.primitives.hashes import SHA256
            from cryptography.hazmat.primitives.kdf.hkdf import HKDF
        except ImportError as error:
            raise UsageError(
                "an embedded cluster requires an extra: pip install 'quorate[server]'"
            ) from error
        return HKDF(SHA256(), KEY_BYTES, salt=None, info=purpose).derive(self.secret.encode())


def _checksum(text: str) -> str:
    return f"{zlib.crc32(text.encode(errors='replace')):0{CHECKSUM_DIGITS}x}"
