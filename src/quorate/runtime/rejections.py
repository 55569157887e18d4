"""The reasons for which a node rejects a connection or a message."""

from enum import StrEnum


class Rejection(StrEnum):
    """What was rejected. The value completes the log line "n1: rejected ..."."""

    MALFORMED_HANDSHAKE = "a malformed handshake"
    HANDSHAKE_TIMEOUT = "a connection whose handshake timed out"
    TOO_MANY_HANDSHAKES = "a connection beyond the limit of unauthenticated connections"
    NEWER_VERSION = "a peer with a newer version of Quorate: upgrade this node"
    OLDER_VERSION = "a peer with an older version of Quorate: upgrade that node"
    WRONG_CLUSTER = "a node of another cluster"
    WRONG_NODE = "a connection that was meant for another node"
    NOT_A_PEER = "a node that is not a peer"
    WRONG_SECRET = "a node with a different secret or key"
    INVALID_KEY = "a node without a valid public key"
    TOO_MANY_CLIENTS = "a client beyond the connection limit"
    RATE_LIMITED = "a message beyond the rate limit for unknown clients"
    INVALID_FRAME_MAC = "a frame with an invalid MAC"
    MALFORMED_FRAME = "a malformed frame"
    INVALID_MAC = "an authenticator with an invalid MAC for this node"
    INVALID_SIGNATURE = "a message with an invalid signature"
    WRONG_SENDER = "a message from a role that does not run on the sending node"
    UNKNOWN_ROLE = "a message to a role that does not run on this node"
    DISK_FULL = "a large message, because the disk is full"
