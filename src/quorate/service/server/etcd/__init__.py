"""etcd's v3 API on a replica: a second adapter in front of the handler.

`calls` is the seam. On one side of it, the listener speaks gRPC and JSON and knows nothing of keys.
On the other, the API answers calls and knows nothing of HTTP.
"""
