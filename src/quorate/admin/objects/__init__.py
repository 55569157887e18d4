"""The tools for one replicated object.

`object_export` and `object_import` save and restore it. `object_check` checks whether it fits a
class, and `field_removal` deletes the stored fields that the class lacks.
"""
