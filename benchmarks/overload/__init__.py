"""A cluster under more load, and with more clients, than it can serve at once."""
