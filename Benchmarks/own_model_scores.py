"""Word errors, loops and paired intervals for `own_model.py`. None of it uses Quorum's own scoring."""

import re
import unicodedata
from collections import Counter
from collections.abc import Sequence

import jiwer
import numpy as np
from scipy import stats

from own_model_data import Recording, Voice

# Errors come in runs, so intervals treat passages of this length as independent, and not words.
PASSAGE_SECONDS = 20
LOOP_COPIES = 4
LOOP = re.compile(rf" ((?:\S+ ){{1,20}}?)\1{{{LOOP_COPIES - 1},}}")


class Scorer:
    """Compares words without case, punctuation and accents, which the scripts use unevenly. `7` equals its word."""

    def __init__(self, voice: Voice):
        self._script = voice.script

    def words(self, text: str) -> list[str]:
        spelled = re.sub(r"\d+", lambda number: f" {self._script.get(f'digits/{number[0]}', number[0])} ", text)
        letters = (letter for letter in unicodedata.normalize("NFKD", spelled) if not unicodedata.combining(letter))
        return re.findall(r"\w+", "".join(letters).lower())

    def errors_by_utterance(self, recording: Recording, transcript: str) -> list[int]:
        """Aligns the whole transcript. An inserted word counts for the utterance of the next spoken word."""
        owners = [index for index, each in enumerate(recording.utterances) for _ in self.words(each.text)]
        truth, heard = (" ".join(self.words(text)) for text in (recording.text, transcript))
        errors = [0] * len(recording.utterances)
        for edit in jiwer.process_words(truth, heard).alignments[0]:
            if edit.type == "insert":
                errors[owners[min(edit.ref_start_idx, len(owners) - 1)]] += edit.hyp_end_idx - edit.hyp_start_idx
            elif edit.type != "equal":
                for owner in owners[edit.ref_start_idx : edit.ref_end_idx]:
                    errors[owner] += 1
        return errors

    def errors_by_passage(self, recording: Recording, transcript: str) -> list[int]:
        errors: Counter[float] = Counter()
        for utterance, count in zip(recording.utterances, self.errors_by_utterance(recording, transcript), strict=True):
            errors[utterance.start // PASSAGE_SECONDS] += count
        return list(errors.values())

    def loops(self, transcript: str) -> int:
        """Counts the phrases that come at least `LOOP_COPIES` times in a row."""
        return len(LOOP.findall(f" {' '.join(self.words(transcript))} "))

    def copies(self, phrase: str, transcript: str) -> int:
        """Counts a phrase by its last word, so that a copy with a misheard word still counts."""
        return self.words(transcript).count(self.words(phrase)[-1])


def paired_difference(errors: Sequence[int], other_errors: Sequence[int], words: int) -> str:
    """Returns the difference of two error rates in points, with Student's 95 % interval over the passages."""
    differences = np.subtract(errors, other_errors) * 100 * len(errors) / words
    mean, margin = differences.mean(), stats.t.ppf(0.975, len(errors) - 1) * stats.sem(differences)
    return f"{mean:+.1f} ({mean - margin:+.1f} to {mean + margin:+.1f})"
