"""Tools for operators: create, run, grow and salvage clusters."""
