"""The requests of hostile clients, as a few parameters each, so that a fuzzer can vary them.

Random bytes are rejected at once, and so are cheap. An expensive request is well-formed: it repeats
some unit many times within a container, perhaps nested. Each wire protocol lists its units here.
"""

import enum
import gzip
from collections.abc import Callable

import hpack
import msgspec
from msgspec import Raw

from quorate.server.etcd.http2 import PREFACE
from quorate.store.api import messages
from quorate.store.etcd.schema import Method
from support.server.etcd_wire import grpc_headers, post

pack = msgspec.msgpack.encode


class Wire(enum.StrEnum):
    """A port, and the protocol that is spoken there."""

    CLIENT = "client port"
    PEER = "peer port"
    GRPC = "etcd gRPC"
    JSON = "etcd JSON"
    METRICS = "metrics"
    DASHBOARD = "dashboard"


class Attack(msgspec.Struct, frozen=True, order=True):
    """One kind of request.

    Attributes:
        shape: A name in SHAPES.
        count: How often the shape's unit is repeated within the request.
        depth: How deeply the units are nested, where the shape allows that.
    """

    shape: str
    count: int = 1
    depth: int = 0


def array(unit: bytes, count: int) -> Raw:
    """A msgpack array of `count` units, with the shortest header, as PBFT requires."""
    return Raw(pack([0] * count)[:-count] + unit * count)


def framed(body: bytes) -> bytes:
    return len(body).to_bytes(4) + body


# Quorate's own protocol. Under PBFT, the same requests are the content of operations.


def write(unit: object) -> Callable[[Attack], bytes]:
    def build(attack: Attack) -> bytes:
        commands: object = array(pack(unit), attack.count)
        for _ in range(attack.depth):
            commands = [messages.Txn([], commands)]  # type: ignore[arg-type]
        return pack(["w", 7, 2, 1, 0, commands])

    return build


def query(unit: object) -> Callable[[Attack], bytes]:
    return lambda attack: pack(["q", 1, array(pack(unit), attack.count)])


def padded(tag: str) -> Callable[[Attack], bytes]:
    """A message with unknown fields, which the decoder has to skip."""
    return lambda it: pack([tag, False, Raw(b"\x91" * it.depth + array(b"\x90", it.count))])


REQUESTS: dict[str, Callable[[Attack], bytes]] = {
    "empty transactions": write([11, [], []]),
    "transactions": write(messages.Txn([], [])),  # PBFT rejects the shorter encoding above
    "deletes": write(messages.Delete(b"k")),
    "no-ops": write(messages.NoOp()),
    "gets": query(messages.Get(b"")),
    "infos": query(messages.Info()),
    "identities": query(messages.WhoAmI()),
    "status": lambda _: pack(messages.Status()),
    "backup": lambda _: pack(messages.ReadSnapshot()),
    "watch": lambda _: pack(messages.Watch(1, b"", b"", 0)),
    "padded status": padded("s"),
    "padded ping": padded("p"),
    "hello": lambda it: pack(messages.Hello(token="t", tls_cas=[b""] * it.count)),
}


# etcd's API.


def field(number: int, content: bytes) -> bytes:
    """A length-delimited protobuf field."""
    length = len(content)
    varint = bytearray()
    while length > 0x7F:
        varint.append(length & 0x7F | 0x80)
        length >>= 7
    return bytes([number << 3 | 2, *varint, length]) + content


def txn_tree(operation: Callable[[int], bytes], attack: Attack) -> bytes:
    """A transaction with `count` operations, nested so that no branch has too many."""
    level = [field(2, operation(number)) for number in range(min(attack.count, 100_000))]
    width = 128 // (attack.depth + 1)
    for _ in range(attack.depth):
        groups = (level[at : at + width] for at in range(0, len(level), width))
        level = [field(2, field(4, b"".join(group))) for group in groups]
    return b"".join(level)


def put_or_delete(number: int) -> bytes:
    return field(2 + number % 2, field(1, number.to_bytes(3)))


PROTOBUF: dict[str, tuple[Method, Callable[[Attack], bytes]]] = {
    "empty comparisons": (Method.TXN, lambda it: field(1, b"") * it.count),
    "ranges": (Method.TXN, lambda it: txn_tree(lambda _: field(1, field(1, b"k")), it)),
    "puts and deletes": (Method.TXN, lambda it: txn_tree(put_or_delete, it)),
    "filters": (Method.WATCH, lambda it: field(1, field(1, b"k") + field(5, bytes(it.count)))),
    "unknown fields": (Method.PUT, lambda it: b"\x78\0" * it.count),
    "login": (Method.AUTHENTICATE, lambda it: field(2, b"p" * it.count)),
    "status": (Method.STATUS, lambda _: b""),
}
DATA, HEADERS, PRIORITY, RESET, SETTINGS, PING, WINDOW_UPDATE, CONTINUATION = 0, 1, 2, 3, 4, 6, 8, 9
END_STREAM, END_HEADERS = 1, 4


def h2_frame(kind: int, flags: int, stream: int, content: bytes = b"") -> bytes:
    return len(content).to_bytes(3) + bytes([kind, flags]) + stream.to_bytes(4) + content


class Http2:
    """Encodes the frames of one connection, and ignores whatever the server sends."""

    def __init__(self, token: str) -> None:
        self._encoder = hpack.Encoder()
        self._token = token
        self._stream = -1

    def start(self) -> bytes:
        return PREFACE + h2_frame(SETTINGS, 0, 0) + self.call(Method.STATUS, b"")

    def open(self, method: Method, more: bytes = b"", flags: int = END_HEADERS) -> bytes:
        self._stream += 2
        block = self._encoder.encode([*grpc_headers(method), ("token", self._token)])
        return h2_frame(HEADERS, flags, self._stream, block + more)

    def call(self, method: Method, request: bytes) -> bytes:
        data = b"\0" + framed(request)
        head = self.open(method)
        parts = [data[at : at + 16_384] for at in range(0, len(data), 16_384)]
        frames = [h2_frame(DATA, 0, self._stream, part) for part in parts[:-1]]
        return b"".join([head, *frames, h2_frame(DATA, END_STREAM, self._stream, parts[-1])])

    def encode(self, attack: Attack) -> bytes:
        count = min(attack.count, 2_000)
        match attack.shape:
            case "rapid reset":
                return self.open(Method.WATCH) + h2_frame(RESET, 0, self._stream, bytes(4))
            case "continuations":
                head = self.open(Method.STATUS, flags=0)
                empty = h2_frame(CONTINUATION, 0, self._stream) * count
                return head + empty + h2_frame(CONTINUATION, END_HEADERS, self._stream)
            case "indexed headers":  # each byte expands to an entry of HPACK's table
                return self.open(Method.STATUS, b"\xbe" * count)
            case "huffman headers":
                header = hpack.NeverIndexedHeaderTuple("a", "0" * 7 * count)
                return self.open(Method.STATUS, hpack.Encoder().encode([header]))
            case "settings":
                return h2_frame(SETTINGS, 0, 0, b"\0\4\0\0\xff\xff" * count)
            case "pings":
                return h2_frame(PING, 0, 0, bytes(8))
            case "empty messages":
                head = self.open(Method.LEASE_KEEP_ALIVE)
                return head + h2_frame(DATA, END_STREAM, self._stream, bytes(5) * count)
        method, build = PROTOBUF[attack.shape]
        return self.call(method, build(attack))


def json_txn(unit: bytes) -> Callable[[Attack], tuple[str, bytes]]:
    def build(attack: Attack) -> tuple[str, bytes]:
        body = b'{"success":[%s]}' % b",".join([unit] * attack.count)
        for _ in range(attack.depth):
            body = b'{"success":[{"request_txn":%s}]}' % body
        return "/v3/kv/txn", body

    return build


JSON_BODIES: dict[str, Callable[[Attack], tuple[str, bytes]]] = {
    "empty operations": json_txn(b"{}"),
    "ranges": json_txn(b'{"request_range":{"key":"aw=="}}'),
    "escapes": lambda it: ("/v3/kv/put", b'{"a":"%s"}' % (b"\\\\" * it.count)),
    "base64": lambda it: ("/v3/kv/put", b'{"key":"%s"}' % (b"AAA" * it.count)),
    "empty messages": lambda it: ("/v3/lease/keepalive", b"{}" * min(it.count, 2_000)),
    "login": lambda it: ("/v3/auth/authenticate", b'{"password":"%s"}' % (b"p" * it.count)),
}


# HTTP/1.1, on any port.


def http(attack: Attack, path: str, header: str = "") -> bytes:
    head = f"{path} HTTP/1.1\r\nHost: a\r\n{header}".encode()
    count = min(attack.count, 20_000)
    match attack.shape:
        case "get":
            return b"GET %s\r\n" % head
        case "headers":
            return b"GET %s%s\r\n" % (head, b"a:\r\n" * count)
        case "chunks":
            chunks = b"1\r\n \r\n" * count
            return b"POST %sTransfer-Encoding: chunked\r\n\r\n%s0\r\n\r\n" % (head, chunks)
        case "gzip":
            return post(path, gzip.compress(bytes(1000 * count)), "Content-Encoding: gzip\r\n")
    path, body = JSON_BODIES[attack.shape](attack)
    return post(path, body, header)


HANDSHAKE = "handshake"
"""The shape that connects, completes the handshakes, and disconnects."""
_HTTP = ["get", "headers", "chunks", "gzip"]
_HTTP_2 = [
    "rapid reset", "continuations", "indexed headers", "huffman headers", "settings", "pings",
    "empty messages",
]  # fmt: skip
PBFT_ONLY = ["many requests", "many reads", "many messages", "many receivers", "several writes"]
SHAPES = {
    Wire.CLIENT: [HANDSHAKE, *REQUESTS],
    Wire.PEER: [HANDSHAKE, *REQUESTS, *PBFT_ONLY],
    Wire.GRPC: [HANDSHAKE, *_HTTP_2, *PROTOBUF],
    Wire.JSON: [HANDSHAKE, *_HTTP, *JSON_BODIES],
    Wire.METRICS: [HANDSHAKE, *_HTTP],
    Wire.DASHBOARD: [HANDSHAKE, *_HTTP],
}
