"""Creates clusters, and runs one on this machine.

Read `cluster_init` first.

- `cluster_init` writes the files of a new cluster, and `bootstrap` creates its store.
- `local_cluster_configs` writes those of a cluster on this machine, which `supervisor` and
  `local_cluster` run.
"""
