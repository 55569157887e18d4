"""Joins the store to a consensus protocol."""
