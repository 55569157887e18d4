"""Shows whether a replicated store loses consistency or availability during a partition.

Three sites have a replica and a client each. One workload runs on three kinds of store while the
network is cut between two sites and the third, and later healed. `stores` defines the stores, and
`experiment` defines the run and the measurements. `live` runs the same experiment on real processes
and links.

Source: Gilbert and Lynch, Brewer's Conjecture and the Feasibility of Consistent, Available,
Partition-Tolerant Web Services, SIGACT News 33(2) 2002.

Command: `quorate lecture cap --runs 10`.
"""
