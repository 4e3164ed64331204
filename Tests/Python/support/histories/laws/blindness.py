"""A vote that counts as blind was blind: its author had seen no answer to any of its questions."""

import re

from support.histories.event import Event
from support.histories.model import Model


def informed_votes_are_not_blind(event: Event, model: Model) -> None:
    if vote := model.informed_vote(event):
        assert vote.knew_others, f"{vote} counts as blind, although its author could know other answers"


def check_card(card: str, informed: int) -> None:
    """`informed` is the number of the version's votes that are known not to be blind."""
    stated = re.search(r"For (\d+) of these, the annotator may have seen other answers first", card)
    assert informed <= int(stated[1] if stated else 0), f"{informed} votes were not blind, but the card says: {card}"
