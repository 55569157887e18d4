"""A protobuf message is the same request in each process, whatever the order of its maps is."""

import json
import os
import subprocess
import sys
from types import SimpleNamespace

import pytest
from google.protobuf import any_pb2, descriptor_pool, message_factory, text_format
from google.protobuf.descriptor_pb2 import DescriptorProto, FileDescriptorProto
from google.protobuf.struct_pb2 import Struct
from google.protobuf.timestamp_pb2 import Timestamp

from support.paths import TESTS
from support.recipes.retries import digest, is_retry
from support.waiting import HANG_S

SCHEMA = """
name: "shop.proto"
message_type {
    name: "Order"
    field {name: "guest" number: 1 type: TYPE_STRING}
    field {name: "counts" number: 2 label: LABEL_REPEATED type_name: "CountsEntry"}
    field {name: "parts" number: 3 label: LABEL_REPEATED type_name: "Order"}
    nested_type {
        name: "CountsEntry"
        field {name: "key" number: 1 type: TYPE_STRING}
        field {name: "value" number: 2 type: TYPE_INT32}
        options {map_entry: true}
    }
    extension_range {start: 10 end: 11}
}
extension {name: "gift" number: 10 type_name: "Order" extendee: "Order"}
"""
POOL = descriptor_pool.DescriptorPool()
POOL.Add(text_format.Parse(SCHEMA, FileDescriptorProto()))
Order = message_factory.GetMessageClass(POOL.FindMessageTypeByName("Order"))
UNKNOWN_FIELD = b"\x20\x01"  # the number 1 in field 4


def struct(**items):
    (message := Struct()).update(items)
    return message


def packed(message):
    (outer := any_pb2.Any()).Pack(message)
    return outer


def requests(amount):
    """Return arguments that all differ, and have a map of eight items in various places."""
    counts = dict.fromkeys("abcdefg", 1) | {"h": amount}
    order, with_gift = Order(counts=counts), Order()
    with_gift.Extensions[POOL.FindExtensionByName("gift")].CopyFrom(order)
    return [
        order,
        Order(guest="ada", counts=counts),
        Order.FromString(order.SerializeToString() + UNKNOWN_FIELD),
        Order(parts=[order, Order()]),
        Order(parts=[Order(), order]),
        with_gift,
        struct(**counts),
        struct(only=[counts]),
        packed(struct(**counts)),
        SimpleNamespace(orders={"first": [order]}),
    ]


def digests():
    return [[*digest(request).values] for amount in (5, 500) for request in requests(amount)]


@pytest.mark.parametrize("implementation", ["upb", "python"])
def test_a_message_with_a_map_is_the_same_request_in_another_process(implementation):
    """Each process of upb has its own order. The implementation in Python has yet another."""
    program = f"import runpy; print(runpy.run_path({__file__!r})['digests']())"
    settings = {"PYTHONPATH": str(TESTS), "PROTOCOL_BUFFERS_PYTHON_IMPLEMENTATION": implementation}
    output = subprocess.check_output(
        [sys.executable, "-c", program], env=os.environ | settings, timeout=HANG_S
    )
    assert json.loads(output) == digests()


def test_all_data_in_a_message_with_a_map_counts():
    assert len({value for (value,) in digests()}) == 2 * len(requests(5))


def test_packed_bytes_that_cannot_be_decoded_count_as_they_are():
    for url in "example.com/Unknown", packed(Struct()).type_url:
        first, retry, other = (any_pb2.Any(type_url=url, value=it) for it in (b"!", b"!", b"?"))
        assert (is_retry(first, retry), is_retry(first, other)) == (True, False)


def test_a_message_whose_bytes_have_one_order_keeps_the_digest_of_0_4_0():
    """That release has computed these digests, and its keys must still match a retry."""
    messages = [
        Timestamp(seconds=5),
        DescriptorProto.ExtensionRange(start=1),  # pickle saves a nested class in another way
        Order(guest="ada", parts=[Order(guest="grace")]),
        Order(counts={"tea": 2}),
        packed(Timestamp(seconds=5)),
    ]
    pinned = [304938543320, 52262636396, 246800431487, 74510340567, 503823304342]
    assert [digest(it).values[0] for it in messages] == pinned


def test_the_digest_of_a_message_with_a_map_never_changes():
    assert digest(requests(5)).values == (463830644514,)
