"""How the demo compares transcripts."""

import re


def normalised(text: str) -> str:
    """As the server matches transcripts: without case, punctuation and spare white space."""
    text = re.sub(r"[-‐-―]", " ", text.lower())
    return " ".join(re.sub(r"[^\w\s']", "", text).split())
