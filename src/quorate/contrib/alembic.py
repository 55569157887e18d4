"""A plugin that keeps `alembic revision --autogenerate` from dropping Quorate's tables.

Alembic drops each table that the application's models lack: the outbox with its messages, and the
fence with its tokens. From version 1.18 on, Alembic loads this plugin by itself.
"""

from collections.abc import Iterator
from types import ModuleType
from typing import Any, Self

# Alembic loads this module while it is itself being imported.
lazy from alembic.autogenerate.api import AutogenContext
lazy from alembic.runtime.plugins import Plugin
lazy from alembic.util import DispatchPriority, PriorityDispatchResult

TABLE_PREFIX = "quorate_"


def _hide_tables(context: AutogenContext, *_: object) -> PriorityDispatchResult:
    """Hide each table with Quorate's prefix, unless the application has a model of it."""
    declared = {table.name for table in context.sorted_tables}
    is_included = context.run_name_filters

    def run_name_filters(name: Any, type_: Any, parent_names: Any) -> bool:
        is_ours = type_ == "table" and name.startswith(TABLE_PREFIX) and name not in declared
        return not is_ours and is_included(name, type_, parent_names)

    context.run_name_filters = run_name_filters  # type: ignore[method-assign]
    return PriorityDispatchResult.CONTINUE


class _PluginModule(ModuleType):
    """Alembic expects a module. Its first versions with plugins expect a collection of modules,
    and `import alembic` would fail for all users of those if this were only a module."""

    def __iter__(self) -> Iterator[Self]:
        yield self

    def setup(self, plugin: Plugin) -> None:
        """Run before Alembic lists the tables of the database."""
        plugin.add_autogenerate_comparator(_hide_tables, "schema", priority=DispatchPriority.FIRST)


plugin = _PluginModule(__name__)
