"""The contract between clients and replicas.

Read `messages` first.

- `messages`: the wire protocol, and the validation of commands. `framing` encodes the messages.
- `limits`: the maximum sizes of requests, responses and stores.
- `key_layout`: the reserved keys, in which the recipes keep their state.
- `status_report`: what a replica reports about itself.
- `items`, `results` and `users`: the records that responses contain.
- `errors`: the error classes and their codes. `values`: the conversion of callers' arguments.
- `store_ids`: store ids, and the fencing tokens derived from them.
- `auth_tokens`: the tokens with which clients authenticate.
- `name_patterns` and `permitted_keys`: the names in a permission, and the keys that they cover.
- `folder_layout`: the files through which a folder's clients find its server.
- `published_revision`: the file that saves a read on a folder its request.
- `attachment`: the messages between an embedded replica and the programs on its machine.
- `pbft`: the additional messages and credentials of a PBFT cluster.

Invariants:

- Commands are stored in the log as clients send them, so their encoding is a stored format. Most
  structs are encoded as arrays: never change a tag, and never add a field to a request or to
  anything in one, because PBFT would then skip it in old logs. Add a new kind instead.
- A command that passes validation can be applied to any store without raising an exception.
"""
