"""The mutants of `quorate.protocols.paxos`, in one module for each protocol."""
