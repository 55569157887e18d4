"""Follows the guide "Run a cluster" on three hosts, and records all TCP traffic between them.

This program must be root in new user, network, mount and PID namespaces, so nothing outlives it.
It plays the administrator's machine, and the switch. Its arguments are the guide, and more options
for `quorate init`. It leaves the payload for each port in the file PORT.capture.
"""

import contextlib
import re
import shlex
import socket
import struct
import subprocess
import sys
import threading
from pathlib import Path

from support.servers.hosts import HOSTS, create_hosts, shell

PORTS = 7001, 7101
ALL_PROTOCOLS = 3
IPV4 = 0x0800
END = b"the end of the capture"


def capture(tap: socket.socket) -> None:
    with contextlib.ExitStack() as stack:
        files = {port: stack.enter_context(open(f"{port}.capture", "wb")) for port in PORTS}
        while True:
            packet, (_, protocol, *_) = tap.recvfrom(1 << 17)
            if packet.endswith(END):
                return
            if protocol == IPV4 and packet[9] == socket.IPPROTO_TCP:
                segment = packet[4 * (packet[0] & 0xF) :]
                for port in files.keys() & struct.unpack_from(">HH", segment):
                    files[port].write(segment[4 * (segment[12] >> 4) :])


def follow(guide: str, options: str) -> None:
    init = re.findall(r"^\$ (quorate init .*)", guide, re.MULTILINE)[0]
    printed = shell(f"{init} {options}")
    replicas = []
    for host, files, command in re.findall(r"(\w+):7001 +(\S+) +(quorate serve .*)", printed):
        shell(f"cp {files} {host}/")
        on_host = ["ip", "netns", "exec", host, *shlex.split(command)]
        replicas.append(subprocess.Popen(on_host, cwd=host, stdout=subprocess.PIPE))
    assert len(replicas) == len(HOSTS)
    for replica in replicas:
        assert replica.stdout is not None
        assert b"serves" in replica.stdout.readline()
    (export,) = re.findall(r"export QUORATE=.*", printed)
    print(export)
    shell(f"{export}; quorate bootstrap --wait 60")
    (paragraph,) = re.findall(r"^To try it.*?\n\n", guide, re.MULTILINE | re.DOTALL)
    for command in re.findall(r"`quorate (\w+) ([^`]*)`", paragraph):
        print(shell("{}; quorate {} --timeout 60 {}".format(export, *command)))


def main() -> None:
    create_hosts()
    tap = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ALL_PROTOCOLS))
    tap.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 16 << 20)
    capturing = threading.Thread(target=capture, args=(tap,), daemon=True)
    capturing.start()
    follow(Path(sys.argv[1]).read_text(), shlex.join(sys.argv[2:]))
    with socket.socket(type=socket.SOCK_DGRAM) as marker:
        while capturing.is_alive():
            marker.sendto(END, (HOSTS["host1"], 9))
            capturing.join(0.1)


if __name__ == "__main__":
    main()
