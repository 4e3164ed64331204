"""What must hold after every call. A law is a function that raises AssertionError."""
