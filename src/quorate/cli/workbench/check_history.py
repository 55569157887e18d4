"""Checking a recorded history: `quorate check-history`."""

import contextlib
import time
from collections.abc import Sequence
from json import dumps
from pathlib import Path
from types import NoneType
from typing import Annotated, Any, cast

import msgspec

from quorate._platform import shell
from quorate._util import terminal
from quorate._util.parameters import Argument, Json, Option
from quorate.cli.units import time_option
from quorate.errors import UsageError
from quorate.kernel.formatting import brief
from quorate.properties.history.edn import Symbol, read_edn
from quorate.properties.history.entries import Entry, operations_of
from quorate.properties.history.linearizability import STEPS_MAX
from quorate.properties.history.models import MODELS
from quorate.properties.history.parse import ignored_times, read_entries, split_keys
from quorate.properties.history.report import LAST
from quorate.properties.history.sequential import check_sequential
from quorate.properties.history.timestamps import positions
from quorate.properties.history.values import to_json_value, with_type
from quorate.protocols import load_module, unknown
from quorate.workbench.history import (
    UNKNOWN,
    LinearizabilityResult,
    Model,
    RecordedOperation,
    Register,
    check_history,
    report,
)

EXIT_CODES = {"holds": 0, "violated": 1, "unknown": 2}
ADVICE_MAX = 100_000  # steps
SYNONYMS = {"get": "read", "put": "write", "set": "write"}

File = Annotated[
    Path,
    Argument(
        metavar="FILE",
        help="Jepsen's history.edn or log, or a file of JSON lines. Pass - to read from stdin.",
    ),
]
ModelName = Annotated[
    str | None,
    Option(metavar="NAME", help=", ".join(MODELS) + ", or your own as FILE.py:Name."),
]
Initial = Annotated[
    str | None, Option(metavar="VALUE", help="The initial value of registers. Default: nil.")
]
Independent = Annotated[
    bool | None,
    Option(help="Treat each value as a pair [key value]. Default: detected from the history."),
]


def history_command(
    history: File,
    model: ModelName = None,
    initial: Initial = None,
    independent: Independent = None,
    steps_max: Annotated[
        int, Option(min=1, help="The maximum number of search steps.")
    ] = STEPS_MAX,
    timeout: Annotated[
        float | None, time_option("How long to search.", show_default="no limit")
    ] = None,
    everything: Annotated[
        bool, Option("--all", help="Print the whole longest valid order, not only its end.")
    ] = False,
    sequential: Annotated[
        bool,
        Option(
            "--sequential",
            help="Check a register for sequential consistency instead of linearizability.",
        ),
    ] = False,
    json: Json = False,
) -> int:
    """Check a history of concurrent operations for linearizability.

    FILE is a Jepsen history, or JSON lines with two entries for each operation. The invocation
    looks like {"process": 0, "type": "invoke", "f": "write", "value": 3}. The completion has the
    "type" ok, fail or info (outcome unknown), and the result as its "value". In a history of
    several objects, "key" names the object. The lines must be in chronological order, unless each
    has a "time".
    """
    began = time.perf_counter()
    known = find_model(model, initial) if model else None
    entries = read_entries(history, independent)  # read only once, because the file may be a pipe
    _warn_of_order(entries, ignored := ignored_times(entries))
    known, operations = _adapted(known, recorded := operations_of(entries))

    if sequential:
        if model != Register.name or initial is not None:
            raise UsageError(
                "--sequential requires --model register, and cannot be combined with --initial"
            )
        result = check_sequential(operations, steps_max, timeout)
    else:
        result = check_history(operations, known, steps_max=steps_max, timeout_s=timeout)
    result = _unknown_if_vacuous(result)

    if json:
        _print_json(result, began, ignored)
    else:
        print(report(result, terminal.width(), None if everything else LAST))
        ends = None if timeout is None else began + timeout
        _advise(result, known, recorded, initial, () if independent is not None else entries, ends)
    return EXIT_CODES[result.verdict]


def _warn_of_order(entries: Sequence[Entry], ignored: str) -> None:
    """Warn if it is unclear how to order the entries. `ignored` names the times that are unused."""
    if ignored:
        terminal.warn(f"quorate: {ignored}")
    elif not isinstance(positions([(entry.process, entry.time) for entry in entries]), range):
        terminal.warn(
            "quorate: ordering operations by timestamp, not by line: if clients ran on several "
            "hosts, the verdict is only as reliable as their clocks"
        )


def _adapted(
    model: Model | None, recorded: Sequence[RecordedOperation]
) -> tuple[Model, Sequence[RecordedOperation]]:
    """Return the model, and the operations renamed to the model's names for them.

    Raises UsageError if there is no model, or if it does not support all the operations.
    """
    operations = _translated(model, recorded)
    if model is None or not {op.name for op in operations} <= set(model.operations):
        raise _wrong_model_error(model, recorded)
    if model.name in MODELS:
        _require_arguments(recorded)
    return model, operations


def _translated(
    model: Model | None, operations: Sequence[RecordedOperation]
) -> Sequence[RecordedOperation]:
    """Rename operations to the names that the model uses, such as `get` to `read`.

    For a register, deleting a key becomes a write of the initial value.
    """
    names = {
        other: name
        for other, name in SYNONYMS.items()
        if model and name in model.operations and other not in model.operations
    }
    renamed = [
        msgspec.structs.replace(op, name=names[op.name]) if op.name in names else op
        for op in operations
    ]

    if not isinstance(model, Register):
        return renamed
    first = model.initial[0]
    return [
        msgspec.structs.replace(op, name="write", argument=first)
        if (op.name, op.argument) == ("delete", None)
        else op
        for op in renamed
    ]


def _require_arguments(operations: Sequence[RecordedOperation]) -> None:
    """Raise UsageError if the written values appear only in completions, and not in invocations.

    Such operations would seem to write nothing, so correct reads of their values would seem wrong.
    """
    for name in ("write", "put", "set", "enqueue"):
        some = [op for op in operations if op.name == name]
        ends = {type(op.result) for op in some} - {NoneType, bool, type(UNKNOWN)}
        if ends and all(op.argument is None for op in some):
            raise UsageError(
                f'the value of each {name} operation must be in its "invoke" entry, not only in '
                'its "ok" entry'
            )


def _unknown_if_vacuous(result: LinearizabilityResult) -> LinearizabilityResult:
    """Change the verdict from "holds" to "unknown" if no operation is known to have happened."""
    if result.verdict != "holds" or result.indefinite < result.operations:
        return result
    why = "no operation is known to have happened"
    return msgspec.structs.replace(result, verdict="unknown", reason=why)


def _print_json(result: LinearizabilityResult, began: float, ignored: str) -> None:
    seconds = time.perf_counter() - began
    data = to_json_value(_with_sets_in_order(msgspec.to_builtins(result)))
    if ignored:  # a program that reads the verdict does not see stderr
        data["ignored_times"] = ignored
    terminal.print_json(data | {"seconds": seconds})


def _with_sets_in_order(value: Any) -> Any:
    """Sort the lists in `value`. They were converted from sets, so their order is arbitrary."""
    if isinstance(value, dict):
        return {name: _with_sets_in_order(member) for name, member in value.items()}
    if isinstance(value, tuple):
        return tuple(map(_with_sets_in_order, value))
    return sorted(map(_with_sets_in_order, value), key=repr) if isinstance(value, list) else value


def find_model(name: str, initial: str | None = None) -> Model:
    """Return a built-in model by its name, or load the model `FILE.py:Name`.

    `initial` is the initial value of a register, in EDN. Raises UsageError if the model is unknown.
    """
    if name not in MODELS and ".py:" not in name:
        raise unknown("model", name, MODELS)
    found = MODELS[name] if name in MODELS else _load_model(*name.rsplit(":", 1))
    if initial is None:
        return found
    if not isinstance(found, Register):
        raise UsageError("--initial requires a register model")
    return type(found)(_parse_initial(initial))


def _parse_initial(initial: str) -> Any:
    """Parse the value of --initial as EDN, except that a bare word is a string."""
    try:
        [(_, value)] = read_edn(initial)
    except ValueError as error:
        raise UsageError(f"--initial must be a single EDN value, got {initial!r}") from error
    is_word = isinstance(value, Symbol) and not value.text.startswith(":")
    return value.text if is_word else value


def _as_typed(value: Any) -> str:
    """Format a value as an argument for --initial, quoted for a shell."""
    text = dumps(str(value), ensure_ascii=False)
    for typed in (brief(value), "nil", "true", "false", text):
        with contextlib.suppress(UsageError):  # not a single EDN value
            if find_model(Register.name, typed).initial == with_type(value):
                return shell.quote(typed)
    return brief(value)


def _load_model(file: str, name: str) -> Model:
    """Load a model from a file. `name` names a subclass of Model, or an instance of one."""
    module = load_module(Path(file).resolve())
    found = getattr(module, name, None)
    if isinstance(found, type) and issubclass(found, Model):
        try:
            found = found()
        except Exception as error:
            raise UsageError(f"cannot create the model {file}:{name}(): {error}") from error

    lacking = [
        attribute
        for attribute in ("name", "operations", "initial")
        if not hasattr(found, attribute)
    ]
    if isinstance(found, Model) and lacking:
        raise UsageError(f"the model {file}:{name} must define {' and '.join(lacking)}")
    if not isinstance(found, Model):
        models = [key for key, value in vars(module).items() if _is_model_class(value)]
        raise UsageError(
            f"model {name} not found in {file}; a model must be a subclass of "
            f"quorate.workbench.history.Model. Choose from: {', '.join(models) or 'none'}"
        )
    return found


def _is_model_class(value: object) -> bool:
    return isinstance(value, type) and issubclass(value, Model) and value is not Model


def _wrong_model_error(model: Model | None, operations: Sequence[RecordedOperation]) -> UsageError:
    """Build the error for a missing or unsuitable model, with the names of suitable ones."""
    fitting = [
        name
        for name, other in MODELS.items()
        if {op.name for op in _translated(other, operations)} <= set(other.operations)
    ]
    hint = " or ".join(fitting) or "FILE.py:Name, a model of your own"
    if model is None:
        return UsageError(f"--model is required; try --model {hint}")
    lacking = min({op.name for op in _translated(model, operations)} - set(model.operations))
    if not lacking:
        return UsageError(f'each entry must name its operation in "f"; try --model {hint}')
    return UsageError(
        f"model {model.name} does not support the operation {lacking!r}; try --model {hint}"
    )


def _advise(
    result: LinearizabilityResult,
    model: Model,
    operations: Sequence[RecordedOperation],
    initial: str | None,
    entries: Sequence[Entry],
    ends: float | None,
) -> None:
    """Print advice if a violated history would hold under another interpretation.

    This tries another initial value, reading each value as [key value], and assuming that failed
    calls may have happened. `ends` is the deadline for these searches, on `time.perf_counter`.
    """
    if result.verdict != "violated":
        return

    def would_hold(operations: Sequence[RecordedOperation], model: Model = model) -> bool:
        steps_max = len(operations) + ADVICE_MAX
        left_s = None if ends is None else max(0.0, ends - time.perf_counter())
        operations = _translated(model, operations)
        found = check_history(operations, model, steps_max=steps_max, timeout_s=left_s)
        return found.verdict == "holds"

    if initial is None and isinstance(model, Register):
        needed: dict[Any, None] = {}  # in order
        for op in result.counterexample.next if result.counterexample else ():
            if op.name in ("read", "cas"):
                needed[op.result if op.name == "read" else cast("Any", op.argument)[0]] = None
        for value in needed:
            with contextlib.suppress(UsageError):  # such as appending text to a number
                if would_hold(operations, type(model)(value)):
                    text = _as_typed(value)
                    print(f"\nIt holds if registers begin with {text}: see --initial")

    with contextlib.suppress(UsageError):  # the values are not such pairs
        apart = operations_of(split_keys(entries))
        if apart and would_hold(apart):
            print("\nIt holds if each value is [key value]: see --independent")

    unsure = [msgspec.structs.replace(e, type="info") if e.type == "fail" else e for e in entries]
    with contextlib.suppress(UsageError):  # the model does not know UNKNOWN
        if any(e.type == "fail" for e in entries) and would_hold(operations_of(unsure)):
            print(
                "\nIt holds if operations that ended with fail may have happened: use info if the "
                "outcome is unknown, such as after a timeout"
            )
