"""The client of a Byzantine cluster, which no single replica can deceive."""
