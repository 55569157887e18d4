"""The mutants of `quorate.protocols.replication`, in one module for each protocol."""
