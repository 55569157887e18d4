"""The commands of the protocol workbench."""
