"""The features that work with the application's SQL databases.

- `two_phase` commits a transaction in several databases, or in none.
- `outbox` sends a message if and only if a transaction commits, and deduplicates it on arrival.
- `fence` makes a database reject the transactions of a former lock holder.
- `status` publishes the backlog of `two_phase` and `outbox` in the store, for operators.

These features reach a database through one shared layer:

- `drivers` has the table of supported drivers, and what differs between them. Add a driver there.
- `connection.adapt` gives any connection, cursor or session the same interface.
- `sources` opens a connection from a URL, a Django alias, a SQLAlchemy engine or a factory.

No driver or framework is imported unless the application passes an object that needs it. This
package uses the store only through the client, and the client never imports this package.
"""
