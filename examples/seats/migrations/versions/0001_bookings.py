"""Create the table of bookings, and the tables of the outbox."""

import sqlalchemy as sa
from alembic import op

import quorate.sql

revision = "0001"
down_revision = None


def upgrade() -> None:
    op.create_table(
        "bookings",
        sa.Column("hold_id", sa.Uuid, primary_key=True),
        sa.Column("guest", sa.String, nullable=False),
        sa.Column("seats", sa.JSON, nullable=False),
        sa.Column("is_paid", sa.Boolean, nullable=False),
    )
    quorate.sql.create_outbox(op.get_bind())
