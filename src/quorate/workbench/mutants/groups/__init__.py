"""The mutants of `quorate.protocols.groups`, in one module for each protocol."""
