"""Replaces and revokes the certificates, keys and secrets of a cluster.

- `rotation` and `revocation` change the replicas' files, which `rollout` distributes.
- `directory_audit` records who did so, and `directory_rebuild` recreates lost files.
- `pbft_rekey` gives a PBFT replica new keys.
"""
