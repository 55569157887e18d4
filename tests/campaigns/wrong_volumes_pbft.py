"""The campaign `wrong_volumes` on four PBFT replicas, or on as many as given.

To find failing seeds: `PYTHONPATH=tests python -m campaigns.wrong_volumes_pbft FROM TO [REPLICAS]`.
"""

import sys
from collections.abc import Iterable
from functools import partial
from typing import Any

from msgspec.structs import replace

from campaigns import wrong_volumes
from campaigns.verdict import conclude, summary
from campaigns.wrong_volumes import PRODUCTION, PaxosSite, Volume
from quorate.store.api.pbft.labels import Stage, StoreLabel
from quorate.store.api.pbft.signatures import public_key
from quorate.store.api.pbft.signed_config import new_private_key, signed_by
from quorate.store.config.files import Config
from support.simulator import World, run_seed
from support.system.simulated_pbft import with_small_window


class PbftSite(PaxosSite):
    """PBFT replicas whose volumes are directories on their hosts."""

    has_followers = False

    def __init__(self, world: World, count: int = 4) -> None:
        super().__init__(world, count)
        self._keys = {name: new_private_key() for name in self.names}
        replicas = {
            name: replace(replica, key=public_key(self._keys[name]))
            for name, replica in self.members.replicas.items()
        }
        members = replace(self.members, protocol="pbft", replicas=replicas)
        self.members = signed_by(new_private_key(), members)
        self._admitted = {name: [PRODUCTION] for name in self.names}

    def config(self, name: str) -> Config:
        return self.members.of(name, self._keys[name])

    def label(self, name: str) -> StoreLabel:
        """The label of the mounted volume, which is blank until a replica has started on it."""
        server: Any = self.servers[name].get(self.mounted.get(name, ""))
        return StoreLabel() if server is None else server.replicator.store_check.own

    def latest(self, name: str) -> str:
        label = self.label(name)
        if label.stage is Stage.MEMBER and label.store_id == self.store_id:
            self._admitted[name].append(self.mounted[name])
        return self._admitted[name][-1]

    def mount(self, names: Iterable[str], volume: str) -> None:
        for name in names:
            # The operator deletes a volume that has been replaced, as the guide requires.
            is_former = volume != self.latest(name) and volume in self._admitted[name]
            super().mount([name], Volume.NONE if is_former else volume)


async def scenario(world: World, count: int = 4) -> int:
    """Run the campaign with a small window, because each new disk waits for two windows."""
    with with_small_window():
        return await wrong_volumes.scenario(world, partial(PbftSite, count=count))


if __name__ == "__main__":
    seeds = range(*map(int, sys.argv[1:3]))
    sized = partial(scenario, count=int(sys.argv[3]) if sys.argv[3:] else 4)
    conclude(summary(run_seed(sized, seed) for seed in seeds))
