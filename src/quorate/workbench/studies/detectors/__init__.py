"""Compares the failure detectors, and finds out which class each detector belongs to.

`quality` measures how soon a detector notices a failure and how often it is wrong; `classes` finds
out which guarantees of Chandra and Toueg it gives. Both run every detector of the catalogue in
virtual time, under the same seeded faults. Command: `quorate bench detectors`.
"""
