"""`python -m benchmarks.speed NAME`, in the root of the repository, runs one benchmark."""

import sys

import click

from benchmarks.speed import (
    byzantine_replicas,
    etcd_api,
    service,
    sizing,
    store,
)
from quorate._util.parameters import FunctionCommand
from quorate.errors import QuorateError

COMMANDS = {
    "byzantine": byzantine_replicas.byzantine_command,
    "etcd-api": etcd_api.etcd_api_command,
    "etcd-watch": etcd_api.etcd_watch_command,
    "service": service.service_command,
    "sizing": sizing.sizing_command,
    "store": store.store_command,
}
app = click.Group(
    commands=[FunctionCommand(name, function) for name, function in COMMANDS.items()],
    result_callback=sys.exit,  # each command returns its exit code
)

if __name__ == "__main__":
    try:
        app()
    except QuorateError as error:
        sys.exit(str(error))
