"""The scenarios are not in test modules, so pytest must be told to explain their assertions."""

import pytest

pytest.register_assert_rewrite("support.service.conformance")
