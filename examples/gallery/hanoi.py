"""The towers of Hanoi: move all disks to the last tower, one by one, never onto a smaller disk."""

from quorate.workbench.spec import Map, Spec, States, action, sometimes


class Hanoi(Spec):
    disks: int = 5
    tower: Map[int, int] = Map()  # the tower of each disk, the smallest disk first

    def initial(self) -> States:
        return [self.replace(tower=Map.fromkeys(self.every_disk(), 0))]

    def every_disk(self) -> range:
        return range(self.disks)

    @action(disk=every_disk, to=range(3))
    def move(self, disk: int, to: int) -> States:
        here = self.tower[disk]
        if here != to and all(self.tower[smaller] not in (here, to) for smaller in range(disk)):
            return self.replace(tower=self.tower.put(disk, to))

    @sometimes
    def solved(self) -> bool:
        return all(self.tower[disk] == 2 for disk in self.every_disk())
