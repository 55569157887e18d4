"""The mutants of `quorate.protocols.consensus`, in one module for each protocol."""
