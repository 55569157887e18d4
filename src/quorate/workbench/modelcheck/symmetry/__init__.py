"""Symmetry reduction: one state represents all that differ by a permutation of nodes."""
