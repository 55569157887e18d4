"""The mutants of `quorate.protocols.links`, in one module for each protocol."""
