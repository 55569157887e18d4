"""The building blocks of the other recipes: access to keys, leases, mirrors and transactions."""
