"""`labels.transcripts`: shifted rows, impossible paces, and rows that a recogniser hears otherwise."""

import numpy as np
import pandas as pd
import pytest
import soundfile

from support.cuts import bursts
from support.mapreduce import Job
from support.measure import measure, run
from support.models import ModelServer, transcribe_tones
from support.python_package import quorum_data

CHECK = "labels.transcripts"
RATE = 1000


@pytest.fixture(scope="module")
def clips(tmp_path_factory):
    """Noise that is about as long as its transcripts take to say."""
    folder, dice = tmp_path_factory.mktemp("clips"), np.random.default_rng(0)
    texts = [" ".join("".join(dice.choice(list("abcdefghiklmnop"), 4)) for _ in range(words))
             for words in dice.integers(2, 12, 200)]
    for row, text in enumerate(texts):
        seconds = 0.3 + len(text) / 15 * dice.lognormal(0, 0.12)
        soundfile.write(folder / f"{row}.wav", dice.normal(0, 0.1, int(seconds * RATE)), RATE)
    return pd.DataFrame({"audio": [str(folder / f"{row}.wav") for row in range(200)], "text": texts})


def check(frame, **options):
    return quorum_data.measure(frame, checks=CHECK, **options)[CHECK]


@pytest.mark.slow_variants
@pytest.mark.parametrize(("first", "last", "offset"), [(70, 119, 1), (0, 199, -1), (150, 199, 2)])
def test_a_shift_is_named_even_if_splits_alternate_in_the_file(clips, first, last, offset):
    frame = clips.assign(split=["train", "test"] * 100)
    frame.loc[first:last, "text"] = np.roll(frame.text[first:last + 1], offset)
    found = check(frame)
    (shift,) = found.values["shifts"]
    assert [shift["first"]["row"], shift["last"]["row"]] == pytest.approx([first, last], abs=4)
    assert (found.verdict, shift["offset"], "below" in found.summary) == ("warn", offset, offset > 0)


@pytest.mark.slow
def test_chance_and_sorting_make_no_shift(clips):
    assert check(clips).verdict == check(clips.sort_values("text", key=lambda texts: texts.str.len())).verdict == "pass"
    assert check(clips.assign(text=clips.text.sample(frac=1, random_state=0).to_numpy())).values["shifts"] == []


@pytest.mark.slow
def test_paces_count_syllables_and_leave_out_tags(tmp_path):
    for seconds in (1, 20):
        soundfile.write(tmp_path / f"{seconds}.wav", np.random.default_rng(0).normal(0, 0.1, seconds * RATE), RATE)
    rows = [(1, "word " * 20), (1, "今天天气很好" * 4), (20, "yes"),
            (1, "今天天气很好"), (1, "yes" + " [background noise]" * 5), (20, "[music]")]
    found = check(pd.DataFrame([{"audio": str(tmp_path / f"{name}.wav"), "text": text} for name, text in rows]))
    assert found.rows.kind.to_dict() == {0: "too_fast", 1: "too_fast", 2: "too_slow"}


@pytest.mark.slow
def test_rows_are_judged_against_the_recognisers_usual_errors(clips, tmp_path):
    heard = clips.text.str.replace("[abc]", "z", regex=True).str.upper()
    assert check(clips.assign(pred_text=heard)).verdict == "pass"
    heard[9], heard[0] = "zzz", clips.text[1]
    assert check(clips.assign(pred_text=heard)).rows.score.nlargest().index.tolist() == [9, 0]
    clips.assign(text=heard)[189::-1].to_csv(tmp_path / "heard.csv", index=False)
    summary = check(clips, heard=tmp_path / "heard.csv").summary
    assert "far more in 2 rows" in summary and "/9.wav" in summary and "has nothing for 10 rows" in summary
    deaf = check(clips.assign(mine="thank you"), heard="mine")
    assert (deaf.verdict, len(deaf.rows), "too weak" in deaf.summary) == ("warn", 0, True)


@pytest.mark.slow
@pytest.mark.parametrize("layout", ["paths", "embedded", "segments"])
def test_a_connected_recogniser_listens_once(tmp_path, layout):
    path, data = tmp_path / "tones.wav", tmp_path / "data.parquet"
    path.write_bytes(bursts(6, rate=44_100))
    tones = [f"tone{300 + 100 * index}" for index in range(6)]
    audio = {"bytes": path.read_bytes(), "path": "tones.wav"} if layout == "embedded" else str(path)
    frame = pd.DataFrame({"audio": [audio] * 3, "text": [" ".join(tones)] * 2 + ["quite a different remark"]})
    if layout == "segments":
        third = soundfile.info(path).duration / 3
        frame = frame.assign(offset=[0, third, 2 * third], duration=third)
        frame.loc[:1, "text"] = [" ".join(tones[:2]), " ".join(tones[2:4])]
    frame.to_parquet(data)
    with ModelServer(transcribe_tones) as server:
        for _ in range(2):
            found = check(data, heard=tmp_path / "heard.jsonl", recogniser="tiny", recogniser_endpoint=server.url)
            assert (found.values["recogniser"]["usual_error_rate"], len(server.requests)) == (0, 1)
            assert found.rows.position.tolist() == [2]


@pytest.mark.slow
def test_what_cannot_run_says_so(clips, tmp_path):
    clips.to_parquet(data := tmp_path / "data.parquet")
    assert "neither a column nor a file" in run(data, "--heard", "typo", expect=(2,)).stderr
    assert "takes --heard" in measure(data, "--checks", CHECK)["checks"][0]["summary"]
    (found,) = Job(tmp_path / "job").start(data, "--checks", CHECK).finish().report()["checks"]
    assert (found["verdict"], "only on one machine" in found["summary"]) == ("skipped", True)


@pytest.mark.slow
def test_scrambled_transcripts_of_possible_pace_warn(clips):
    long = clips[clips.text.str.len() > 25]
    found = check(long.assign(text=long.text.sample(frac=1, random_state=0).to_numpy()))
    assert (check(long).verdict, found.verdict, found.values["rows"]) == ("pass", "warn", 0)
