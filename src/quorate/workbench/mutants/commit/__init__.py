"""The mutants of `quorate.protocols.commit`, in one module for each protocol."""
