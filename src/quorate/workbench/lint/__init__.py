"""Finds likely mistakes in a user's protocol that violate no property."""
