"""etcd's protocol: what the client for etcd and the etcd front end of a replica share.

`schema` has the messages and the methods, `grpc` their framing and statuses, and `errors` etcd's
errors. The modules need the extra ``quorate[etcd]``, so call `require_extra` before importing them.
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
