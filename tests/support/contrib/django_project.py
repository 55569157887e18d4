"""Writes and runs a small Django project. A process can set up Django only once."""

import subprocess
import sys
from pathlib import Path
from typing import Any

from support.waiting import HANG_S

MANAGE = """
import os, sys
from django.core.management import execute_from_command_line

if __name__ == "__main__":
    if method := os.environ.get("START_METHOD"):
        import multiprocessing
        multiprocessing.set_start_method(method)
    os.environ["DJANGO_SETTINGS_MODULE"] = "settings"
    execute_from_command_line(sys.argv)
"""
SETTINGS = """
INSTALLED_APPS = ["quorate.contrib.django", "shop"]
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "db"}}
QUORATE = {"ENDPOINTS": "./store", "TIMEOUT": 60}
DEFAULT_AUTO_FIELD = "django.db.models.AutoField"
ROOT_URLCONF = "shop.urls"
SECRET_KEY = "not for production"
ALLOWED_HOSTS = ["*"]
"""


def write_project(folder: Path, settings: str = "", **modules: str) -> None:
    """Write a project with the app `shop`, which has these modules."""
    (folder / "manage.py").write_text(MANAGE)
    (folder / "settings.py").write_text(SETTINGS + settings)
    (folder / "shop").mkdir()
    for name, text in {"__init__": "", "urls": "urlpatterns = []", **modules}.items():
        (folder / "shop" / f"{name}.py").write_text(text)


def manage(folder: Path, *arguments: str, **options: Any) -> str:
    """Run `manage.py`, and return all its output."""
    ran = subprocess.run(
        [sys.executable, "manage.py", *arguments],
        cwd=folder, capture_output=True, text=True, timeout=HANG_S, **options,
    )  # fmt: skip
    assert ran.returncode == 0, ran.stdout + ran.stderr
    return ran.stdout + ran.stderr
