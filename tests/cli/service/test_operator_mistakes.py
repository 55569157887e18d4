"""Plain mistakes with users, certificates and members: each one works, or is rejected."""

import json
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from quorate import Client, InvalidValue, LocalCluster
from quorate.admin.setup.cluster_init import init_cluster
from quorate.cli import BAD_ARGUMENTS, run
from quorate.store.config.files import read_config
from support.waiting import HANG_S

Command = Callable[..., str]


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LocalCluster]:
    with LocalCluster(tmp_path_factory.mktemp("cluster"), 1, port=0, secure=True) as cluster:
        yield cluster


@pytest.fixture
def root(cluster: LocalCluster) -> Iterator[Client]:
    with cluster.client(timeout=HANG_S) as client:
        yield client


@pytest.fixture
def quorate(
    cluster: LocalCluster, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> Command:
    """Runs a command in the cluster's directory, checks its exit code, and returns its output."""
    monkeypatch.setenv("QUORATE", cluster.connection_string)
    monkeypatch.chdir(cluster.directory)

    def quorate(line: str, *more: Path, code: int = 0) -> str:
        assert run([*line.split(), *map(str, more)]) == code
        return " ".join("".join(capsys.readouterr()).split())

    return quorate


def test_set_drops_a_whole_definition_only_on_request(quorate: Command, root: Client) -> None:
    """An operator who wants to add a permission or a role would cut off a running program."""
    quorate("role set shop --read shop/* --write shop/*")
    error = quorate("role set shop --lock shop/*", code=BAD_ARGUMENTS)
    assert "--read 'shop/*' --write 'shop/*'" in error
    quorate("role set shop --namespace shop")  # this includes the present permissions
    quorate("role set shop --read shop/*")  # and this evidently revokes some
    quorate("role set shop --read shops/* --read shop/ --write *", code=BAD_ARGUMENTS)
    quorate("role set shop --read *")  # a wider pattern loses nothing
    quorate("role set shop --lock deploy --replace")
    quorate("role set shop --lock deploy")
    assert [(it.read, it.lock) for it in root.users.roles() if it.name == "shop"] == [
        ((), ("deploy",))
    ]

    quorate("user set web")
    quorate("user set web --role shop")
    assert "--role shop" in quorate("user set web --role admin", code=BAD_ARGUMENTS)
    quorate("user set web", code=BAD_ARGUMENTS)
    quorate("user set web --role shop --role admin")
    quorate("user set web --replace")
    assert [it.roles for it in root.users.list() if it.name == "web"] == [()]


def test_a_namespace_is_not_taken_to_limit_a_permission(
    quorate: Command, cluster: LocalCluster, root: Client
) -> None:
    """Each rejected call is meant to create a viewer of billing, and would grant much more."""
    for pattern in "*", "billing/*":
        error = quorate(f"role set viewer --namespace billing --read {pattern}", code=BAD_ARGUMENTS)
        assert "write 'billing/*'" in error
    error = quorate("role set viewer --namespace billing --read invoices/*", code=BAD_ARGUMENTS)
    assert "'billing/invoices/*'" in error
    with Client(cluster.connection_string, namespace="billing", timeout=HANG_S) as billing:
        with pytest.raises(InvalidValue, match="whole store"):
            billing.users.set_role("viewer", read=["*"])
        assert "viewer" not in [role.name for role in root.users.roles()]
        billing.users.set_role("viewer", read=["billing/*"])
    quorate("role set billing --namespace billing")
    quorate("role set dashboard --read *")


def test_only_an_id_revokes_a_token(root: Client) -> None:
    """With the token itself or its user, the result False would hide that it is still valid."""
    token = root.users.create_token("root")
    for mistake in token.secret, "root", "":
        with pytest.raises(InvalidValue, match="token list") as raised:
            root.users.revoke_token(mistake)
        assert token.secret not in str(raised.value)
    assert [root.users.revoke_token(token.id) for _ in range(2)] == [True, False]


def test_revoke_covers_each_user_and_rejects_an_unknown_id(quorate: Command) -> None:
    """Both mistakes would report success, while a stolen certificate stays valid."""

    def listed() -> dict[str, dict[str, str]]:
        return {row["name"]: row for row in json.loads(quorate("cert list --dir . --json"))}

    users = "ada", "bob", "eve"
    for user in users:
        quorate(f"cert issue {user} {user}.pem --dir .")
    revoke, id = "cert revoke --dir . --deploy true", listed()["eve"]["id"]
    assert "cert list" in quorate(f"{revoke} {id[::-1]}", code=BAD_ARGUMENTS)
    quorate(f"{revoke} --user ada --user bob")
    assert [listed()[user]["status"] for user in users] == ["revoked", "revoked", "valid"]
    quorate(f"{revoke} {id}")
    assert listed()["eve"]["status"] == "revoked"


def test_issue_replaces_only_a_certificate_of_the_same_user(quorate: Command) -> None:
    """FILE is the output. An operator may take it for the CA, or for a replica's file to renew."""
    Path("mine.pem").touch()  # as mktemp leaves it
    for _ in range(2):
        quorate("cert issue n1 mine.pem --dir .")
    for user, name in (
        ("n1", "ca.key"),
        ("n1", "ca.pem"),
        ("n1", "n1.pem"),
        ("n1", "connection"),
        ("other", "mine.pem"),
    ):
        before = Path(name).read_bytes()
        assert "new file" in quorate(f"cert issue {user} {name} --dir .", code=BAD_ARGUMENTS)
        assert Path(name).read_bytes() == before


def test_a_member_is_not_added_like_one_of_another_cluster(
    quorate: Command, tmp_path: Path
) -> None:
    """QUORATE names one cluster, and --like another, which may even have the same name."""
    add = "member add n9 --peer 127.0.0.1:2 --client 127.0.0.1:1 --like"
    for name in "staging", read_config(Path("n1.toml")).cluster:
        init_cluster(tmp_path / name, ["127.0.0.1"], name=name)
        assert "--like" in quorate(add, tmp_path / name / "n1.toml", code=BAD_ARGUMENTS)
        assert not (tmp_path / name / "n9.toml").exists()
    assert "no member named" in quorate("member remove n9", code=BAD_ARGUMENTS)
    quorate(add, Path("n1.toml"))
    quorate("member remove n9")
