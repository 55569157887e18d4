"""Singletons and scheduled jobs: functions that run in only one of many processes."""
