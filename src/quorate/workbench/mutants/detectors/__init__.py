"""The mutants of `quorate.protocols.detectors`, in one module for each protocol."""
