"""Inspects and deletes objects, and reclaims their space, without the user's class.

Read `control` first.

| module | duty |
| --- | --- |
| `collector` | removes expired keys and dead writers from an object that this process writes |
| `reclamation` | visits all objects when space is low, and compacts those with `garbage` |
| `key_limits` | says when idempotency keys lose their results, and when new ones are rejected |
| `key_trimming`, `key_admission` | carry out those two steps |
| `key_room`, `key_reports` | measure the room of one object; word its warning and its error |
| `sweep_lease` | lets one process at a time reclaim space in the background |
| `examination` | limits what one object can cost the tools of an operator |
| `cpu_limit`, `json_preview` | interrupt a long computation; indent the beginning of a document |
| `control` | inspects and deletes objects for operators, without the user's class |
"""
