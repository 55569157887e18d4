"""Protobuf messages that are declared as annotated classes.

A declaration serves readers and type checkers, and `build` makes the real class from it, so the
package has no generated code. The classes live in a pool of their own and cannot clash with those
of another etcd client in the same process.
"""

import enum
import typing
from collections.abc import Iterable
from typing import TYPE_CHECKING, Any, NamedTuple, dataclass_transform

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

from quorate._util.introspection import annotations_of

if TYPE_CHECKING:
    from google.protobuf.message import Message as Base
else:
    Base = object

_Proto = descriptor_pb2.FieldDescriptorProto
_SCALARS = {
    bool: _Proto.TYPE_BOOL,
    bytes: _Proto.TYPE_BYTES,
    int: _Proto.TYPE_INT64,
    str: _Proto.TYPE_STRING,
}
_PACKAGE = "quorate"


class _Field(NamedTuple):
    number: int
    choices: type[enum.IntEnum] | None
    oneof: str
    unsigned: bool


def field(
    number: int,
    choices: type[enum.IntEnum] | None = None,
    *,
    oneof: str = "",
    unsigned: bool = False,
) -> Any:
    """Declare a field.

    Args:
        number: Its number on the wire.
        choices: The enum of an ``int`` field. The value is a plain integer, which need not be one
            of the enum's: compare it with ``==``.
        oneof: The group of fields, of which at most one is set, that it belongs to.
        unsigned: Whether an ``int`` is a ``uint64`` and not an ``int64``.
    """
    return _Field(number, choices, oneof, unsigned)


@dataclass_transform(kw_only_default=True)
class Message(Base):
    """The base of declarations. A built class has the methods of protobuf's ``Message``."""


def build(declarations: Iterable[type[Message]]) -> dict[str, type[Any]]:
    """Return protobuf's class for each declaration, by name."""
    file = descriptor_pb2.FileDescriptorProto(name="schema", package=_PACKAGE, syntax="proto3")
    for declaration in declarations:
        message = file.message_type.add(name=declaration.__name__)
        for name, annotation in annotations_of(declaration).items():
            _add_field(message, name, annotation, getattr(declaration, name))
    pool = descriptor_pool.DescriptorPool()
    pool.Add(file)
    descriptors = pool.FindFileByName(file.name).message_types_by_name
    return {
        name: message_factory.GetMessageClass(descriptor)
        for name, descriptor in descriptors.items()
    }


def _add_field(
    message: descriptor_pb2.DescriptorProto, name: str, annotation: Any, declared: _Field
) -> None:
    added = message.field.add(name=name, number=declared.number, label=_Proto.LABEL_OPTIONAL)
    if typing.get_origin(annotation) is list:
        added.label = _Proto.LABEL_REPEATED
        (annotation,) = typing.get_args(annotation)

    if declared.choices is not None:
        choices = message.enum_type.add(name=declared.choices.__name__)
        for choice in declared.choices:
            choices.value.add(name=choice.name, number=choice.value)
        added.type = _Proto.TYPE_ENUM
        added.type_name = f".{_PACKAGE}.{message.name}.{choices.name}"
    elif declared.unsigned:
        added.type = _Proto.TYPE_UINT64
    elif annotation in _SCALARS:
        added.type = _SCALARS[annotation]
    else:
        added.type = _Proto.TYPE_MESSAGE
        added.type_name = f".{_PACKAGE}.{annotation.__name__}"

    if declared.oneof:
        if all(group.name != declared.oneof for group in message.oneof_decl):
            message.oneof_decl.add(name=declared.oneof)
        added.oneof_index = [group.name for group in message.oneof_decl].index(declared.oneof)
