"""The parts of the service that work with SQL databases: the outbox and two-phase commit."""
