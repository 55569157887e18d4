"""The same scoreboard in each system that same_job.py measures, as its users would write it."""

import contextlib
import heapq
import json
import sqlite3
import sys
from collections.abc import Callable, Iterable, Iterator, MutableMapping
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

import psycopg
from psycopg.conninfo import conninfo_to_dict

import quorate
from benchmarks import lock_services
from benchmarks.counters import TIMEOUT_S, Place

ZODB_PATH = Path(__file__).with_name("peers") / "zodb"
sys.path.append(str(ZODB_PATH))

Ranking = list[tuple[str, int]]


class Reads(NamedTuple):
    """The reads of a scoreboard: the points of one player, and the ten best players."""

    points_of: Callable[[int], int]
    best_ten: Callable[[], Ranking]


class Scoreboard(NamedTuple):
    """One process's connection to a scoreboard. Each change is atomic and durable.

    Attributes:
        fill: Creates the given number of players, whose keys count from 0.
        award: Gives a point to a player.
        award_last: Finds the player with the fewest points, and gives a point to that player.
        total: Returns the current sum of all points.
        current: Reads that see every change that has returned.
        local: Reads from this process's copy, if the system has one.
    """

    fill: Callable[[int], object]
    award: Callable[[int], object]
    award_last: Callable[[], object]
    total: Callable[[], int]
    current: Reads
    local: Reads | None = None


def preload() -> None:
    """Import the lazy parts of the systems, so that each forked process need not do so again."""
    import django.db.models
    import django.urls
    import django.utils.log  # noqa: F401

    import quorate.recipes.objects.object_copy
    import quorate.store.transports.native.folder
    import quorate.store.transports.postgres.sharing  # noqa: F401
    from quorate import Client, Replicated  # noqa: F401


def first_players(count: int) -> Iterable[tuple[int, str, int]]:
    """Return the key, the name and the initial points of each player."""
    return ((key, f"Player {key}", key % 97) for key in range(count))


@dataclass
class Player:
    """A record."""

    name: str
    points: int


@dataclass
class Board:
    """The methods that Quorate and ZODB run."""

    players: MutableMapping[int, Player] = field(default_factory=dict)

    @quorate.command
    def fill(self, count: int) -> None:
        """Create the players."""
        for key, name, points in first_players(count):
            self.players[key] = Player(name, points)

    @quorate.command
    def award(self, key: int) -> None:
        """Give a point to a player."""
        self.players[key].points += 1

    @quorate.command
    def award_last(self) -> None:
        """Give a point to the player with the fewest points."""
        min(self.players.values(), key=lambda player: player.points).points += 1

    def total(self) -> int:
        """Return the sum of all points."""
        return sum(player.points for player in self.players.values())

    def points_of(self, key: int) -> int:
        """Return the points of a player."""
        return self.players[key].points

    def best_ten(self) -> Ranking:
        """Return the players with the most points."""
        best = heapq.nlargest(10, self.players.values(), key=lambda player: player.points)
        return [(player.name, player.points) for player in best]


def _with_methods(
    call: Callable[..., Any], read: Callable[..., Any], read_local: Callable[..., Any]
) -> Scoreboard:
    return Scoreboard(
        fill=partial(call, Board.fill),
        award=partial(call, Board.award),
        award_last=partial(call, Board.award_last),
        total=partial(read, Board.total),
        current=Reads(partial(read, Board.points_of), partial(read, Board.best_ten)),
        local=Reads(partial(read_local, Board.points_of), partial(read_local, Board.best_ten)),
    )


@contextlib.contextmanager
def replicated(place: Place) -> Iterator[Scoreboard]:
    """Open a replicated object."""
    with (
        quorate.Client(place.address, timeout=TIMEOUT_S) as client,
        client.replicated("board", Board) as board,
    ):
        yield _with_methods(board.call, board.read, board.read_local)


class BoardMachine:
    """The board as a state machine. A command is the name of a method of Board, and a number."""

    def __init__(self) -> None:
        self.board = Board()

    def apply(self, command: bytes) -> bytes:
        """Run the method. Every process does so, and so the method must be deterministic."""
        name, *numbers = command.decode().split()
        getattr(self.board, name)(*map(int, numbers))
        return b""

    def snapshot(self) -> bytes:
        """Encode all players."""
        players = self.board.players.items()
        return json.dumps([(key, player.name, player.points) for key, player in players]).encode()

    def restore(self, snapshot: bytes) -> None:
        """Replace all players."""
        self.board = Board({key: Player(*fields) for key, *fields in json.loads(snapshot)})


@contextlib.contextmanager
def state_machine(place: Place) -> Iterator[Scoreboard]:
    """Open a replicated state machine, whose commands never conflict."""

    def submit(method: Callable[..., Any], *numbers: int) -> None:
        copy.submit(" ".join([method.__name__, *map(str, numbers)]).encode())

    def read(method: Callable[..., Any], *args: Any) -> Any:
        return copy.read(lambda machine: method(machine.board, *args))

    def read_local(method: Callable[..., Any], *args: Any) -> Any:
        return copy.read_local(lambda machine: method(machine.board, *args))

    with (
        quorate.Client(place.address, timeout=TIMEOUT_S) as client,
        client.state_machine("board", BoardMachine()) as copy,
    ):
        yield _with_methods(submit, read, read_local)


@contextlib.contextmanager
def zeo_server(file: Path) -> Iterator[str]:
    """Run the server of ZODB on a new database, and yield its port."""
    import ZODB

    ZODB.DB(str(file)).close()  # otherwise the first clients would conflict over creating the root
    port = lock_services.free_port()
    command = ["env", f"PYTHONPATH={ZODB_PATH}", sys.executable, "-m", "ZEO.runzeo"]
    with lock_services.server([*command, "-a", f"127.0.0.1:{port}", "-f", file], str(port), port):
        yield str(port)


@contextlib.contextmanager
def zodb(place: Place) -> Iterator[Scoreboard]:
    """Open a BTree of persistent records on a ZEO server, with a cache that holds all of them."""
    import transaction
    import ZEO
    from BTrees.IOBTree import IOBTree
    from ZODB.POSException import ConflictError

    from benchmarks.zodb_player import PersistentPlayer

    def atomically(method: Callable[..., Any], *args: Any) -> Any:
        while True:
            manager.begin()
            try:
                result = method(connection.root, *args)
                manager.commit()
            except ConflictError:
                manager.abort()
            else:
                return result

    def from_cache(method: Callable[..., Any], *args: Any) -> Any:
        return method(connection.root, *args)

    def fill(root: Any, count: int) -> None:
        root.players = IOBTree()
        for key, name, points in first_players(count):
            root.players[key] = PersistentPlayer(name, points)

    def total(root: Any) -> int:
        connection.prefetch(root.players.values())
        return Board.total(root)

    # Without `server_sync`, a transaction that only reads may miss a commit that has returned.
    address = "127.0.0.1", int(place.address)
    with contextlib.closing(ZEO.DB(address, server_sync=True)) as database:
        database.setCacheSize(100_000)
        manager = transaction.TransactionManager(explicit=True)
        with manager:
            connection = database.open(manager)
        board = _with_methods(atomically, atomically, from_cache)
        yield board._replace(fill=partial(atomically, fill), total=partial(atomically, total))
        connection.close()


def _fill_table(address: str, count: int) -> None:
    with psycopg.connect(address) as database:
        database.execute("DROP TABLE IF EXISTS players")
        database.execute("CREATE TABLE players (id integer PRIMARY KEY, name text, points integer)")
        with database.cursor().copy("COPY players FROM STDIN") as copy:
            for row in first_players(count):
                copy.write_row(row)
        database.execute("ANALYZE players")


@contextlib.contextmanager
def sql(place: Place, *, in_one_statement: bool) -> Iterator[Scoreboard]:
    """Open a table through psycopg. A change is one UPDATE, or a transaction that reads first."""

    def update(which: str, *args: int) -> None:
        database.execute(f"UPDATE players SET points = points + 1 WHERE id = {which}", args)

    def select_and_update(which: str, *args: int) -> None:
        with database.transaction():
            query = f"SELECT id, points FROM players WHERE id = {which} FOR UPDATE"
            key, points = database.execute(query, args).fetchone()
            database.execute("UPDATE players SET points = %s WHERE id = %s", [points + 1, key])

    def number(query: str, *args: int) -> int:
        return database.execute(query, args).fetchone()[0]

    def best_ten() -> Ranking:
        query = "SELECT name, points FROM players ORDER BY points DESC LIMIT 10"
        return database.execute(query).fetchall()

    award = update if in_one_statement else select_and_update
    with psycopg.connect(place.address, autocommit=True) as database:
        yield Scoreboard(
            fill=partial(_fill_table, place.address),
            award=partial(award, "%s"),
            award_last=partial(award, "(SELECT id FROM players ORDER BY points LIMIT 1)"),
            total=partial(number, "SELECT sum(points) FROM players"),
            current=Reads(partial(number, "SELECT points FROM players WHERE id = %s"), best_ten),
        )


@contextlib.contextmanager
def sqlite(place: Place) -> Iterator[Scoreboard]:
    """Open a file of SQLite. A change reads and writes in one transaction, which is flushed."""

    def fill(count: int) -> None:
        database.execute("PRAGMA journal_mode = WAL")
        with database:
            database.execute("BEGIN")
            database.execute("DROP TABLE IF EXISTS players")
            database.execute("CREATE TABLE players (id integer PRIMARY KEY, name, points)")
            database.executemany("INSERT INTO players VALUES (?, ?, ?)", first_players(count))

    def award(which: str, *args: int) -> None:
        with database:
            database.execute("BEGIN IMMEDIATE")
            query = f"SELECT id, points FROM players WHERE id = {which}"
            key, points = database.execute(query, args).fetchone()
            database.execute("UPDATE players SET points = ? WHERE id = ?", [points + 1, key])

    def number(query: str, *args: int) -> int:
        return database.execute(query, args).fetchone()[0]

    def best_ten() -> Ranking:
        query = "SELECT name, points FROM players ORDER BY points DESC LIMIT 10"
        return database.execute(query).fetchall()

    database = sqlite3.connect(place.address, timeout=TIMEOUT_S, isolation_level=None)
    with contextlib.closing(database):
        database.execute("PRAGMA synchronous = FULL")
        yield Scoreboard(
            fill=fill,
            award=partial(award, "?"),
            award_last=partial(award, "(SELECT id FROM players ORDER BY points LIMIT 1)"),
            total=partial(number, "SELECT sum(points) FROM players"),
            current=Reads(partial(number, "SELECT points FROM players WHERE id = ?"), best_ten),
        )


@contextlib.contextmanager
def django_model(place: Place) -> Iterator[Scoreboard]:
    """Open a table through Django's ORM. A process can do this only once."""
    import django
    from django.conf import settings
    from django.db import connection, models, transaction

    options = conninfo_to_dict(place.address)
    database = {"ENGINE": "django.db.backends.postgresql", "NAME": options.pop("dbname")}
    settings.configure(DATABASES={"default": database | {"OPTIONS": options}})
    django.setup()

    class PlayerRow(models.Model):
        name = models.TextField()
        points = models.IntegerField()

        class Meta:
            app_label = "board"
            db_table = "players"

    @transaction.atomic
    def award(key: int) -> None:
        player = players.select_for_update().get(pk=key)
        player.points += 1
        player.save()

    @transaction.atomic
    def award_last() -> None:
        player = players.select_for_update().earliest("points")
        player.points += 1
        player.save()

    def best_ten() -> Ranking:
        return list(players.order_by("-points").values_list("name", "points")[:10])

    players = PlayerRow.objects
    with contextlib.closing(connection):
        yield Scoreboard(
            fill=partial(_fill_table, place.address),
            award=award,
            award_last=award_last,
            total=lambda: players.aggregate(total=models.Sum("points"))["total"],
            current=Reads(lambda key: players.get(pk=key).points, best_ten),
        )
