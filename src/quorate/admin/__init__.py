"""The tools for operators: setup, backups, the doctor and the dashboard.

Read `setup` first.

- `setup` creates a cluster, and runs one on this machine.
- `members` changes its members, and `credentials` replaces its certificates, keys and secrets.
- `backups` backs up and restores a store, and `objects` has the tools for one replicated object.
- `status` and `doctor` check a store. `dashboard` shows it on a web page.
- `store_admin` chooses among the procedures for saving and checking, by the kind of store.
"""
