"""What tests share, with one module per subject. The fixtures are in conftest.py."""
