"""Tracks which versions of a program have live workers.

During a deployment, old and new workers may define the same job differently, and only the
definitions of live versions count. So each worker registers under a key with a lease. One key
serves all jobs of the worker, and lies below one of them, the *home* job, where the worker's user
has permission to write. With the home job `billing`, the key is:

    quorate/jobs/billing/workers/PROGRAM/WORKER/…
"""

from collections.abc import Collection, Iterable

import msgspec

from quorate.errors import UsageError
from quorate.recipes.jobs.storage.state import Definition
from quorate.recipes.keys.names import key_prefix
from quorate.store.api.key_layout import JOBS_PREFIX
from quorate.store.api.values import qualified_name


class Version(msgspec.Struct, frozen=True):
    """How one version of a program defines one job. All of its workers share this record.

    Attributes:
        program: Identifies the version of the program, with all of its jobs.
        home: Tells readers where to find the workers of this version: the name of the home job,
            with its namespace, such as `billing`.
        definition: The arguments of the decorator.
        generation: The rank among the job's definitions; see `JobVersions`.
        module: The module of the function; see `name_clash`.
        source_checksum: The checksum of that module's source.
        is_waiting: Whether the workers wait until another program has left the job's name to them.
        former_generation: The rank that a failing version has given up; see `fallback`.
        fallbacks: How often it has done so.
    """

    program: str
    home: str
    definition: Definition
    generation: int = 0
    module: str = ""
    source_checksum: int = 0
    is_waiting: bool = False
    former_generation: int = 0
    fallbacks: int = 0


class Roster:
    """An index of the registrations: the keys `quorate/jobs/HOME/workers/PROGRAM/WORKER/…`.

    Args:
        namespace: The namespace of the client that reads the keys.

    Attributes:
        visible: The prefixes of the keys that the client's user may read.
    """

    def __init__(self, namespace: str) -> None:
        self.visible: tuple[bytes, ...] = (JOBS_PREFIX,)
        self._namespace = qualified_name(namespace, "")
        self._workers: dict[bytes, dict[bytes, str]] = {}  # by `prefix_of`, and then by key

    @property
    def programs(self) -> frozenset[bytes]:
        """Identifies the versions that have a live worker."""
        return frozenset(self._workers)

    def prefix_of(self, version: Version) -> bytes | None:
        """Return the prefix of a version's registrations, or None if the user may not read it."""
        # A registration says only that a version is alive. What that version defines is below the
        # name of each job, so a user who may not write there cannot disturb the job from outside.
        try:
            home = key_prefix(JOBS_PREFIX, version.home.removeprefix(self._namespace))
        except UsageError:
            return None
        if not (version.home.startswith(self._namespace) and home.startswith(self.visible)):
            return None
        return b"%sworkers/%s/" % (home, version.program.encode())

    def workers_of(self, version: Version) -> Collection[str] | None:
        """Return the ids of the live workers of a version; None if the user may not see them."""
        prefix = self.prefix_of(version)
        return None if prefix is None else self._workers.get(prefix, {}).values()

    def all_workers_of(self, versions: Iterable[Version]) -> set[str]:
        """Return the ids of the live workers of several versions that the user may see."""
        return {worker for version in versions for worker in self.workers_of(version) or ()}

    def known_workers_of(self, versions: Iterable[Version]) -> set[str] | None:
        """Return the ids of a job's workers; None if the user sees none, but may not see all."""
        versions = [version for version in versions if not version.is_waiting]
        is_complete = all(self.workers_of(version) is not None for version in versions)
        return self.all_workers_of(versions) or (set() if is_complete else None)

    def apply(self, key: bytes, exists: bool) -> str | None:
        """Note that a key was written or deleted. For a registration, returns the worker's id."""
        parts = key.split(b"/")
        if len(parts) != 7 or parts[3] != b"workers":
            return None
        prefix = b"/".join(parts[:5]) + b"/"
        workers = self._workers.setdefault(prefix, {})
        worker = parts[5].decode(errors="replace")
        if exists:
            workers[key] = worker
        else:
            workers.pop(key, None)
        if not workers:
            del self._workers[prefix]
        return worker

    def clear(self, prefix: bytes) -> None:
        """Forget the registrations with a prefix."""
        self._workers = {
            key: workers for key, workers in self._workers.items() if not key.startswith(prefix)
        }
