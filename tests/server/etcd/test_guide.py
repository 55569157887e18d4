"""The guide to etcd's clients, with etcdctl and real replicas that use TLS."""

import os
import re
import subprocess
from pathlib import Path

import pytest

import quorate
from support.meta.source import ROOT
from support.prerequisites import path_with

pytestmark = pytest.mark.external


def test_the_guide_works_through_a_follower(tmp_path: Path) -> None:
    guide = (ROOT / "docs/guides/etcd-clients.md").read_text()
    scripts = dict(re.findall(r"^```sh (.*?)\n(.*?)^```", guide, re.M | re.S))

    def shell(script: str, **variables: str) -> subprocess.CompletedProcess[str]:
        environment = {
            **os.environ,
            "PATH": path_with("etcdctl"),
            "QUORATE": cluster.connection_string,
            "ETCDCTL_ENDPOINTS": follower,
            "ETCDCTL_CACERT": "cluster/ca.pem",
            "ETCDCTL_DIAL_TIMEOUT": "60s",
            "ETCDCTL_COMMAND_TIMEOUT": "60s",
            **variables,
        }
        arguments = ["sh", "-ec", script]
        return subprocess.run(
            arguments, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False
        )

    with quorate.LocalCluster(tmp_path / "cluster", port=0, secure=True, etcd=True) as cluster:
        urls = dict(zip(cluster.addresses, cluster.etcd_endpoints, strict=True))
        del urls[cluster.leader()]
        follower = min(urls.values())
        (token,) = re.findall(r"qrt_\w+", cluster.connection_string)
        done = shell(scripts["first-steps.sh"], ETCDCTL_USER=f"root:{token}")
        assert done.stdout.startswith("OK\ngreen\nonly one at a time\n"), done.stderr
        assert done.returncode == 0, done.stderr
        done = shell(scripts["password.sh"] + scripts["certificate.sh"] + "etcdctl put other 1")
        assert "shop/colour\ngreen\n" in done.stdout, done.stderr
        assert done.stdout.endswith("OK\n"), done.stderr
        assert done.stderr.endswith("Error: etcdserver: permission denied\n")
