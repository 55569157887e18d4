"""What the commands that serve a page in the browser have in common."""

import sys
from typing import Annotated

from quorate._util import terminal
from quorate._util.parameters import Option

NoBrowser = Annotated[bool, Option("--no-browser", help="Print the URL without opening a browser.")]


def announce(name: str, url: str, *, json: bool) -> None:
    """Print the URL at which a page, such as the "dashboard", is now being served."""
    if json:
        terminal.print_json({"url": url})
    else:
        print(url)
        terminal.warn(f"The {name} is running at this URL. Press Ctrl-C to stop it.")
    sys.stdout.flush()  # the command goes on running, and a program may wait for the URL on a pipe
