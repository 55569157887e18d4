"""The stream that the watches of a client share."""

from unittest import mock

from quorate.store.etcd import schema
from quorate.store.transports.etcd.watch_stream import SharedStream


def test_no_request_has_the_id_of_another_watch() -> None:
    channel = mock.Mock(has_grpc_proxy=False)
    request = schema.WatchCreateRequest(key=b"a")
    stream = SharedStream(channel, mock.Mock(), request)
    stream.subscribe(request)
    stream.subscribe(request)
    sent = channel.begin_watches.return_value.send.call_args_list
    assert [call.args[0].create_request.watch_id for call in sent] == [1, 2]
