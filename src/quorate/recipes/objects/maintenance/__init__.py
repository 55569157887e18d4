"""Inspects and deletes objects, and reclaims their space, without the user's class."""
