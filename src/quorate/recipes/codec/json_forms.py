"""Derives from a schema alone which JSON the members of a type have, as `unions` decides it."""

from quorate.recipes.codec.schema import (
    ANY,
    NONE,
    ChoiceKind,
    Choices,
    ClassRef,
    Elements,
    Member,
    Pairs,
    Recursion,
    Tuple,
    Type,
)

_NUMBERS = "bool", "int", "float"
"""Each of these types admits the values of those before it."""


def name_of(member: Member) -> str:
    """Return the name in a member's tag. A `Literal` has the name of its values' class."""
    match member:
        case str():
            return member
        case Elements() | Pairs() | Choices():
            return member.name
        case Tuple():
            return "tuple"
    return ""


def family_of(member: Member) -> str:
    """Return a name that is shared by the types whose values are equal if their JSON is."""
    match member:
        case Pairs():
            return "dict"
        case Elements(name="frozenset"):
            return "set"
        case Choices(kind=ChoiceKind.ENUM | ChoiceKind.FLAG):
            return member.kind
    return name_of(member)


def shapes_of(member: Member) -> set[type]:
    """Return which of `str`, `list` and `dict` the plain data of a member can be."""
    match member:
        case Elements(name="deque"):
            return {list, dict}
        case Elements() | Tuple():
            return {list}
        case Pairs() | ClassRef():
            return {dict}
        case Recursion():
            return set()
    if member == ANY:
        return {str, list, dict}
    return set() if name_of(member) in (NONE, "bool", "int") else {str}


def untagged_members(members: Type) -> dict[type, Member]:
    """Return the member that a string, an array or an object without a tag belongs to."""
    untagged: dict[type, Member] = {}
    has_tags = False
    for shape in (str, list, dict):
        rivals = [member for member in members if shape in shapes_of(member)]
        has_tags |= len(rivals) > 1
        for member in rivals:
            if len(rivals) == 1 or name_of(member) in (shape.__name__, ANY):
                untagged[shape] = member
    if has_tags and isinstance(untagged.get(dict), ClassRef | Elements):
        del untagged[dict]
    return untagged


def tags_of(member: Member, members: Type) -> dict[type, str]:
    """Return the tag that a member of a union has, for each shape that needs one."""
    untagged = untagged_members(members)
    return {shape: name_of(member) for shape in shapes_of(member) if untagged.get(shape) != member}


def is_covered(member: Member, members: Type) -> bool:
    """Check whether a wider member of a union admits all values of `member`, as the same JSON."""
    if ANY in members:
        return member != ANY and _is_plain_json(member)
    name = name_of(member)
    if isinstance(member, Choices) and member.kind is ChoiceKind.LITERAL and name in members:
        return name in ("str", *_NUMBERS)
    wider_numbers = _NUMBERS[_NUMBERS.index(name) + 1 :] if name in _NUMBERS else ()
    return any(wider in members for wider in wider_numbers)


def _is_plain_json(member: Member) -> bool:
    match member:
        case Elements(name="list"):
            return all(map(_is_plain_json, member.items))
        case Pairs(name="dict"):
            has_text_keys = {name_of(key) for key in member.keys} <= {"str", ANY}
            return has_text_keys and all(map(_is_plain_json, member.values))
    # A float is not plain JSON, because infinity is stored as the string "inf".
    return name_of(member) in (ANY, NONE, "bool", "int", "str")
