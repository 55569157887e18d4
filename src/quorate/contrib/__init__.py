"""Integrations with frameworks. Quorate does not install the frameworks themselves."""
