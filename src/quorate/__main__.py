"""The entry point of `quorate` and `python -m quorate`."""

import os
import sys

REPRODUCIBLE_COMMANDS = {"grade", "check", "simulate", "replay"}
SERVER_COMMANDS = {"serve", "up"}


def main() -> None:
    """Run the command line."""
    if REPRODUCIBLE_COMMANDS.intersection(sys.argv[1:3]):
        _restart_with_fixed_hashes()
    import signal

    if os.getpid() == 1 and SERVER_COMMANDS.intersection(sys.argv[1:3]):
        # Linux discards a signal for which PID 1 of a container has no handler. A SIGTERM during
        # the imports or the recovery would be lost, and the server would run on until it is killed.
        # Exiting at once is as safe as a crash. A server that has started sets its own handler.
        signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
    # Ctrl-C during the imports ends the process quietly, without a traceback through them.
    handler = signal.getsignal(signal.SIGINT)
    if handler is signal.default_int_handler:
        signal.signal(signal.SIGINT, signal.SIG_DFL)
    from quorate import cli

    signal.signal(signal.SIGINT, handler)
    cli.main()


def _restart_with_fixed_hashes() -> None:
    """Run this command again with PYTHONHASHSEED=0, unless it has that already.

    Otherwise the order of a set of strings, and so the result, would differ between processes.
    """
    is_random = sys.flags.hash_randomization and os.environ.get("PYTHONHASHSEED") != "0"
    if not is_random or not sys.executable:
        return
    command = [sys.executable, *sys.orig_argv[1:]]
    # numpy would start threads for linear algebra, which none of these commands does.
    environment = {"OPENBLAS_NUM_THREADS": "1"} | os.environ | {"PYTHONHASHSEED": "0"}
    from quorate._platform.processes import replace_program

    replace_program(command, environment)


if __name__ == "__main__":
    if not sys.flags.safe_path:  # a random.py in the working directory would hide Python's own
        sys.path.append(sys.path.pop(0))
    main()
