"""The mutants of `quorate.protocols.leases`, in one module for each protocol."""
