"""Locks, singletons, jobs, groups, mirrors and transactions, built on keys and leases."""
