"""Small, independent helpers for files, networking, threads, forks and terminals.

These helpers import nothing from Quorate except each other, `quorate._platform` and
`quorate.errors`, so every layer can use them.
"""
