"""After kill -9 at any moment, a node still has everything that it has confirmed."""

import asyncio
import random
import subprocess
import sys
from pathlib import Path

from quorate.kernel import NodeId, Output
from quorate.runtime import Node, run
from quorate.runtime.wal import Wal
from support.runtime.fixtures import CLUSTER, Box, Put, Saved

LIVES = 6


def test_a_kill_loses_nothing_that_was_confirmed(tmp_path: Path) -> None:
    draw = random.Random(1)
    emitted = 0
    for _ in range(LIVES):
        with subprocess.Popen(
            [sys.executable, "-m", "runtime.test_kill", str(tmp_path)],
            cwd=Path(__file__).parents[1],
            stdout=subprocess.PIPE,
            text=True,
        ) as child:
            assert child.stdout is not None
            for _ in range(draw.randrange(1, 400)):
                emitted = int(child.stdout.readline())
            child.kill()
            rest = child.stdout.read().split("\n")[:-1]  # the last line may be incomplete
            emitted = int(rest[-1]) if rest else emitted
        wal = Wal(tmp_path, cluster=CLUSTER.id, initial=Box("a"))
        assert isinstance(wal.actor, Box)
        assert wal.actor.count >= emitted
        wal.close()
    assert emitted > LIVES


def _live(directory: Path) -> None:
    """Run a node that stores a few entries at a time, forever, and prints what it has confirmed."""

    async def main() -> None:
        def on_output(role: NodeId, output: Output) -> None:
            assert isinstance(output, Saved)
            print(output.count, flush=True)
            if output.count % 50 == 0:
                node.compact()
            if output.key % 3 == 0:
                for key in range(output.key + 1, output.key + 4):
                    node.submit("user", Put(key % 90, b"v" * (key % 700)))

        node = Node(
            Box("a"),
            directory=directory,
            cluster=CLUSTER,
            peers={},
            listen=("127.0.0.1", 0),
            on_output=on_output,
        )
        await node.start()
        node.submit("user", Put(0, b""))
        await asyncio.Event().wait()

    run(main())


if __name__ == "__main__":
    _live(Path(sys.argv[1]))
