"""Two processes that run tests never choose the same port."""

import subprocess
import sys

from quorate.admin.setup import local_cluster_configs
from quorate.store.config.files import ETCD_PORT_OFFSET
from support.paths import TESTS
from support.servers.ports import OFFSETS, STRIDE, WORKERS_MAX, free_port, own_block


def test_another_process_chooses_outside_the_block_of_this_one() -> None:
    program = "from support.servers.ports import free_port; print(free_port())"
    other = int(subprocess.check_output([sys.executable, "-c", program], cwd=TESTS))
    assert other not in own_block().for_servers
    assert other not in own_block().for_clusters


def test_there_are_ports_for_the_workers_of_sixteen_cores() -> None:
    assert WORKERS_MAX > 16


def test_all_chosen_ports_lie_in_the_block_of_this_process() -> None:
    block = own_block()
    chosen = {free_port(STRIDE) for _ in block.for_servers[::STRIDE]}
    assert min(chosen) in block.for_servers
    assert max(chosen) + STRIDE + max(OFFSETS) in block.for_servers
    assert min(local_cluster_configs.FREE_PORTS) in block.for_clusters
    assert max(local_cluster_configs.FREE_PORTS) + ETCD_PORT_OFFSET in block.for_clusters
