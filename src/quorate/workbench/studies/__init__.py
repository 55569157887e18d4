"""Experiments that use the workbench. Each states a question, and runs it.

The commands that print their results are in `quorate.cli.workbench`.
"""
