"""Helpers for building the patches that replace system functions during a simulation."""

from collections.abc import Callable
from typing import Any

from support.simulator.run_state import Simulation

Patch = tuple[Any, str, Any]
"""An object, the name of its attribute, and the new value."""

ASYNCIO_ONLY = (
    "the simulator runs only asyncio programs, so use quorate.AsyncClient, or test blocking code "
    "on real processes with the pytest fixture quorate_store or quorate_cluster"
)
CANNOT_WAIT = (
    f"a thread of a simulated host cannot wait for its event loop or another thread; {ASYNCIO_ONLY}"
)


def dispatch(
    simulation: Simulation, real: Callable[..., Any], simulated: Callable[..., Any]
) -> Any:
    """Return a wrapper that chooses between the real and the simulated version of a function.

    If a simulated program calls the wrapper, it calls `simulated(process, …)` with that program's
    process. For any other caller, it calls `real(…)`.
    """

    def call(*args: Any, **options: Any) -> Any:
        process = simulation.caller()
        return real(*args, **options) if process is None else simulated(process, *args, **options)

    return staticmethod(call)  # `class UTC(Formatter): converter = time.gmtime` needs this


def refusal(simulation: Simulation, real: Callable[..., Any], why: str) -> Any:
    """Return a wrapper that forbids simulated programs to call the function `real`.

    Those programs get NotImplementedError with the message `why`. Other callers are not affected.
    """

    def call(*args: Any, **options: Any) -> Any:
        process = simulation.caller()
        if process is None:
            return real(*args, **options)
        simulation.queue.note_bypass(process.name, why)  # the program may swallow the error
        raise NotImplementedError(why)

    return call


def stand_in(simulation: Simulation, real: type, new: Callable[..., Any], *also: type) -> Any:
    """Return a substitute for the class `real` that creates simulated objects for programs.

    When a program calls the substitute, it gets `new(process, …)`. In all other respects, the
    substitute behaves like `real`. Instances of the classes in `also` count as its instances too.
    """
    create = dispatch(simulation, real, new)

    class Kind(type):
        def __new__(cls, name: str, bases: tuple[type, ...], body: Any, **options: Any) -> Any:
            # A subclass outlives the run, so it derives from the real class.
            bases = tuple(real if type(base) is Kind else base for base in bases)
            return type(name, bases, body, **options)

        def __call__(cls, *args: Any, **options: Any) -> Any:
            return create(*args, **options)

        def __instancecheck__(cls, each: object) -> bool:
            return isinstance(each, (real, *also))

        def __subclasscheck__(cls, each: type) -> bool:
            return issubclass(each, (real, *also))

    return type.__new__(Kind, real.__name__, (real,), {"__slots__": ()})
