"""`quorate import`: copies keys from a running etcd."""

import asyncio
from typing import Annotated

from quorate._util.parameters import Argument, Option
from quorate._util.progress_display import progress_on_stderr
from quorate._util.sizes import format_count
from quorate.cli.service.failures import UNAVAILABLE, fail
from quorate.cli.service.options import Endpoints, Namespace, Timeout, require_store
from quorate.client.async_client import AsyncClient
from quorate.errors import UsageError
from quorate.store.api.errors import ServiceError
from quorate.store.transports.etcd.target import EtcdCluster
from quorate.store.transports.kinds import find_target
lazy from quorate.admin.backups.etcd_import import EtcdImport, ImportReport

INCOMPLETE = 1
KEY_BYTES_SHOWN = 200


def import_command(
    source: Annotated[
        str,
        Argument(metavar="etcd://HOST,…", help="The etcd cluster, or a file with its URL."),
    ],
    prefix: Annotated[str, Argument(help="The key prefix (default: all keys).")] = "",
    overwrite: Annotated[
        bool, Option("--overwrite", help="Replace existing keys that have a different value.")
    ] = False,
    endpoints: Endpoints = "",
    namespace: Namespace = None,
    timeout: Timeout = 60.0,
) -> int:
    """Copy keys from a running etcd, as of a single revision. etcd is not modified.

    Keys with a lease and most keys under quorate/ are skipped, because their owners recreate them.
    Replicated objects, state machines and proposals are copied, unless a prefix excludes them. The
    command is safe to retry. Fences that were used with etcd reject the new store until you move
    them to it. Their error message says how to do that.

    Exit codes: 1 if a key is too large or exists with a different value (these keys are listed,
    and all others are copied); 3 if the import was interrupted, possibly after copying some keys.
    """
    etcd = None if source.startswith(("http://", "https://")) else find_target(source)
    if not isinstance(etcd, EtcdCluster):
        raise UsageError("the source must be an etcd cluster, such as etcd://host1,host2,host3")
    if set(require_store(endpoints, may_create=True).endpoints) & set(etcd.endpoints):
        raise UsageError("the source and the target must differ; set the target with --endpoints")
    etcd.check_client()
    target = AsyncClient(endpoints, namespace=namespace, timeout=timeout)
    copy = EtcdImport(etcd.url, target, overwrite=overwrite, timeout_s=timeout)

    async def run() -> None:
        async with target:
            with progress_on_stderr() as on_progress:
                await copy.run(prefix.encode(errors="surrogateescape"), on_progress)

    try:
        asyncio.run(run())
    except ServiceError as error:
        count = format_count(copy.report.copied, "key")
        return fail(f"the import stopped after {count}, and is safe to retry: {error}", UNAVAILABLE)
    _print(copy.report)
    return INCOMPLETE if copy.report.conflicts or copy.report.too_large else 0


def _print(report: ImportReport) -> None:
    print(f"copied {format_count(report.copied, 'key')}, as of revision {report.revision}")
    for count, reason in (
        (report.unchanged, "with the same value here"),
        (report.leased, "with a lease"),
        (report.reserved, "under quorate/"),
    ):
        if count:
            print(f"skipped {format_count(count, 'key')} {reason}")
    for keys, problem in (
        (report.conflicts, "exists with a different value; use --overwrite to replace it"),
        (
            report.too_large,
            "is too large: the limits are 4 KiB for a key and 1.5 MiB for a value "
            "(512 KiB in a Byzantine cluster)",
        ),
    ):
        for key in sorted(keys):
            name = key[:KEY_BYTES_SHOWN].decode(errors="backslashreplace")
            fail(f"{name!r} {problem}", INCOMPLETE)
