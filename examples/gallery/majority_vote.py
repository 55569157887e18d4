"""Which value has the majority in a sequence? One pass and one counter find it: Boyer and
Moore, MJRTY, 1981.
"""

from itertools import product

from quorate.workbench.spec import Spec, States, action, always


class Majority(Spec):
    allows_deadlock = True
    sequence: str = ""
    position: int = 0
    candidate: str = "a"
    count: int = 0

    def initial(self) -> States:
        for length in range(6):
            for values in product("abc", repeat=length):
                for candidate in "abc":
                    yield self.replace(sequence="".join(values), candidate=candidate)

    @action
    def read(self) -> States:
        if self.position < len(self.sequence):
            value = self.sequence[self.position]
            then = self.replace(position=self.position + 1)
            if self.count == 0:
                return then.replace(candidate=value, count=1)
            return then.replace(count=self.count + (1 if value == self.candidate else -1))

    @always
    def right(self) -> bool:
        votes = {value: self.sequence.count(value) for value in "abc"}
        winner = [value for value in "abc" if 2 * votes[value] > len(self.sequence)]
        return self.position < len(self.sequence) or winner in ([], [self.candidate])
