"""Loads the fields of an object as Python values, and finds what a method has changed in them.

Read `loaded_fields` first.

| module | duty |
| --- | --- |
| `loaded_fields`, `mapping_field` | how each kind of field is loaded and saved |
| `lazy_mapping`, `read_view` | the values of a `MutableMapping`, and of a large `dict` in a read |
| `decoded_items`, `item_cache`, `alignment` | the items that are kept between uses |
| `field_usage` | finds the fields that a read does not need |
"""
