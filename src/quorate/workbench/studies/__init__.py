"""Experiments that use the workbench. Each states a question, runs it, and prints the results."""
