"""The tools for operators: setup, backups, the doctor and the dashboard.

Read `cluster_init` first.

- Creating a cluster: `cluster_init` writes its files. `local_cluster_configs`
  does the same for a cluster on this machine, which `supervisor` and `local_cluster` run.
- Changing a cluster: `reconfigure` changes the members, and `member_change_files` updates their
  files. `pbft_rekey` gives a PBFT replica new keys.
- Replacing credentials: `rotation` and `revocation` change the replicas' files, which `rollout`
  distributes. `directory_audit` records who did so, and `directory_rebuild` recreates lost files.
- Backing up and restoring a store: `backup` and `pbft_backup` write a `backup_file`, from which
  `restore` creates a new store. `force_new_cluster` reads the disks of a cluster that has lost its
  quorum. `etcd_import` copies keys from etcd, and `retirement` stops a store whose data is moving.
  Both kinds of backup wait for their responses in an `inbox`.
- Saving and restoring one replicated object: `object_export` and `object_import`.
- Checking a store: `status` and `doctor`. `dashboard` shows a store on a web page.
- `store_admin` chooses among the procedures for saving and checking, by the kind of store.

Invariants:

- A backup or a restored folder gets its final name only when it is complete and synced to disk.
- A restored store has a new store id, so clients cannot mistake it for the original. It belongs to
  a new cluster or to a new generation of the same one, so former replicas cannot join it.
- Reading the disks of a failed cluster never modifies them.
"""
