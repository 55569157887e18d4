"""Replicated data, and the choice between consistency and availability (CAP).

Read `quorum_register` first, which stays consistent during a partition, and then `bayou`, which
stays available. `read_one_write_all` is both consistent and available, but only while there is no
partition. `primary_backup` replicates on top of the views of `groups`.
"""
