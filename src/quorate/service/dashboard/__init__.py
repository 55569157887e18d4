"""The dashboard: a page in the browser, served by a client of the service."""
