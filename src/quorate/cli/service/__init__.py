"""The commands of the coordination service."""
