"""Fischer, Lynch and Paterson's theorem, applied to a protocol: `quorate flp PROTOCOL`.

`trilemma` finds out whether the protocol gives up safety, fault tolerance or termination.
`adversary` keeps the protocol from deciding for a given number of stages. `point_of_no_return`
shows the step after which only one decision is possible.
"""
