"""Questions asked with the workbench: one file each, with its question, its run and its table."""
