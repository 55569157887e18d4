"""Backs up and restores a store, and moves its data.

- `backup` and `pbft_backup` write a `backup_file`, from which `restore` creates a new store. Both
  kinds of backup wait for their responses in an `inbox`.
- `force_new_cluster` reads the disks of a cluster that has lost its quorum.
- `etcd_import` copies keys from etcd, and `retirement` stops a store whose data is moving.

Invariants:

- A backup or a restored folder gets its final name only when it is complete and synced to disk.
- A restored store has a new store id, so clients cannot mistake it for the original. It belongs to
  a new cluster or to a new generation of the same one, so former replicas cannot join it.
- Reading the disks of a failed cluster never modifies them.
"""
