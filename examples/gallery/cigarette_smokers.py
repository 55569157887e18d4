"""Each of three smokers has one of three ingredients; a dealer offers the other two. Patil,
1971.
"""

from quorate.workbench.spec import Spec, States, action, always

INGREDIENTS = ("matches", "paper", "tobacco")


class Smokers(Spec):
    smoking: frozenset[str] = frozenset()
    lacking: str | None = None  # what the dealer does not offer

    def initial(self) -> States:
        return [self.replace(lacking=ingredient) for ingredient in INGREDIENTS]

    @action
    def start(self) -> States:
        if self.lacking:
            return self.replace(smoking=frozenset({self.lacking}), lacking=None)

    @action(offer=INGREDIENTS)
    def stop(self, offer: str) -> States:
        if not self.lacking:
            return self.replace(smoking=frozenset(), lacking=offer)

    @always
    def one_at_a_time(self) -> bool:
        return len(self.smoking) <= 1
