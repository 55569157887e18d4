"""Changes the members of a cluster.

`reconfigure` asks the leader for the change. `member_change_files` updates the members' files, and
`connection_update` the connection strings of clients.
"""
