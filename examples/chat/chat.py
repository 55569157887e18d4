"""A chat in which everybody sees the same lines in the same order: python chat.py NAME."""

import sys
import threading

import quorate


def show(group: quorate.Group[str]) -> None:
    """Print the group's events until this process leaves."""
    for event in group:
        match event:
            case quorate.GroupMessage(sender, text):
                print(f"{sender.info}: {text}")
            case quorate.GroupView(members, joined, left):
                changes = [f"{member.info} joined" for member in joined]
                changes += [f"{member.info} left" for member in left]
                names = ", ".join(member.info for member in members)
                print(f"* {', '.join(changes)}; here: {names}")
            case quorate.Excluded():
                print("* you were disconnected, and may have missed lines")


def main(name: str, ttl: float = 5) -> None:
    """Send each line of the standard input."""
    with (
        quorate.Client() as client,
        client.join_group("chat", name, messages=str, ttl=ttl) as group,
    ):
        threading.Thread(target=show, args=[group]).start()
        for line in sys.stdin:
            try:
                group.send(line.rstrip())
            except quorate.RequestFailed as error:
                print(f"* not sent: {error}")
            except quorate.OutcomeUnknown:
                print("* that line may not have been sent")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit("usage: python chat.py NAME")
    main(sys.argv[1])
