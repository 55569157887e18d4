"""Process groups with virtual synchrony: one stream of views and messages for all members.

Read `events` first, and then `incarnation`.

The store puts all writes into one order, and a watch delivers that order to every member. That is
uniform atomic broadcast, so a change of view needs no flush. A member has up to two keys of its
own, which are attached to its lease. Messages travel through the store's history:

    quorate/groups/chat/000000000000002a    its `info`; creating or deleting this key is a view
    quorate/groups/chat/sent/LEASE/batch    its latest batch; the key's version numbers the batches

One member also has the group's *view marker* on its lease. The marker lets a member prove that it
has missed nothing, when the store has compacted the history since its last event:

    quorate/groups/chat/view                empty; each join rewrites this key

| module | duty |
| --- | --- |
| `membership` | the members of a group: one leased key for each |
| `events` | what a program reads |
| `incarnation` | one membership, from joining to exclusion: its keys, its watch and its views |
| `inbox` | the bounded buffer of unread events |
| `sender` | writes each batch of messages once |
| `endpoint` | connects these, reports an exclusion, and then rejoins |

Source: Birman and Joseph, Exploiting Virtual Synchrony in Distributed Systems, SOSP 1987.
"""
