"""The contract between clients and replicas: messages, errors, values and paths."""
