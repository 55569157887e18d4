"""Raft as etcd implements it: Ongaro, Consensus: Bridging Theory and Practice, 2014, chapter 3.

Each action is an event of the traces that go.etcd.io/raft writes when it is built with `-tags
with_tla`. So `quorate replay TRACE --model raft.py` says whether the library did only what this
specification allows. With `--set joining=1`, members may change and logs may be compacted.

Not covered: joint consensus (several changes at once), ConfChangeUpdateNode, and the options
PreVote, CheckQuorum and StepDownOnRemoval.
"""

from collections.abc import Collection
from typing import Any, NamedTuple, Self

import msgspec

from quorate.workbench.spec import Map, Spec, States, action, always, sometimes

NOBODY = "0"
FOLLOWER = "StateFollower"
CANDIDATE = "StateCandidate"
LEADER = "StateLeader"

EVENTS = {
    "InitState": "restart",
    "ChangeConf": "change_members",
    "ApplyConfChange": "apply_change",
    "Ready": "ready",
    "BecomeFollower": "become_follower",
    "BecomeCandidate": "become_candidate",
    "BecomeLeader": "become_leader",
    "Commit": "advance_commit",
    "Replicate": "replicate",
    "SendRequestVoteRequest": "ask_for_vote",
    "SendRequestVoteResponse": "answer_vote",
    "SendAppendEntriesRequest": "send_append",
    "SendAppendEntriesResponse": "answer_append",
}
"""The action for each event in the library's traces. All events that receive are `receive`."""

VOTES, LEARNS, LEFT = KINDS = ("AddNewServer", "AddLearner", "RemoveServer")
"""What a node becomes by a change of members, as the traces call it."""


class Entry(NamedTuple):
    term: int
    changes: tuple[tuple[str, str], ...] = ()  # of members: each node, and what it becomes


class Message(msgspec.Struct, frozen=True, cache_hash=True):
    type: str = ""
    term: int = 0
    src: str = ""
    to: str = ""
    index: int = 0  # in a request: the index of the entry before the new ones
    log_term: int = 0  # and the term of that entry
    entries: tuple[Entry, ...] = ()  # the new ones
    commit: int = 0
    reject: bool = False

    @property
    def count(self) -> int:
        return len(self.entries)

    def __repr__(self) -> str:
        return f"{self.type}:{self.term} {self.src}→{self.to}" if self.src else self.type or "idle"


STARTING = Message("starting")
IDLE = Message()


class Raft(Spec):
    nodes: int = 3
    joining: int = 0  # how many more nodes there are that are not members at first
    given: int = 1  # how many entries all nodes have from a snapshot at first
    terms: int = 2  # a search stops at this term
    entries: int = 2  # and at logs of this length
    role: Map[str, str] = Map()
    term: Map[str, int] = Map()
    vote: Map[str, str] = Map()
    log: Map[str, tuple[Entry, ...]] = Map()
    commit: Map[str, int] = Map()
    applied: Map[str, int] = Map()  # up to where a node has applied changes of members
    leader: Map[str, str] = Map()  # the leader that a node follows in its term
    votes: Map[str, frozenset[Any]] = Map()  # the voter, and whether it refused
    match: Map[Any, int] = Map()  # by leader and node: up to where their logs are known to agree
    at_work: Map[str, Message] = Map()  # the message that a node is handling
    disk: Map[str, Any] = Map()
    unsent: Map[str, tuple[Message, ...]] = Map()  # messages wait until everything is on disk
    sent: frozenset[Message] = frozenset()

    def initial(self) -> States:
        """Nodes begin with a snapshot, or get the list of members when they start."""
        members = tuple((node, VOTES) for node in self.everybody()[: self.nodes])
        for log in ((Entry(1, members),), ()):
            new = {"term": 0, "vote": NOBODY, "log": log, "commit": len(log), "applied": len(log)}
            kept = (0, NOBODY, log, len(log))
            new |= {"role": FOLLOWER, "leader": NOBODY, "votes": frozenset(), "unsent": ()}
            new |= {"disk": kept, "at_work": STARTING}
            maps = {k: Map.fromkeys(self.everybody(), v) for k, v in new.items()}
            yield self.replace(given=len(log), **maps)

    def everybody(self) -> tuple[str, ...]:
        return tuple(str(number) for number in range(1, self.nodes + self.joining + 1))

    def members(self, node: str, *kinds: str) -> frozenset[str]:
        """The members of the given kinds, as far as a node knows."""
        log = self.log[node][: self.applied[node]]
        known = dict(change for entry in log for change in entry.changes)
        return frozenset(peer for peer, kind in known.items() if kind in kinds)

    def next_change(self, node: str) -> int:
        """The first change of members that a node has not applied, or 0."""
        log = self.log[node]
        later = range(self.applied[node], len(self.log[node]))
        return next((index + 1 for index in later if log[index].changes), 0)

    def within(self) -> bool:
        longest = max(map(len, self.log.values()))
        return max(self.term.values()) <= self.terms and longest <= self.entries

    def at(self, node: str, **values: Any) -> Self:
        """The state after a node has changed some of its values."""
        return self.replace(**{k: getattr(self, k).put(node, v) for k, v in values.items()})

    def say(self, node: str, type: str, to: str, **values: Any) -> Self:
        """The state after a node has added a message to those that it will send."""
        message = Message(type, self.term[node], node, to, **values)
        others = [other for other in self.unsent[node] if other != message]
        return self.at(node, unsent=(*others, message))

    @action(node=everybody)
    def restart(self, node: str) -> States:
        term, vote, log, commit = self.disk[node]
        fresh = {"role": FOLLOWER, "leader": NOBODY, "votes": frozenset(), "unsent": ()}
        kept = {"term": term, "vote": vote, "log": log, "commit": commit}
        for end in range(self.given, min(self.applied[node], commit) + 1):
            if not end or log[end - 1].changes:  # it may have a snapshot up to there
                yield self.at(node, at_work=STARTING, applied=end, **fresh, **kept)

    @action(node=everybody)
    def ready(self, node: str) -> States:
        """Everything is on disk, so the node's messages are sent."""
        kept = (self.term[node], self.vote[node], self.log[node], self.commit[node])
        sent = self.sent | frozenset(self.unsent[node])
        return self.at(node, disk=kept, unsent=(), at_work=IDLE).replace(sent=sent)

    @action(node=everybody)
    def become_follower(self, node: str) -> States:
        heard = self.at_work[node]
        term = self.term[node]
        asks = heard.type in ("MsgApp", "MsgHeartbeat", "MsgSnap")
        leader = heard.src if asks else NOBODY
        others = {*self.everybody()} - {src for src, reject in self.votes[node] if reject}
        if heard.term > term:
            return self.at(node, role=FOLLOWER, term=heard.term, vote=NOBODY, leader=leader)
        is_over = (asks and heard.term == term) or not self.many(node, others)
        if self.role[node] == CANDIDATE and is_over:
            return self.at(node, role=FOLLOWER, leader=leader)
        if heard == STARTING:
            return self.at(node, at_work=IDLE)
        if not self.log[node] and int(node) <= self.nodes:
            return self.at(node, term=1)

    @action(node=everybody)
    def apply_change(self, node: str) -> States:
        """A node that begins without a snapshot has an entry for each member."""
        heard = self.at_work[node]
        log = self.log[node]
        end = self.next_change(node)
        if self.term[node] == 1 and not log:
            log = tuple(Entry(1, ((peer, VOTES),)) for peer in self.everybody()[: self.nodes])
            return self.at(node, log=log, commit=self.nodes, applied=1)
        if heard.type == "MsgSnap" and log[: heard.count] != heard.entries:
            return self.at(node, log=heard.entries, commit=heard.count, applied=heard.count)
        if heard == STARTING or not 0 < end <= self.commit[node]:
            return self
        gone = {(node, peer): 0 for peer, kind in log[end - 1].changes if kind == LEFT}
        return self.at(node, applied=end).replace(match=self.match.update(gone))

    @action(node=everybody)
    def become_candidate(self, node: str) -> States:
        if self.at_work[node] == STARTING or 0 < self.next_change(node) <= self.commit[node]:
            return None
        if self.role[node] != LEADER and node in self.members(node, VOTES):
            new = {"role": CANDIDATE, "term": self.term[node] + 1, "vote": node, "leader": NOBODY}
            return self.at(node, votes=frozenset(), at_work=IDLE, **new)

    @action(node=everybody)
    def become_leader(self, node: str) -> States:
        votes = [src for src, reject in self.votes[node] if not reject]
        if self.role[node] == CANDIDATE and self.many(node, votes):
            match = self.match.update({(node, peer): 0 for peer in self.everybody()})
            return self.at(node, role=LEADER, leader=node).replace(match=match)

    def many(self, node: str, some: Collection[str]) -> bool:
        voters = self.members(node, VOTES)
        return 2 * len(voters.intersection(some)) > len(voters)

    def leads(self, node: str, peer: str) -> bool:
        return self.role[node] == LEADER and peer in self.members(node, VOTES, LEARNS)

    @action(node=everybody, peer=everybody)
    def ask_for_vote(self, node: str, peer: str) -> States:
        if self.role[node] == CANDIDATE and peer in self.members(node, VOTES) - {node}:
            last = {"index": len(self.log[node]), "log_term": self.log[node][-1].term}
            return self.say(node, "MsgVote", peer, **last)

    @action(node=everybody)
    def answer_vote(self, node: str) -> States:
        """A node votes when it writes its answer. A candidate answers itself."""
        heard = self.at_work[node]
        vote = self.vote[node]
        log = (Entry(0), *self.log[node])
        if heard.type == "MsgVote" and heard.term == self.term[node]:
            may = vote == heard.src or vote == self.leader[node] == NOBODY
            grants = may and (heard.log_term, heard.index) >= (log[-1].term, len(log) - 1)
            new = self.say(node, "MsgVoteResp", heard.src, reject=not grants)
            return new.at(node, at_work=IDLE, vote=heard.src if grants else vote)
        if self.role[node] == CANDIDATE:
            return self.say(node, "MsgVoteResp", node)

    @action(node=everybody)
    def replicate(self, node: str) -> States:
        """A leader appends a command to its log, or an empty entry when its term begins."""
        if self.leads(node, node):
            return self.at(node, log=(*self.log[node], Entry(self.term[node])))

    @action(node=everybody, peer=everybody, kind=lambda self: KINDS if self.joining else ())
    def change_members(self, node: str, peer: str, kind: str) -> States:
        """First, the leader must commit all entries of earlier terms, and apply earlier changes."""
        log = self.log[node]
        term = self.term[node]
        is_ready = all(entry.term == term for entry in log[self.commit[node] :])
        if self.leads(node, node) and is_ready and not self.next_change(node):
            return self.at(node, log=(*log, Entry(term, ((peer, kind),))))

    @action(node=everybody, peer=everybody)
    def send_append(self, node: str, peer: str) -> States:
        if self.leads(node, peer) and peer != node:
            log = self.log[node]
            commit = self.commit[node]
            known = self.match[node, peer]
            yield self.say(node, "MsgHeartbeat", peer, commit=min(commit, known))
            for index in range(max(known, self.given), len(log) + 1):
                term = log[index - 1].term if index else 0
                for end in {index, len(log)}:
                    place = {"index": index, "log_term": term, "commit": commit}
                    yield self.say(node, "MsgApp", peer, entries=log[index:end], **place)
            for end in range(1, commit + 1) if self.joining else ():
                yield self.say(node, "MsgSnap", peer, entries=log[:end])

    @action(node=everybody)
    def answer_append(self, node: str) -> States:
        heard = self.at_work[node]
        log = self.log[node]
        commit = self.commit[node]
        if self.role[node] == LEADER:  # its own entries are on disk
            return self.say(node, "MsgAppResp", node, index=len(log))
        if self.role[node] == CANDIDATE or heard.term != self.term[node]:
            return None
        new = self.at(node, at_work=IDLE, leader=heard.src)
        if heard.type == "MsgHeartbeat":
            new = new.at(node, commit=max(commit, heard.commit))
            return new.say(node, "MsgHeartbeatResp", heard.src)
        if heard.type == "MsgSnap" and log[: heard.count] == heard.entries:
            commit = max(commit, heard.count)
            return new.at(node, commit=commit).say(node, "MsgAppResp", heard.src, index=commit)
        if heard.type != "MsgApp":
            return None
        if heard.index < commit:
            return new.say(node, "MsgAppResp", heard.src, index=commit)
        terms = [0, *(entry.term for entry in log)]
        if terms[heard.index : heard.index + 1] != [heard.log_term]:
            return new.say(node, "MsgAppResp", heard.src, index=heard.index, reject=True)
        end = heard.index + len(heard.entries)
        if log[heard.index : end] != heard.entries:  # where they differ, the leader is right
            log = log[: heard.index] + heard.entries
        new = new.at(node, log=log, commit=max(commit, min(heard.commit, end)))
        return new.say(node, "MsgAppResp", heard.src, index=end)

    @action(node=everybody)
    def receive(self, node: str) -> States:
        for message in self.sent if self.at_work[node] != STARTING else ():
            if message.to == node:
                yield self.hear(node, message).at(node, at_work=message)

    def hear(self, node: str, message: Message) -> Self:
        """The immediate effect of an answer. Messages may arrive late, twice, or never."""
        src = message.src
        is_new = message.term == self.term[node]
        if message.type == "MsgVoteResp" and is_new and self.role[node] == CANDIDATE:
            return self.at(node, votes=self.votes[node] | {(src, message.reject)})
        if message.type == "MsgAppResp" and is_new and self.leads(node, src) and not message.reject:
            known = max(message.index, self.match[node, src])
            return self.replace(match=self.match.put((node, src), known))
        return self

    @action(node=everybody)
    def advance_commit(self, node: str) -> States:
        """An entry of the leader's term is committed once a majority has it."""
        if self.role[node] == LEADER:
            voters = self.members(node, VOTES)
            known = sorted(self.match[node, peer] for peer in voters)[(len(voters) - 1) // 2]
            if known > self.commit[node] and self.log[node][known - 1].term == self.term[node]:
                return self.at(node, commit=known)
            return self

    @always
    def a_term_has_one_leader(self) -> bool:
        terms = [self.term[node] for node in self.everybody() if self.role[node] == LEADER]
        return len(terms) == len(set(terms))

    @always
    def committed_entries_agree(self) -> bool:
        logs = [self.log[node][: self.commit[node]] for node in self.everybody()]
        longest = max(logs, key=len)
        return all(longest[: len(log)] == log for log in logs)

    @sometimes
    def something_is_committed(self) -> bool:
        return max(self.commit.values()) > 1

    def from_log(self, line: dict[str, Any]) -> dict[str, Any] | None:
        event = line.get("event", {})
        name = event.get("name", "")
        node = event.get("nid")
        if not name:
            return None
        action = "receive" if name.startswith("Receive") else EVENTS.get(name, name)
        said = {"action": action, "node": node}
        state = {"role": event["role"], "log_length": event["log"]}
        knows = any(event["conf"]) or name not in ("InitState", "ApplyConfChange")
        if knows:  # otherwise, it may not have read its disk yet
            state |= event["state"] | {"conf": event["conf"]}
        state = {key: {node: value} for key, value in state.items()}
        # The trace has votes, new entries and changes of members before they take effect.
        early = ("Replicate", "ChangeConf", "ApplyConfChange", "SendRequestVoteResponse")
        said |= {"before": state} if knows and name in early else state
        if name == "ChangeConf":
            change = event["prop"]["cc"]["changes"][0]
            said |= {"peer": change["nid"], "kind": change["action"]}
        if name == "ApplyConfChange":
            said["conf"] = {node: (event["prop"]["cc"].get("newconf", ()), ())}
        if "msg" in event:
            msg = event["msg"]
            names = {"src": "from", "count": "entries", "log_term": "logTerm"}
            same = ("type", "term", "to", "index", "commit", "reject")
            told = {key: msg[names.get(key, key)] for key in (*names, *same)}
            if msg["rejectHint"]:
                del told["log_term"]  # it belongs to the hint
            said["at_work" if name.startswith("Receive") else "latest"] = {node: told}
        return said

    @property
    def log_length(self) -> dict[str, int]:
        return {node: len(log) for node, log in self.log.items()}

    @property
    def conf(self) -> dict[str, tuple[frozenset[str], ...]]:
        """The voters; and those of a joint configuration's old half, which is always empty here."""
        return {node: (self.members(node, VOTES), frozenset()) for node in self.log}

    @property
    def latest(self) -> dict[str, Message]:
        """The last message that each node has not sent yet."""
        return {node: messages[-1] for node, messages in self.unsent.items() if messages}
