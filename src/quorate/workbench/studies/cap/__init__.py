"""What does a replicated store give up in a partition: consistency or availability?

Three sites have a replica and a client each. One workload runs on three kinds of store while the
network is cut between two sites and the third, and later healed. `stores` has the stores,
`experiment` the run and what is measured, `live` the same on real processes and links.

Source: Gilbert and Lynch, Brewer's Conjecture and the Feasibility of Consistent, Available,
Partition-Tolerant Web Services, SIGACT News 33(2) 2002. Command: `quorate lecture cap`.
"""
