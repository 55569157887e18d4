"""The fields and commands that a class declares, and the types that are stored with its data."""
