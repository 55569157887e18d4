"""Runs the user's code on an object: its commands, read functions and migrations."""
