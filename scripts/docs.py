"""Writes the pages that are generated from code and measurements: `make docs`.

A test compares the pages with the output of this script. Their texts are in scripts/pages/.
"""

from __future__ import annotations

import ast
import re
import sys
from collections.abc import Callable, Iterable, Mapping
from functools import partial
from graphlib import TopologicalSorter
from typing import Any

from figures import MEASURED, ROOT, block, page, printed, table

LOADED_LATE = "service/client/rpc/pbft.py"
"""A module that is imported only when it is needed."""
COLOURS = {"service": ("#cfe2ff", ("service",)), "workbench": ("#d1e7dd", ("workbench",))}
"""The folders that only the service or only the workbench uses. The others are used by both."""
SIZES = ((2, 1), (3, 1), (5, 1), (5, 2), (10, 1), (10, 2))


def commands() -> dict[str, Any]:
    """The commands of the command line, by their full names, sorted."""
    from quorate.cli.commands import all_commands, load

    return {name: load(name) for name in sorted(all_commands())}


def _output(arguments: list[str]) -> str:
    from quorate.cli import run

    codes: list[int] = []
    text = printed(lambda: codes.append(run(arguments)))
    if codes != [0]:
        raise RuntimeError(f"quorate {' '.join(arguments)} ended with {codes[0]}")
    return text


def _cli() -> str:
    parts = ["# The command line\n", block(_output(["--help"]))]
    for name in commands():
        parts += [f"## quorate {name}\n", block(_output([*name.split(), "--help"]))]
    return "\n".join(parts)


def _api() -> str:
    """The docstrings of the public names, read from the source."""
    import quorate

    parts = []
    for module, names in quorate._EXPORTS.items():
        path = ROOT / "src" / f"{module.replace('.', '/')}.py"
        text = path.read_text()
        body, lines = ast.parse(text).body, text.splitlines()
        parts += [_described(name, body, lines) for name in names]
    return page("api", names="\n".join(parts))


def _described(name: str, body: list[ast.stmt], lines: list[str], heading: str = "## ") -> str:
    """The description of a class, function or constant, with the fields and methods of a class."""
    for node, after in zip(body, [*body[1:], None], strict=True):
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef) and node.name == name:
            return f"{heading}`{_signature(node)}`\n\n{ast.get_docstring(node)}\n"
        if isinstance(node, ast.ClassDef) and node.name == name:
            methods = [
                _described(each.name, node.body, lines, "### ")
                for each in node.body
                if isinstance(each, ast.FunctionDef | ast.AsyncFunctionDef)
                and not each.name.startswith("_")
                and ast.get_docstring(each)
            ]
            about = f"{heading}`{name}`\n\n{ast.get_docstring(node)}\n{_fields(node, lines)}"
            return "\n".join([about, *methods])
        if isinstance(node, ast.Assign) and ast.unparse(node.targets[0]) == name:
            assert isinstance(after, ast.Expr), f"{name} has no docstring"
            return f"{heading}`{name}`\n\n{ast.literal_eval(after.value)}\n"
    raise LookupError(name)


def _signature(node: ast.FunctionDef | ast.AsyncFunctionDef) -> str:
    """How a function is used: called, awaited, entered by `with`, or read as a property."""
    kinds = {ast.unparse(each).rpartition(".")[2] for each in node.decorator_list}
    result = ast.unparse(node.returns) if node.returns else ""
    if "property" in kinds:
        return f"{node.name}: {result}"
    call = f"{node.name}({re.sub(r'^(self|cls)(, |$)', '', ast.unparse(node.args))})"
    if "contextmanager" in kinds:
        return f"with {call}"
    if "asynccontextmanager" in kinds:
        return f"async with {call}"
    wait = "await " * isinstance(node, ast.AsyncFunctionDef)
    return f"{wait}{call} → {result}" if result else f"{wait}{call}"


def _fields(node: ast.ClassDef, lines: list[str]) -> str:
    """The fields of a record, copied from its source."""
    if not {"NamedTuple", "msgspec.Struct"} & set(map(ast.unparse, node.bases)):
        return ""
    shown = [
        line[4:]
        for each in node.body
        if isinstance(each, ast.AnnAssign) and not ast.unparse(each.target).startswith("_")
        for line in lines[each.lineno - 1 : each.end_lineno]
    ]
    return "\n".join(["", "```python", *shown, "```", ""]) if shown else ""


def _protocol(name: str) -> str:
    from quorate.protocols import find
    from quorate.workbench.mutants import find_mutants

    small = "small" in find(name).worlds
    lines = ["Run it, break it, check it:\n", f"quorate simulate {name} --seeds 100"]
    if small:
        lines.append(f"quorate check {name}")
    mutants = find_mutants(name)
    if mutants:
        lines.append(
            f"quorate {'check' if small else 'simulate'} {name} --mutant {mutants[0].name}"
        )
    lines.append(f"quorate show {name} --source")
    head, rest = lines[0], "\n".join(lines[1:])
    return f"# {name}\n\n{block(_output(['show', name]))}\n{head}\n```sh\n{rest}\n```\n"


def _catalogue() -> str:
    from quorate.protocols import all_protocols

    rows = [f"- [{each.name}]({each.name}.md): {each.summary}\n" for each in all_protocols()]
    return "# The protocols\n\nEach page is what `quorate show` prints.\n\n" + "".join(rows)


def lecture_page(name: str) -> str:
    """The page of one claim of the lecture. This takes a while, because it runs the claim."""
    return f"# {name}\n\n{block(_output(['lecture', name]))}"


def _lecture() -> str:
    from quorate.workbench.studies.lecture import claims
    from quorate.workbench.studies.lecture.outline import CHAPTERS, SHOWN_BY

    parts = []
    for chapter, headings in CHAPTERS.items():
        parts.append(f"\n## {chapter}\n")
        for heading in headings:
            mine = [claim for claim in claims() if claim.section == heading]
            if mine:
                parts.append(f"\n**{heading}**\n\n")
            elif heading in SHOWN_BY:
                there = SHOWN_BY[heading]
                parts.append(f"\n**{heading}**: see [{there}]({there}.md)\n")
            parts += [f"- [{claim.name}]({claim.name}.md): {claim.says}\n" for claim in mine]
    return page("lecture", claims="".join(parts))


def _architecture() -> str:
    """The picture of imports between folders. Raises CycleError if there is a cycle."""
    package = ROOT / "src" / "quorate"
    always: dict[str, set[str]] = {}
    sometimes: dict[str, set[str]] = {}
    for path in sorted(package.rglob("*.py")):
        room = path.relative_to(package).parts[0].removesuffix(".py")
        if not room.startswith("__"):
            module = ast.parse(path.read_text())
            at_once = [] if path.match(LOADED_LATE) else module.body
            always.setdefault(room, set()).update(_rooms(at_once) - {room})
            sometimes.setdefault(room, set()).update(_rooms(ast.walk(module)) - {room})
    tuple(TopologicalSorter(sometimes).static_order())
    leaves = {room for room, others in sometimes.items() if not others and room != "kernel"}
    shown = sorted(sometimes.keys() - leaves)
    lines = ["flowchart TD", *(f"    {room}" for room in shown)]
    for room in shown:
        lines += [f"    {room} --> {other}" for other in sorted(_direct(always, room) - leaves)]
        later = _direct(sometimes, room) - _reached(always, room) - leaves
        lines += [f"    {room} -.-> {other}" for other in sorted(later)]
    for name, (colour, rooms) in COLOURS.items():
        lines += [f"    classDef {name} fill:{colour}", f"    class {','.join(rooms)} {name}"]
    about = []
    for path in sorted(package.glob("*/__init__.py")):
        first = (ast.get_docstring(ast.parse(path.read_text())) or "").partition("\n\n")[0]
        about.append(f"- `{path.parent.name}/`: {' '.join(first.split())}\n")
    picture = "\n".join(["```mermaid", *lines, "```\n"])
    return page("architecture", picture=picture, folders="".join(about))


def _rooms(nodes: Iterable[ast.AST]) -> set[str]:
    """The folders and top-level modules of the package that import statements name."""
    names = set()
    for node in nodes:
        if isinstance(node, ast.ImportFrom):
            names |= {f"{node.module}.{alias.name}" for alias in node.names}
        elif isinstance(node, ast.Import):
            names |= {alias.name for alias in node.names}
    return {name.split(".")[1] for name in names if name.startswith("quorate.")}


def _reached(graph: Mapping[str, set[str]], room: str) -> set[str]:
    """The folders that a folder imports, directly or indirectly."""
    return graph[room].union(*(_reached(graph, other) for other in graph[room]))


def _direct(graph: Mapping[str, set[str]], room: str) -> set[str]:
    """The folders that a folder imports, without those that its other imports import, too."""
    return graph[room].difference(*(_reached(graph, other) for other in graph[room]))


def cost_page() -> str:
    """The page of what the protocols cost. This takes a while, because it measures all of them."""
    from quorate.protocols import all_protocols, settings_of
    from quorate.workbench.studies.cost import size_rows, sizes

    shapes = [
        (each, faster)
        for each in all_protocols()
        if "participants" in sizes(each)
        for faster in ((False, True) if "faster" in sizes(each) else (False,))
    ]
    headings = ("participants, faults", *(each.name + ", faster" * fast for each, fast in shapes))
    lines: list[tuple[object, ...]] = []
    for participants, faults in SIZES:
        cells = [f"{participants}, {faults}"]
        for each, faster in shapes:
            asked = {"participants": participants, "faults": faults, "faster": faster}
            known = {**settings_of(each.worlds["main"]), **each.failure_free, **asked}
            settings = {name: known[name] for name in sizes(each)}
            figures = [str(row.measured) for row in size_rows(each, settings)]
            cells.append("/".join(figures[:3]))
        lines.append(tuple(cells))
    summary = block(_output(["bench", "cost"]))
    return page("cost", summary=summary, table=table(headings, lines))


def _glossary() -> str:
    from quorate.protocols import all_protocols, paragraphs

    parts = ["# Roles and messages of the protocols\n"]
    for protocol in all_protocols():
        parts.append(f"## {protocol.title}\n")
        kinds = (*protocol.roles, *protocol.messages)
        rows = [f"- `{kind.__name__}`: {paragraphs(kind)[0]}\n" for kind in kinds]
        parts.append("".join(rows))
    return "\n".join(parts)


def makers() -> Mapping[str, Callable[[], str]]:
    """The function that makes each page, by the path of the page in the project."""
    from quorate.protocols import names

    return {
        "docs/protocols/glossary.md": _glossary,
        "docs/reference/api.md": _api,
        "docs/reference/architecture.md": _architecture,
        "docs/reference/cli.md": _cli,
        **{f"docs/reference/{name}.md": make for name, make in MEASURED.items()},
        "docs/lecture/index.md": _lecture,
        "docs/protocols/index.md": _catalogue,
        **{f"docs/protocols/{name}.md": partial(_protocol, name) for name in names()},
    }


def pages() -> Mapping[str, str]:
    """The text of each page, by the path of the page in the project."""
    return {name: make() for name, make in makers().items()}


def write() -> None:
    """Write all pages, and delete those of protocols and claims that no longer exist."""
    from quorate.workbench.studies.lecture import claims

    made = {**pages(), "docs/reference/cost.md": cost_page()}
    for claim in claims():
        made[f"docs/lecture/{claim.name}.md"] = lecture_page(claim.name)
    for folder in ("protocols", "lecture"):
        (ROOT / "docs" / folder).mkdir(exist_ok=True)
        for path in (ROOT / "docs" / folder).glob("*.md"):
            if str(path.relative_to(ROOT)) not in made:
                path.unlink()
    for name, text in made.items():
        (ROOT / name).write_text(text)


if __name__ == "__main__":
    for name in sys.argv[1:]:  # docs/reference/api.md …
        (ROOT / name).write_text(makers()[name]())
    if not sys.argv[1:]:
        write()
