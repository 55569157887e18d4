"""The way from a client to the replicas: connections, sessions, requests and watches."""
