"""The backend on PBFT, which is correct even if some replicas and any clients lie."""
