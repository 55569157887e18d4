"""Cuts the power of real file systems under a store, and checks what is left.

`make nightly PART=power-loss` runs `__main__`. `disks` has the file systems, `program` writes and
takes locks, and `ledger` compares what the program was told with what it finds after the cut.
"""
