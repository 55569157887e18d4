"""Finds likely mistakes in a user's protocol, even if they violate no property."""
