"""Captures the log messages of simulated programs, and restores logger settings after a run."""

import contextlib
import logging
from collections.abc import Iterator
from typing import Any

from support.simulator.run_state import Simulation


class LogCapture:
    """Sends what programs log to the events of the world, and restores the loggers afterwards."""

    def __init__(self, simulation: Simulation) -> None:
        self._handler = _EventHandler(simulation)
        self._settings = _logger_settings()

    def start(self) -> None:
        """Replace the handlers of the root logger."""
        logging.root.handlers = [self._handler]

    @contextlib.contextmanager
    def importing(self) -> Iterator[None]:
        """Wrap the import of a module, so that `restore` keeps the module's changes to loggers.

        Messages that are logged during the import do not become events of the simulation.
        """
        before = _logger_settings()
        handlers = logging.root.handlers
        logging.root.handlers = [logging.NullHandler()]
        try:
            yield
        finally:
            logging.root.handlers = handlers
        for logger, now in _logger_settings().items():
            changed = {k: v for k, v in now.items() if v != before.get(logger, {}).get(k)}
            self._settings[logger] = self._settings.get(logger, _defaults()) | changed

    def restore(self) -> None:
        """Undo the changes that programs have made to the loggers."""
        for logger in _loggers():
            vars(logger).update(self._settings.get(logger) or _defaults())
        logging.root.manager._clear_cache()  # type: ignore[attr-defined]


def _defaults() -> dict[str, Any]:
    return {"level": logging.NOTSET, "disabled": False, "propagate": True, "handlers": []}


def _loggers() -> list[logging.Logger]:
    named = logging.root.manager.loggerDict.values()
    return [logging.root, *(logger for logger in named if isinstance(logger, logging.Logger))]


def _logger_settings() -> dict[logging.Logger, dict[str, Any]]:
    """Return the settings of every logger, which programs may change."""
    return {
        logger: {"level": logger.level, "disabled": logger.disabled, "propagate": logger.propagate}
        | {"handlers": list(logger.handlers)}
        for logger in _loggers()
    }


class _EventHandler(logging.Handler):
    """Adds what programs log to the events of the world."""

    def __init__(self, simulation: Simulation) -> None:
        super().__init__()
        self._simulation = simulation

    def emit(self, record: logging.LogRecord) -> None:
        process = self._simulation.queue.current
        where = "" if process is None else process.name
        try:
            text = record.getMessage()
        except Exception as error:  # logging hides such errors from programs, too
            text = f"{record.msg} ({error})"
        self._simulation.queue.note(where, f"{record.levelname.lower()}: {text}")
