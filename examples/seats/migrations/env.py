"""Runs Alembic's migrations on the database of the service."""

import asyncio

from alembic import context
from bookings import Base, engine
from sqlalchemy import Connection


def migrate(connection: Connection) -> None:
    context.configure(connection, target_metadata=Base.metadata)
    context.run_migrations()


async def main() -> None:
    async with engine.begin() as connection:
        await connection.run_sync(migrate)
    await engine.dispose()


asyncio.run(main())
