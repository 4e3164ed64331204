"""`quorum consensus` on RTTM files."""

import json
import random
import subprocess

import pytest

from support.program import quorum_binary
from support.recorded import recorded


def rttm(*turns, recording="call") -> str:
    return "".join(f"SPEAKER {recording} 1 {a:.3f} {b - a:.3f} <NA> <NA> {who} <NA> <NA>\n" for a, b, who in turns)


def meetings(seed: int, names="abcde") -> str:
    """Two recordings, heard with errors. Turns overlap, also those of one speaker."""
    truth, noise, text = random.Random(0), random.Random(seed), ""
    for recording in ("one", "two") * 40:
        start, length, who = truth.uniform(0, 90), truth.uniform(0.1, 4), truth.choice(names[:4])
        start += noise.random()
        text += rttm((start, start + length, noise.choice(names) if noise.random() < 0.3 else who), recording=recording)
    return text


@pytest.fixture
def vote(tmp_path):
    def run(texts, *options, gold=None, status=0):
        files = [f"{number}.rttm" for number in range(len(texts))]
        for name, text in zip([*files, "gold.rttm"], [*texts, gold or ""], strict=True):
            (tmp_path / name).write_text(text)
        command = [quorum_binary(), "consensus", *files, "--out", "out.rttm", "--json", "-", *options]
        command += ["--gold", "gold.rttm"] if gold else []
        done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
        assert done.returncode == status, done.stderr
        return done.stderr if status else ((tmp_path / "out.rttm").read_text(), json.loads(done.stdout))

    return run


@recorded
def pyannote_errors(reference: str, hypothesis: str, collar: float) -> dict:
    from io import StringIO

    from pyannote.core import Segment, Timeline
    from pyannote.database.util import load_rttm
    from pyannote.metrics.diarization import DiarizationErrorRate

    metric, found = DiarizationErrorRate(), load_rttm(StringIO(hypothesis))
    for name, turns in load_rttm(StringIO(reference)).items():
        scored = metric.extrude(Timeline([Segment(0, 1000)]), turns, collar=collar)
        metric(turns.support(), found[name].support(), uem=scored)
    parts = {"speech": "total", "missed": "missed detection", "false_alarm": "false alarm", "confusion": "confusion"}
    return {"der": abs(metric)} | {ours: metric[theirs] for ours, theirs in parts.items()}


@pytest.mark.slow_variants
@pytest.mark.parametrize("collar", [0, 0.25])
def test_the_errors_are_those_of_pyannote(vote, collar):
    gold, *inputs = map(meetings, range(1, 5))
    result, report = vote(inputs, "--collar", str(collar), gold=gold)
    scores = [report["gold"]["result"], *report["gold"]["inputs"]]
    for text, score in zip([result, *inputs], scores, strict=True):
        del score["file"]
        assert score == pytest.approx(pyannote_errors(gold, text, collar))
    assert scores[0]["der"] < sum(score["der"] for score in scores[1:]) / 3


def test_names_and_orders_change_nothing(vote):
    inputs = [meetings(seed) for seed in range(1, 5)]
    names = ["edcba", "54321", [f"Speaker {n}" for n in range(5)], "cabed"]
    renamed = ["".join(meetings(seed, own).splitlines(True)[::-1]) for seed, own in enumerate(names, 1)]
    assert vote(inputs)[0] == vote(renamed[::-1])[0] != ""
    first, second = (vote([*files[:2], inputs[0]], "--policy", "2/3")[0] for files in (inputs, renamed))
    assert first == second != ""


def test_speech_without_a_majority_goes_to_the_best_confirmed_speaker(vote):
    inputs = [rttm((0, 10, "a"), (10, 20, "b"), (20, 30, "c"), (30, 31, who)) for who in "abc"]
    inputs[0] += rttm((40, 41, "a"))
    inputs[1] += rttm((50, 51, "b"))
    assert vote(inputs)[0] == rttm((0, 10, "S1"), (10, 20, "S2"), (20, 31, "S3"))
    # A quorum does not guess the speaker, so the recording stays unsettled.
    assert vote(inputs, "--policy", "2/3")[0] == ""


@pytest.mark.slow
def test_what_is_missing_or_unsettled_is_told(vote):
    inputs = [rttm((n * 5, n * 5 + 4, "a")) for n in range(3)]
    inputs[0] += rttm((0, 2, "a"), (3, 3, "b"), recording="extra")
    result, report = vote(inputs, gold=inputs[1] + rttm((0, 1, "a"), recording="unheard"))
    assert result == rttm((0, 2, "S1"), recording="extra")
    assert [file["missing"] for file in report["inputs"]] == [[], ["extra"], ["extra"]]
    for words in ("no length", "missing from 2.rttm", "not scored: extra", "not scored: unheard"):
        assert words in " ".join(report["notes"])
    result, report = vote(inputs, "--policy", "2/3")
    assert (result, report["contested_recordings"], report["open_recordings"]) == ("", ["call"], ["extra"])


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("others", "options", "words"),
    [
        ([rttm((0, 1, "a"), (5, 2, "a"))], [], "1.rttm: line 2"),
        (["SPEAKER call 1 nan 1 <NA> <NA> a\n"], [], "1.rttm: line 1"),
        ([";; nothing\n"], [], "no SPEAKER lines"),
        ([rttm((0, 1, "a"), recording="call.wav")], [], "call, call.wav"),
        ([rttm(*((n, n + 1, n) for n in range(501)))], [], "501 speakers"),
        ([], [], "2 to 101"),
        ([], ["0.rttm"], "given twice"),
        ([], ["votes.csv"], "is a table"),
        ([""], ["--method", "mace"], "--method is for tables"),
        ([""], ["--collar", "1"], "--gold"),
        ([""], ["--out", "1.rttm"], "also used"),
    ],
)
def test_refusals(vote, others, options, words):
    assert words in vote([rttm((0, 1, "a")), *others], *options, status=2)
