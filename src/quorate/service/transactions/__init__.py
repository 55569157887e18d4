"""Changes that span databases: the outbox, and atomic commit. They use only the client."""
