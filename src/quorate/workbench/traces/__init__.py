"""Converts traces to space-time diagrams and other file formats, and measures their cost."""
