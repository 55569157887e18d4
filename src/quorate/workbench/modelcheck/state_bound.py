"""The bound of `World.within`: the states beyond it are judged, but not explored."""

from quorate.kernel.property import truth
from quorate.workbench.modelcheck.evaluator import Locals, global_state_of
from quorate.workbench.modelcheck.symmetry.soundness import SymmetricModel
from quorate.workbench.modelcheck.world_model import Model


class StateBound:
    """Decides which states a search explores. `cut` lists the states that were left out."""

    def __init__(self, model: Model) -> None:
        self._model = model
        self._results: dict[tuple[Locals, int], bool] = {}
        self.cut: list[int] = []

    def contains(self, locals: Locals, observers: int) -> bool:
        """Return whether a state is within the bound.

        With symmetry, a state represents its orbit, which is explored if any member is within the
        bound. A bound on one node alone therefore hides no state that a full search would see.
        """
        if (locals, observers) not in self._results:
            orbit = self._orbit(locals, observers)
            self._results |= dict.fromkeys(orbit, any(self._is_within(*member) for member in orbit))
        return self._results[locals, observers]

    def _is_within(self, locals: Locals, observers: int) -> bool:
        within = self._model.world.within
        assert within is not None
        return truth("within", within(global_state_of(self._model, locals, observers)))

    def _orbit(self, locals: Locals, observers: int) -> list[tuple[Locals, int]]:
        orbit = [(locals, observers)]
        if isinstance(self._model, SymmetricModel):
            symmetry = self._model.symmetry
            seen = set(orbit)
            for member in orbit:
                images = {
                    symmetry.permutation(generator).states(*member)
                    for generator in symmetry.generators
                }
                orbit += images - seen
                seen |= images
        return orbit
