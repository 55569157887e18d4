"""The functions that the blocking client runs for a caller see its time zone and language."""

from pathlib import Path

from support.contrib.django_project import manage, write_project

MODELS = """
import quorate

# The apps are not ready yet, so no language can be activated.
quorate.Client("./store", timeout=60).get("at import")
"""
SCRIPT = """
import dataclasses, datetime
import quorate
from django.test import override_settings
from django.utils import timezone, translation

def stamp(*_):
    now = datetime.datetime(2027, 1, 31, 20, tzinfo=datetime.UTC)
    word = translation.gettext("Yes")
    return f"{timezone.localtime(now):%d %H} {translation.get_language()} {word}"

@dataclasses.dataclass
class Journal:
    latest: str = ""

    @quorate.command
    def add(self) -> str:
        self.latest = stamp()
        return self.latest

with quorate.Client("./store", timeout=60) as client, client.replicated("j", Journal) as journal:
    seen = set()
    for zone, language in ("Pacific/Auckland", "de"), ("America/Lima", None), (None, "en-us"):
        with timezone.override(zone), translation.override(language):
            seen.add(expected := stamp())
            assert journal.call(Journal.add) == expected
            assert journal.read(stamp) == expected
            assert client.update("key", stamp, default="") == expected
            journal.wait_until(lambda state: state.latest == stamp(), wait=60)
    with override_settings(TIME_ZONE=None):  # Django then has no current time zone
        client.get("key")
print(len(seen), "locales")
"""


def test_a_command_computes_what_its_view_would(tmp_path: Path) -> None:
    """It is February 1 in Auckland. The last caller has the defaults, and must not get the locale
    of an earlier one."""
    write_project(tmp_path, "INSTALLED_APPS = ['shop']", script=SCRIPT, models=MODELS)
    assert "3 locales" in manage(tmp_path, "shell", "-c", "import shop.script")
