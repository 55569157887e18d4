"""Loads the fields of an object as Python values, and finds what a method has changed in them."""
