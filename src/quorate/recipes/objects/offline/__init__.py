"""Calls that are made while the store is unreachable and are committed later, as in Bayou."""
