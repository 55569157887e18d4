"""Fischer, Lynch and Paterson's theorem, applied to a protocol: `quorate flp PROTOCOL`.

`theorem` finds out what the protocol gives up: safety, fault tolerance or termination. `adversary`
keeps it from deciding for as long as asked. `point_of_no_return` shows the step after which only
one decision is possible.
"""
