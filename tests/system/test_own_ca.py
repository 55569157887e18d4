"""A cluster whose certificates come from openssl, as "Use your own CA" in the guide has it."""

import subprocess
from pathlib import Path

import pytest
from msgspec.structs import replace

from quorate import AsyncClient, TlsError
from quorate.admin.setup.cluster_init import init_cluster
from quorate.store.config.files import Tls, load_config
from support.prerequisites import program
from support.simulator import World, simulate
from support.system.bootstrap import serve_on

pytestmark = pytest.mark.external

HOSTS = ["n1", "n2", "n3"]


def openssl_request(directory: Path, name: str, options: str) -> None:
    key = f"-newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout {name}.key"
    request = f"req -x509 {key} -subj /CN={name} -out {name}.crt {options}"
    subprocess.run(
        [program("openssl"), *request.split()], cwd=directory, check=True, capture_output=True
    )


def test_replicas_and_a_user_with_certificates_from_openssl(tmp_path: Path) -> None:
    signed = "-CA ca.crt -CAkey ca.key -addext basicConstraints=CA:false -addext extendedKeyUsage"
    openssl_request(tmp_path, "ca", "-addext keyUsage=critical,keyCertSign")
    openssl_request(tmp_path, "root", f"{signed}=clientAuth")
    for name in HOSTS:
        names = f"-addext subjectAltName=DNS:{name}"
        openssl_request(tmp_path, name, f"{signed}=serverAuth,clientAuth {names}")
    pinned = init_cluster(tmp_path / "cluster", HOSTS)
    hosts = f"{','.join(HOSTS)}?ca_file={tmp_path}/ca.crt"

    async def program() -> None:
        # The certificate comes first: it must work before root's token has ever been used.
        async with AsyncClient(
            f"quorate://{hosts}&cert={tmp_path}/root.crt&key={tmp_path}/root.key"
        ) as client:
            await client.put("key", "value")
        async with AsyncClient(f"quorate://{pinned.credentials.token}@{hosts}") as client:
            assert await client.get("key") is not None
        async with AsyncClient(pinned) as client:
            with pytest.raises(TlsError, match=r"CA .*quorate init"):
                await client.get("key")

    async def scenario(world: World) -> None:
        for name in HOSTS:
            host = world.host(name)
            tls = Tls(*(str(tmp_path / file) for file in (f"{name}.crt", f"{name}.key", "ca.crt")))
            config = load_config(tmp_path / f"cluster/{name}.toml")
            host.run(
                serve_on, host, replace(config, tls=tls, directory=str(host.directory / "data"))
            )
        await world.host("client").run(program)

    simulate(scenario, seeds=1)
