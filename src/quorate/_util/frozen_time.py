"""Handles the classes with which freezegun replaces `date` and `datetime` during a test."""

from typing import Any


def real_class(cls: Any) -> Any:
    """Return the class that a class of freezegun stands for, and any other class unchanged.

    Under freezegun, `datetime.now()` returns an instance of a subclass, which Quorate would reject
    like any other subclass. The names `date` and `datetime` also refer to those subclasses then. A
    module that is first imported in such a test must not keep them in a table, because freezegun
    restores only the module's variables, and all later tests would fail.
    """
    return cls.__bases__[0] if cls.__module__ == "freezegun.api" else cls


def encode_frozen(value: Any) -> str:
    """Serve as msgspec's `enc_hook`: return the JSON string for a date or datetime of freezegun.

    Raises TypeError for any other value, as msgspec does without a hook.
    """
    cls = real_class(type(value))
    if cls is type(value):
        raise TypeError(f"Encoding objects of type {cls.__name__} is unsupported")
    text: str = value.isoformat()
    return text.replace("+00:00", "Z")


def decode_frozen(cls: Any, plain: Any) -> Any:
    """Serve as msgspec's `dec_hook`: build a date or datetime for a class of freezegun.

    msgspec resolves the annotations of a class once. If that happens under freezegun, it asks for
    freezegun's classes in all later tests, too. Any other data is returned for msgspec to reject.
    """
    return plain if real_class(cls) is cls else real_class(cls).fromisoformat(plain)
