"""etcd's wire protocol, which both the client for etcd and a replica's etcd front end use.

Read `schema` first.

`schema` defines the messages and the methods, `grpc` defines their framing and status codes, and
`errors` defines etcd's errors. The modules need the extra ``quorate[etcd]``, so call
`require_extra` before importing them.
"""

from importlib.util import find_spec

from quorate.errors import UsageError


def require_extra() -> None:
    """Check that the libraries for etcd's protocol are installed.

    Raises:
        UsageError: One of them is missing.
    """
    for name in ("h11", "h2", "google", "google.protobuf"):
        if find_spec(name) is None:
            raise UsageError(
                "etcd support requires h11, h2 and protobuf: pip install 'quorate[etcd]'"
            )
