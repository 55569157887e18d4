"""Links and other basic protocols for a network that loses messages.

Read `reliable_link` first: most other protocols assume such a link. `two_generals` shows what no
link can provide. `logical_clocks` orders events without a common time, and `chandy_lamport` takes a
consistent snapshot over FIFO links.
"""
