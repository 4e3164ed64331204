"""Faults that are planted in sound datasets, for `faults.py` and for the property tests."""
