"""A process group, with both clients."""

from typing import assert_type

import quorate

Message = str | int  # mypy infers only the first member from a union in the call itself


def blocking(client: quorate.Client) -> None:
    with client.join_group("chat", "ada", messages=str) as group:
        assert_type(group, quorate.Group[str])
        group.send("hello", "all")
        group.send(1)  # rejected
        for event in group:
            if isinstance(event, quorate.GroupMessage):
                assert_type(event.body, str)
                assert_type(event.sender, quorate.GroupMember)


async def asynchronous(client: quorate.AsyncClient) -> None:
    group: quorate.AsyncGroup[str | int]
    async with client.join_group("chat", "ada", messages=Message) as group:
        await group.send("hello", 1)
        await group.send(b"hello")  # rejected
        assert_type(group.view, quorate.GroupView)
        if isinstance(event := await group.receive(wait=1), quorate.Excluded):
            assert_type(event.cause, quorate.ServiceError)
