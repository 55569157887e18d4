"""Classes that the compiler could mistake for others."""

from dataclasses import dataclass

import pydantic
import pytest

from quorate.errors import BadMessage
from quorate.recipes.codec import Codec, Compiler, field_annotations


@dataclass
class ShortUrl:
    clicks: int


def test_a_record_may_be_named_like_a_type_of_pydantic() -> None:
    assert Codec(ShortUrl, "link").encode(ShortUrl(1)) == b'{"clicks":1}'


def test_fields_are_inherited_through_a_proxy_of_the_base() -> None:
    class Proxy:
        def __mro_entries__(self, _bases: object) -> tuple[type]:
            return (ShortUrl,)

    class Link(Proxy()):
        pass

    assert field_annotations(Link) == {"clicks": int}


def test_a_model_that_keeps_its_set_fields_is_not_decoded_from_an_array() -> None:
    converter = Compiler(keeps_fields_set=True).converter(pydantic.create_model("Patch"), "patch")
    with pytest.raises(BadMessage, match="Patch"):
        Codec(converter, "patch").decode(b"[]")
