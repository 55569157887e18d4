"""The limits for values and transactions in a Byzantine cluster, which are lower than elsewhere.

A Paxos leader validates a write before it enters the log, so its limits can be raised. A PBFT
replica validates a write when it executes it. If a later version accepted a value of 600 KiB that
an earlier one rejects, their states would diverge, and so would a replica that replays its log
after an upgrade. A value must also fit into one response, whose size is fixed for the same reason.
"""

from quorate.store.api import messages
from quorate.store.api.errors import InvalidArgument

VALUE_BYTES_MAX = 512 << 10
TRANSACTION_BYTES_MAX = (1 << 20) + (16 << 10)


def check_sizes(write: messages.Write) -> None:
    """Raise InvalidArgument if a valid write exceeds these limits."""
    # The texts are part of the responses on which replicas of different versions must agree.
    for command in write.commands:
        if type(command) is messages.Put:
            _check_value(command.value)
        elif isinstance(command, messages.Txn):
            for part in messages.parts_of(command):
                if type(part) is messages.Put:
                    _check_value(part.value)
                elif type(part) is messages.Comparison and isinstance(part.operand, bytes):
                    _check_value(part.operand)
            if (size := messages.encoded_size(command)) > TRANSACTION_BYTES_MAX:
                raise InvalidArgument(
                    f"transaction must be at most {TRANSACTION_BYTES_MAX} bytes when encoded, "
                    f"got {size}"
                )


def _check_value(value: bytes) -> None:
    if len(value) > VALUE_BYTES_MAX:
        raise InvalidArgument(
            f"value must be at most {VALUE_BYTES_MAX} bytes long, got {len(value)}"
        )
