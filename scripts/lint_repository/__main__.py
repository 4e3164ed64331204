"""Checks the rules of the repository that no other linter knows, and prints each violation."""

import sys

import manual
import modules
import workflows

RULES = [*modules.RULES, *manual.RULES, *workflows.RULES]

violations = [violation for rule in RULES for violation in rule()]
for violation in violations:
    print(f"error: {violation}", file=sys.stderr)
sys.exit(1 if violations else 0)
