"""Calls that are made while the store is unreachable and are committed later, as in Bayou.

Read `tentative` first.

| module | duty |
| --- | --- |
| `tentative` | runs calls on the local copy, and commits them later |
| `journal` | keeps the pending calls on disk |
| `destination` | keeps the pending calls from any other store than their own |
| `tentative_call` | the handle with which a program follows one call |
"""
