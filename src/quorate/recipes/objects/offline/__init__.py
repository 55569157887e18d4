"""Calls that are made while the store is unreachable and are committed later, as in Bayou.

Read `tentative` first.

| module | duty |
| --- | --- |
| `tentative` | runs calls on the local copy, and commits them later |
| `journal` | keeps the pending calls on disk |
| `tentative_call` | the handle with which a program follows one call |
"""
