"""Rebuilds the directory of `quorate init` from the files of the replicas, after it was lost."""

from pathlib import Path

from msgspec.structs import replace

from quorate._util import tls
from quorate._util.files import explain_os_errors, write_file
from quorate.admin.credentials.rollout import replica_files
from quorate.admin.setup.cluster_init import NewCluster
from quorate.errors import UsageError
from quorate.store.api.errors import Unsupported
from quorate.store.config.certificates import CA_FILE, CA_KEY_FILE, CHAIN_FILE
from quorate.store.config.files import CLUSTER_FILE, Config, Tls, load_config, read_config
from quorate.store.config.trust import CERTIFICATE_ERRORS, Trust, has_signed, to_der, to_pem


def rebuild(directory: Path) -> None:
    """Write all files but the CA's key, with a new token for root. Does nothing if that is done.

    The directory must have the TOML and PEM files of all replicas.

    Raises:
        UsageError: If these files are missing or do not fit together.
        Unsupported: For a Byzantine cluster.
    """
    if (directory / CA_KEY_FILE).exists():
        raise UsageError(f"{directory} has {CA_KEY_FILE}, so it does not have to be rebuilt")
    if (directory / CLUSTER_FILE).exists():
        return
    configs = _read_configs(directory)
    replicas = {node: replica for config in configs for node, replica in config.replicas.items()}
    members = replace(configs[0].public(), replicas=replicas)
    files = load_config(directory / f"{configs[0].node}.toml", environ={}).tls
    assert files is not None
    try:
        trust = Trust(files)
        root = next(ca for ca in reversed(trust.trusted) if has_signed(ca, trust.chain[0]))
    except (OSError, StopIteration, *CERTIFICATE_ERRORS) as error:
        raise UsageError(f"cannot find the CA in {files.cert}: {error}") from error
    pin = tls.fingerprint(to_der([root])[0])
    with explain_os_errors(f"cannot write to {directory}"):
        write_file(directory / CA_FILE, to_pem([root]), mode=0o644)
        write_file(directory / CHAIN_FILE, to_pem(trust.chain[1:]), mode=0o644)
        # This writes CLUSTER_FILE last, which marks the rebuild as complete.
        NewCluster(members, configs).save(directory, secure=False, token=True, pins=(pin,))


def _read_configs(directory: Path) -> list[Config]:
    configs = [read_config(file) for file in replica_files(directory)]
    if len({config.cluster for config in configs}) != 1:
        raise UsageError(
            f"{directory} must have the files NODE.toml and NODE.pem of one cluster's replicas; "
            "copy them there from their hosts"
        )
    for config in configs:
        if config.protocol == "pbft":
            raise Unsupported(
                "the directory of a Byzantine cluster cannot be rebuilt, because no replica has "
                "the operator's key; move the data to a new cluster with `quorate backup` and "
                "`quorate restore`"
            )
        pem = f"{config.node}.pem"
        is_from_init = config.tls is not None and replace(config.tls, revoked=()) == Tls(pem)
        if not is_from_init or config.auth is None or not (directory / pem).exists():
            raise UsageError(
                f"{config.node}.toml must have [tls] and [auth] as `quorate init` writes them, and "
                f"{pem} must be next to it"
            )
    return configs
