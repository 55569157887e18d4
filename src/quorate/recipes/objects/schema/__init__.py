"""The fields and commands that a class declares, and the types that are stored with its data.

Read `definition` first.

| module | duty |
| --- | --- |
| `commands`, `definition` | the decorator, and the fields and commands of a class |
| `saved_arguments`, `type_checksums` | keep the meaning of stored arguments and results |
| `stored_schema` | the schema that is stored with an object's data |
| `outcomes` | the stored result or exception of a call |
"""
