"""The speed of the service with plain keys, and the resources that a replica needs."""
