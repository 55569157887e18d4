"""The client of the replicated store: asyncio and blocking."""
