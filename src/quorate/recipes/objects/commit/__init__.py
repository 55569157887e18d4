"""The stored data of an object, and the transactions that change it."""
