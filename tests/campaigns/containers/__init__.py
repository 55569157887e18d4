"""Builds the image of deploy/, and operates its Compose file as the guides describe.

`make nightly PART=containers` runs `__main__`. `machine` is a private Docker engine, and `program`
runs in a container beside the replicas.
"""
