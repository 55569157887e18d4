"""Fences, by which databases, files and servers refuse a former holder of a lock.

A holder that was paused does not know that its lease has run out, and no lock service can stop it.
The resource can: each access first announces the holder's token, and is refused if a later holder
has been there. Source: Burrows, The Chubby Lock Service, OSDI 2006, section 2.4 (sequencers).
"""
