"""Two-phase commit across PostgreSQL, MySQL and MariaDB, with the decision in the store.

Plain two-phase commit blocks when its coordinator dies, because no other process knows the
decision. Here the decision is one conditional write to the replicated store, so any process can
read it and finish the transaction.

Terms
-----
A *branch* is the part of a transaction that runs in one database. A *prepared* branch has been made
durable and holds its locks; its database has promised to commit it or roll it back on request, and
to do neither on its own. A *decision counter* is a key in the store; transaction n of a counter is
committed if and only if the counter reaches n. Each database has one *commit marker* for each
counter: a row in `quorate_markers`. A branch sets the marker to its own number just before it
prepares, so the number is visible once the branch commits.

Why a commit cannot be half done
--------------------------------
1. The coordinator writes the decision only after every branch that wrote is prepared. From then on,
   each database is still able to commit, even after a crash. (`commit.Commit._commit`)
2. Commit and abort exclude each other. To commit, the coordinator advances the counter. To abort
   somebody else's transaction, a process closes the counter. Both are compare-and-set on the same
   key, so at most one succeeds, and neither is ever undone. (`decision_log`)
3. A prepared branch is committed only if the counter has reached its number, and is rolled back
   only if the counter never will. A timeout proves neither. (`commit.Commit._decide`, `recovery`)
4. The name of a branch says which store, counter and number decide it. So if the coordinator dies
   between two databases, any other process can finish the rest the same way. (`ids`, `recovery`)
5. A counter is deleted only after every database has shown its commit marker, so no branch that
   still has to commit can find its decision missing. (`garbage_collector`)

A *participant* is any other resource that can prepare. It has no commit marker, so in step 5 it
confirms instead that it no longer lists the branch.

A commit marker also proves a commit, which recovery uses if the store was restored from a backup.

None of these steps depends on a clock. They need linearizable reads, and sessions, so that a resent
decision is applied once and returns its first result; etcd has no sessions.

The steps also assume that a database keeps what it has prepared or committed (`requirements` checks
its settings); where one does not, the result is `HeuristicMixed`.
A reader may still see one database commit before another: the commit is atomic, but not isolated.
`tests/support/specs/decision_counters.py` is a model of these rules, with a mutant for each.
`tests/support/specs/idempotency_keys.py` does the same for what `retries` tells its caller.

Where to read
-------------
Start with `decision_log` and `commit`, then read `recovery` and `garbage_collector`. The rest:

- `coordinator`, `global_transaction`, `retries` and `errors` are the public API.
- `keyed_call` tells a retry from another request with the same idempotency key.
- `participant` is the interface for other resources, which `participant_adapter` calls, and
  `file_directory` implements.
- `enlistment` keeps SQLAlchemy and Django in step with a transaction.
- `branch` tracks the state of one branch, on the application's connection.
- `databases` has the coordinator's own connections, which `background_threads` use for recovery.
- `dialects` has the SQL for PostgreSQL, MariaDB and MySQL.
"""

lazy from quorate.sql.two_phase.databases import check_database as check_database
lazy from quorate.sql.two_phase.requirements import Problem as Problem
