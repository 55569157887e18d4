"""Takes the maps out of a protobuf message, whose bytes have them in another order in each process.

protobuf's `deterministic=True` would not do, because its order differs between the implementations
of that library, and may change with any of its versions.
"""

import copy
from typing import Any

lazy from google.protobuf import descriptor_pool, message_factory
lazy from google.protobuf.message import DecodeError

from quorate.recipes.codec.argument_classes import argument_class


def is_message(value: Any) -> bool:
    """Check whether a value is a protobuf message."""
    return "google.Message" in argument_class(value.__class__).bases


def split_maps(message: Any) -> list[object] | None:
    """Return the data of a message with its maps as dicts, or None if its bytes have one order."""
    if message.DESCRIPTOR.full_name == "google.protobuf.Any":
        return _split_packed(message)
    parts = {
        field: items for field, value in message.ListFields() if (items := _items(field, value))
    }
    if not parts:
        return None
    rest = copy.deepcopy(message)  # includes the fields that this process does not know
    for field in parts:
        if field.is_extension:
            rest.ClearExtension(field)
        else:
            rest.ClearField(field.name)
    return [rest.SerializePartialToString(), {field.number: it for field, it in parts.items()}]


def _items(field: Any, value: Any) -> dict[object, object] | None:
    """Return the items of a field by key or index, if the field has a map with several items."""
    if field.message_type is None:
        return None
    is_map = field.message_type.GetOptions().map_entry
    items = dict(value) if is_map else dict(enumerate([value] if is_message(value) else value))
    split = {key: data for key, it in items.items() if is_message(it) and (data := split_maps(it))}
    return items | split if split or (is_map and len(items) > 1) else None


def _split_packed(packed: Any) -> list[object] | None:
    """Do the same for the message in an `Any`."""
    try:
        descriptor = descriptor_pool.Default().FindMessageTypeByName(packed.TypeName())
        content = message_factory.GetMessageClass(descriptor).FromString(packed.value)
    except KeyError, DecodeError:  # this process cannot have packed it, so its bytes count
        return None
    data = split_maps(content)
    return data and [packed.type_url, data]
