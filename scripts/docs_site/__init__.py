"""The generated pages of the manual's site. `scripts/docs_hooks.py` hands them to MkDocs."""
