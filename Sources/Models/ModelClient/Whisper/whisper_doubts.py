"""Recognises Whisper's typical faults: words for music, loops, skipped passages, and echoes of the prompt."""

import itertools
import math
import re
import unicodedata
import zlib
from collections.abc import Iterator
from dataclasses import dataclass
from difflib import SequenceMatcher

# OpenAI's limits, beyond which a window is decoded again.
MAX_COMPRESSION_RATIO = 2.4
MIN_AVG_LOGPROB = -1.0
# OpenAI's limit, beyond which an improbable text counts as silence.
LIKELY_NO_SPEECH_PROBABILITY = 0.6

MAX_NO_SPEECH_PROBABILITY = 0.9
# With whisper-tiny, music and noise stay below 0.2, and speech over music is above 0.55.
MIN_SPEECH_PROBABILITY = 0.4
# For music, Whisper invents one sentence at most. A longer text is rather speech in a language that it barely knows.
MAX_INVENTED_TOKENS = 25

MIN_SKIPPED_WORDS = 3

MIN_LOOP_COPIES = 3
# A spoken token of English takes about 12 frames. The alignment gives a single frame to a token that was not spoken.
MIN_FRAMES_PER_TOKEN = 2
MIN_UNHEARD_COPIES = 2
MIN_UNHEARD_TOKENS = 6
MIN_UNHEARD_SHARE = 0.25

# A term may be spelled unlike its sound, but not at three times the length. A list of terms must also look similar.
MAX_RESPELLING_FACTOR = 3
MIN_LIST_LETTERS = 20
MIN_LIST_SIMILARITY = 0.4


@dataclass(frozen=True)
class Hearing:
    """What the model makes of a window before it writes anything, and without a prompt."""

    no_speech_prob: float
    #: The probability that somebody speaks the likeliest language, and that the text begins with a word. For music,
    #: Whisper often has a low `no_speech_prob`, but finds no language and wants to write "[Music]", which is banned.
    speech_prob: float

    @property
    def is_doubtful(self) -> bool:
        return self.speech_prob < MIN_SPEECH_PROBABILITY

    def rules_out(self, logprob: float, tokens: int) -> bool:
        """Returns whether a text is invented. In a doubtful window, the text must be probable despite that doubt."""
        if self.no_speech_prob > MAX_NO_SPEECH_PROBABILITY:
            return True
        if tokens > MAX_INVENTED_TOKENS and self.no_speech_prob < LIKELY_NO_SPEECH_PROBABILITY:
            return False
        return self.is_doubtful and logprob + math.log(self.speech_prob + 1e-9) < MIN_AVG_LOGPROB * (tokens + 1)


@dataclass(frozen=True)
class Loop:
    """A phrase that is written more often than it is spoken."""

    #: The positions of the tokens of all copies.
    extent: range
    unheard: list[range]


def compression_ratio(text: str) -> float:
    """Counts characters, where OpenAI counts bytes, by which ordinary text in Indian scripts compresses too well."""
    return len(text) / len(zlib.compress(text.encode()))


def loops(tokens: list[int], edges: list[int]) -> list[Loop]:
    """Finds the repeated phrases for which the audio has no time. `edges` has each token's first frame, and the end's.

    Words that are really repeated have their time, although the alignment may miss one copy.
    """
    found: list[Loop] = []
    for copies in repetitions(tokens):
        extent = range(copies[0].start, copies[-1].stop)
        if any(extent.start < loop.extent.stop and loop.extent.start < extent.stop for loop in found):
            continue
        unheard = [each for each in copies if edges[each.stop] - edges[each.start] < MIN_FRAMES_PER_TOKEN * len(each)]
        needed = max(MIN_UNHEARD_COPIES, MIN_UNHEARD_TOKENS / len(copies[0]), MIN_UNHEARD_SHARE * len(copies))
        if len(unheard) >= needed:
            found.append(Loop(extent, unheard[1:] if unheard == copies else unheard))
    return found


def repetitions(tokens: list[int]) -> Iterator[list[range]]:
    """Yields the copies of each phrase that follows itself directly, beginning with the shortest phrases."""
    for length in range(1, len(tokens) // MIN_LOOP_COPIES + 1):
        start = 0
        for recurs, run in itertools.groupby(a == b for a, b in zip(tokens, tokens[length:], strict=False)):
            count = len(list(run))
            if recurs and count // length + 1 >= MIN_LOOP_COPIES:
                yield [range(first, first + length) for first in range(start, start + count + 1, length)]
            start += count


def skips(text: str, other: str) -> bool:
    """Returns whether `text` lacks a passage that `other` has, and is shorter by that much."""
    words, others = plain_words(text), plain_words(other)
    changes = SequenceMatcher(None, words, others, autojunk=False).get_opcodes()
    has_gap = any(to - since >= MIN_SKIPPED_WORDS + 2 * (end - start) for _, start, end, since, to in changes)
    return has_gap and len(others) - len(words) >= MIN_SKIPPED_WORDS


def shares_words(prompt: str, text: str) -> bool:
    return not set(plain_words(prompt)).isdisjoint(plain_words(text))


def echoes(prompt: str, text: str, unprompted: str) -> bool:
    """Returns whether `text` has words of the prompt where the text without a prompt has nothing like them."""
    terms, words, others = set(plain_words(prompt)), plain_words(text), plain_words(unprompted)
    for _, start, end, other_start, other_end in SequenceMatcher(None, words, others, autojunk=False).get_opcodes():
        written, heard = "".join(words[start:end]), "".join(others[other_start:other_end])
        if 2 * sum(len(word) for word in words[start:end] if word in terms) <= len(written):
            continue
        shorter, longer = sorted([len(written), len(heard)])
        if longer > MAX_RESPELLING_FACTOR * max(shorter, 1):
            return True
        if len(written) >= MIN_LIST_LETTERS and SequenceMatcher(None, written, heard).ratio() < MIN_LIST_SIMILARITY:
            return True
    return False


def plain_words(text: str) -> list[str]:
    """Returns the words in lowercase and without punctuation. Each letter of a script without spaces is a word."""
    spaced = (" " if unicodedata.category(c)[0] in "PS" else f" {c} " if is_unspaced(c) else c for c in text.casefold())
    return "".join(spaced).split()


def is_unspaced(character: str) -> bool:
    """Returns whether a character belongs to a script that has no spaces between words, or to its punctuation."""
    scripts = "CJK|IDEOGRAPHIC|FULLWIDTH|HIRAGANA|KATAKANA|THAI|LAO|KHMER|MYANMAR|TIBETAN"
    return re.match(rf"({scripts})\b", unicodedata.name(character, "")) is not None
