"""The mutants of `quorate.protocols.byzantine`, in one module for each protocol."""
