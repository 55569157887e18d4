"""The messages between an embedded replica and the programs on its machine.

A program is *attached* while it has a connection to the local socket in the replica's folder. The
replica first sends an empty line. The program sends `Attach`, and then gets a `LocalStatus` at
each change. Each message is a line of JSON, in which every release ignores unknown fields.
"""

import msgspec

from quorate._util.type_preparation import prepared
from quorate._version import __version__
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.embedded import setting_variables


class Attach(msgspec.Struct, frozen=True):
    """Program → replica: describes the replica that this program would start.

    Attributes:
        ca: The fingerprint of the CA, which stands for the secret.
        connection: The connection string, without the secret.
        version: The version of Quorate.
        variables: The settings from the environment.
        takes_over: Whether the program is `quorate serve`, which runs the replica itself.
    """

    ca: str
    connection: str
    version: str
    variables: dict[str, str]
    takes_over: bool = False

    @classmethod
    def of(cls, connection: ConnectionString, *, takes_over: bool = False) -> Attach:
        """Describe the replica that this process would start."""
        (ca,) = connection.credentials.ca
        return cls(ca, str(connection), __version__, setting_variables(), takes_over)


class LocalStatus(msgspec.Struct, frozen=True):
    """Replica → program: whether the replica runs.

    Attributes:
        problem: Why the replica cannot start yet; "" if it runs.
        warning: A message for the program's log, or "".
    """

    problem: str = ""
    warning: str = ""


def encode_line(message: Attach | LocalStatus) -> bytes:
    """Encode a message as one line."""
    return msgspec.json.encode(message) + b"\n"


def decode_line[MessageT: (Attach, LocalStatus)](line: bytes, cls: type[MessageT]) -> MessageT:
    """Decode a message. Raises one of DECODE_ERRORS."""
    return msgspec.json.decode(line, type=prepared(cls))
