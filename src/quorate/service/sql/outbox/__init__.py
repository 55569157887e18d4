"""The transactional outbox, its relay, and the inbox on the receiving side."""
