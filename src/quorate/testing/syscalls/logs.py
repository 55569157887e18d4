"""Capture of what programs log, and of the settings of loggers that they may change."""

from __future__ import annotations

import logging
from typing import Any

from quorate.testing.simulation import Simulation


def logger_settings() -> dict[logging.Logger, dict[str, Any]]:
    """The settings of every logger, which programs may change."""
    named = logging.root.manager.loggerDict.values()
    loggers = [logging.root, *(each for each in named if isinstance(each, logging.Logger))]
    return {
        logger: {"level": logger.level, "disabled": logger.disabled, "propagate": logger.propagate}
        | {"handlers": list(logger.handlers)}
        for logger in loggers
    }


class EventHandler(logging.Handler):
    """Adds what programs log to the events of the world."""

    def __init__(self, simulation: Simulation) -> None:
        super().__init__()
        self._world = simulation

    def emit(self, record: logging.LogRecord) -> None:
        process = self._world.queue.current
        where = "" if process is None else process.name
        try:
            text = record.getMessage()
        except Exception as error:  # logging hides such errors from programs, too
            text = f"{record.msg} ({error})"
        self._world.queue.note(where, f"{record.levelname.lower()}: {text}")
