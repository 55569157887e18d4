"""Carries Django's active time zone and language to the thread that runs a caller's functions.

Django keeps both for each thread. A view in Auckland computes `timezone.localdate()` as February 1,
and without this module, its command would store January 31, the day in the default time zone.
"""

import contextlib
import sys
from collections.abc import Callable


def capture_locale() -> Callable[[], None] | None:
    """Return a function that activates the caller's locale in another thread's current context.

    Returns None if the program does not use Django, or the caller has the default locale.
    """
    # This runs for each call, so it imports nothing. Whoever has activated a locale has done that.
    settings = getattr(sys.modules.get("django.conf"), "settings", None)
    if settings is None or not settings.configured:
        return None
    timezone = sys.modules.get("django.utils.timezone")
    translation = sys.modules.get("django.utils.translation")

    # Defaults are left alone: a language cannot be activated while Django is importing the apps.
    zone = None
    with contextlib.suppress(TypeError, KeyError):  # TIME_ZONE is None, or the system lacks it
        if timezone and timezone.get_current_timezone() != timezone.get_default_timezone():
            zone = timezone.get_current_timezone()
    language = translation.get_language() if translation else settings.LANGUAGE_CODE
    has_own_language = language != settings.LANGUAGE_CODE
    if zone is None and not has_own_language:
        return None

    def activate() -> None:
        if timezone and zone is not None:
            timezone.activate(zone)
        if translation and language is None:
            translation.deactivate_all()
        elif translation and has_own_language:
            translation.activate(language)

    return activate
