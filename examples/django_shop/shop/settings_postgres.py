"""The shop on several hosts. The variables PGHOST, PGUSER and PGPASSWORD name the server."""

from shop.settings import *  # noqa: F403

DATABASES = {"default": {"ENGINE": "django.db.backends.postgresql", "NAME": "shop"}}
QUORATE = {"DATABASE": "default"}
