"""Integrations with frameworks. Each needs its framework, which Quorate does not install."""
