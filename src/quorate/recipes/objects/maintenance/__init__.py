"""Inspects and deletes objects, and reclaims their space, without the user's class.

Read `control` first.

| module | duty |
| --- | --- |
| `reclamation` | removes expired keys and dead writers, and compacts objects when space is low |
| `sweep_lease` | lets one process at a time reclaim space in the background |
| `examination` | limits what one object can cost the tools of an operator |
| `cpu_limit`, `json_preview` | interrupt a long computation; indent the beginning of a document |
| `control` | inspects and deletes objects for operators, without the user's class |
"""
