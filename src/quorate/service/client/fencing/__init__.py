"""Fences, by which databases, files and servers refuse a former holder of a lock."""
