"""Commands that require the operator key of a Byzantine cluster: `recover` and `cert sign`."""

import asyncio
import time
from pathlib import Path
from typing import Annotated

from quorate._platform import shell
from quorate._util import terminal
from quorate._util.parameters import Argument, Json
from quorate.cli.service.certs import Directory
from quorate.cli.service.failures import UNAVAILABLE, fail
from quorate.cli.service.init import DEFAULT_DIRECTORY
from quorate.cli.units import time_option
from quorate.store.api.errors import RequestFailed
lazy from quorate.admin.credentials import pbft_rekey
lazy from quorate.admin.credentials.pbft_rekey import Rekeying


def recover_command(
    node: Annotated[str, Argument(metavar="NODE", help="The name of the replica.")],
    directory: Directory = DEFAULT_DIRECTORY,
    timeout: Annotated[float, time_option("How long to wait for the replica.", least_s=1)] = 600.0,
    json: Json = False,
) -> int:
    """Replace the keys of a Byzantine cluster's replica, and verify its state.

    The other replicas reject the old keys immediately. The command then waits until you have copied
    the new files to the replica's host and restarted it, and until the replica has the same
    checkpoint as the others. Recover one replica at a time. Exits with 1 if another replica has not
    received the new keys.
    """
    files = pbft_rekey.OperatorFiles(directory)
    files.config_of(node)  # raises UsageError if there is none
    asyncio.run(pbft_rekey.check_is_latest(files.members, files.credentials))
    files.replace_keys(node)

    steps = pbft_rekey.Rekeying(node, files.members, files.credentials)
    try:
        checkpoint, unaware = asyncio.run(_recover(steps, node, directory, timeout))
    except RequestFailed as error:
        return fail(f"recovery is incomplete: {error}; run the command again", UNAVAILABLE)

    epoch = files.members.epoch
    if json:
        terminal.print_json({"epoch": epoch, "checkpoint": checkpoint, "unaware": unaware})
    else:
        terminal.say(f"✓ {node} has the keys of epoch {epoch}, and the checkpoint {checkpoint}.")
    return 1 if unaware else 0


async def _recover(
    steps: Rekeying, node: str, directory: Path, timeout_s: float
) -> tuple[int, list[str]]:
    """Announce a replica's new keys, wait for the replica to restart, and verify its state.

    Returns the checkpoint at which the state was verified, and the names of the replicas that may
    not have received the new keys.
    """
    unaware = sorted(await steps.announce())
    if unaware:
        terminal.warn(f"{', '.join(unaware)} did not respond, and may still accept the old key.")
    else:
        terminal.warn(f"All other replicas reject the old key of {node}.")

    files = _files_of(directory, node)
    terminal.warn(f"Unless `quorate up` runs it, copy {files} to its host, and restart it there.")
    deadline = time.monotonic() + timeout_s
    await steps.wait_until_back(timeout_s)
    terminal.warn(f"{node} is running with its new key. Verifying its state with 1,000 requests.")
    checkpoint = await steps.pass_recovery_point(deadline - time.monotonic())
    if unaware:
        unaware = sorted(await steps.announce())
    return checkpoint, unaware


def sign_command(directory: Directory = DEFAULT_DIRECTORY, json: Json = False) -> None:
    """Sign the cluster.toml of a Byzantine cluster after you have edited its settings.

    This also writes the settings into each replica's file. Copy each file to its host, and restart
    all replicas.
    """
    files = pbft_rekey.OperatorFiles(directory)
    asyncio.run(pbft_rekey.check_is_latest(files.members, files.credentials))
    files.sign()
    if json:
        terminal.print_json({"epoch": files.members.epoch})
    else:
        print(
            f"Signed epoch {files.members.epoch}: copy each replica's file, and restart them all."
        )


def _files_of(directory: Path, node: str) -> str:
    files = (directory / f"{node}{suffix}" for suffix in (".toml", ".pem"))
    return " and ".join(shell.quote(str(file)) for file in files if file.exists())
