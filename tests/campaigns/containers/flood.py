"""Requests a replica's metrics on 100 new connections a second, and reads no response."""

import collections
import contextlib
import socket
import sys
import time

CONNECTIONS_MAX = 500


def main(host: str) -> None:
    address = socket.gethostbyname(host), 7201
    connections = collections.deque[socket.socket]()
    while True:
        with contextlib.suppress(OSError):
            connections.append(socket.create_connection(address))
            connections[-1].sendall(b"GET /metrics HTTP/1.1\r\nHost: replica\r\n\r\n")
        if len(connections) > CONNECTIONS_MAX:
            connections.popleft().close()
        time.sleep(0.01)


if __name__ == "__main__":
    main(sys.argv[1])
