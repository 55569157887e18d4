"""The part of the API that only the clients and replicas of a PBFT cluster use.

It loads the protocol, so it is imported only for such a cluster.
"""
