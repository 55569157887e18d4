"""The client on an etcd cluster. These modules need the extra ``quorate[etcd]``."""
