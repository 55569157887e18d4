import os
from pathlib import Path

BASE_DIR = Path(__file__).resolve().parent.parent

INSTALLED_APPS = ["quorate.contrib.django", "billing"]
QUORATE = {"ENDPOINTS": os.environ.get("QUORATE", BASE_DIR / ".quorate")}

DATABASES = {
    "default": {"ENGINE": "django.db.backends.sqlite3", "NAME": BASE_DIR / "db.sqlite3"},
}
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
ROOT_URLCONF = "shop.urls"
ALLOWED_HOSTS = ["localhost", "127.0.0.1"]
SECRET_KEY = "not for production"
TIME_ZONE = "UTC"
