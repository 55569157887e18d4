"""Keeps secrets out of logs and tracebacks."""

from typing import ClassVar

SECRET_FIELDS = frozenset(
    {"accepted_secrets", "operator_key", "password", "proof", "secret", "token"}
)


class Redacted:
    """A mixin for structs, listed before `msgspec.Struct`, that shows each secret field as ***.

    Overriding `__repr__` alone is not enough: msgspec also gives each struct a `__rich_repr__`,
    which rich prefers when it prints the local variables of a traceback.
    """

    __slots__ = ()
    __struct_fields__: ClassVar[tuple[str, ...]]

    def __rich_repr__(self) -> list[tuple[str, object]]:
        values = ((name, getattr(self, name)) for name in self.__struct_fields__)
        return [
            (name, "***" if setting and name in SECRET_FIELDS else setting)
            for name, setting in values
        ]

    def __repr__(self) -> str:
        fields = ", ".join(f"{name}={value!r}" for name, value in self.__rich_repr__())
        return f"{type(self).__name__}({fields})"
