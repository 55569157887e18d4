"""The deterministic state of a replica: a function of the log alone."""
