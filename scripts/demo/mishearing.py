"""What the simulated people write in place of a word."""

# What one may hear in place of another over a telephone.
_CONFUSABLE = [
    "a the", "in and", "is as", "you your", "this the", "to two", "for four", "or all", "now not", "has had",
    "are our", "call called", "caller color", "press pressed", "pound bound", "key keys", "pin pen", "tone phone",
    "message messages", "number numbers", "participant participants", "locked logged", "hold old", "star start",
    "leader reader", "dial file", "enter entered", "conference conferences", "last lost", "been being",
]
# What careful people write in more than one way.
_SPELLINGS = {"mailbox": ["mail box"], "i'm": ["i am"], "cannot": ["can not"], "rerecord": ["re-record"]}
_NUMBERS = "zero one two three four five six seven eight nine".split()


def heard_instead(word: str) -> list[str]:
    """Words that `word` is mistaken for; empty when there is none like it."""
    return [other for group in _CONFUSABLE if word in group.split() for other in group.split() if other != word]


def spelled_instead(word: str) -> list[str]:
    """Other spellings of what was rightly heard, words for digits among them."""
    return [_NUMBERS[int(word)]] if word.isdigit() and len(word) == 1 else _SPELLINGS.get(word, [])
