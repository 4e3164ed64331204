"""whisper-tiny trains and is scored on what other scripts stop at: long clips, and languages that it cannot name."""

import json
import os
import re
import shutil
import subprocess

import jiwer
import pytest

from support.program import REPOSITORY, quorum_binary
from support.recordings import recording
from support.training import TINY, tiny_whisper
from support.transcribed import Transcribed, tones


def test_nothing_stops_the_training_and_everything_is_counted(site, python_in, tmp_path):
    def run(*arguments, status=0) -> str:
        variables = {"PYTHONPATH": str(REPOSITORY / "clients/python"), "QUORUM_BIN": quorum_binary()}
        done = subprocess.run(
            [python_in("training"), "-m", "quorum_data.whisper", *arguments], env=os.environ | variables, cwd=tmp_path,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        assert done.returncode == status, done.stdout
        return done.stdout

    rows = [
        {"text": "ఈ రోజు వాతావరణం చాలా బాగుంది. " * 12, "language": "Telugu"},
        {"text": "Mba'éichapa reiko", "language": "gn"},
        {"text": "rows[0]"},
        {"text": "a long one", "language": "en", "audio": tones(17)},
    ]
    export = Transcribed(site).add_clips(rows).exported("parquet", features="whisper-80", dtype="float16")
    train = ["train", export, "--model=openai/whisper-tiny", "--output_dir=model", "--max_steps=1"]
    assert "lacks the language gn" in run(*train, "--language=gn", status=1)
    printed = run(*train)
    for words in ("left out 1 of 4", "first 448 tokens of 1", "in gn, which Whisper lacks", "without a language"):
        assert words in printed
    assert "the clips whose language is te sound like" in printed
    model = tmp_path / "model"
    assert len(json.loads((model / "steps-0.jsonl").read_text())["ids"]) == 3
    config = json.loads((model / "generation_config.json").read_text())
    assert json.loads((model / "vocab.json").read_text())["["] not in config["suppress_tokens"]

    printed = run("score", export, "model", "--on=train", "--all-chunks", "--json=scores.json")
    assert f"using {config['stand_in_languages']['gn']} for" in printed and "was trained on 3" in printed
    scores = json.loads((tmp_path / "scores.json").read_text())
    assert scores["models"][0]["missing"] == 1 and scores["scores"][0]["rows"] == 3


def test_score_equals_that_of_captions(site, python_in, tmp_path):
    """The second model is the first without alignment heads, which many tuned models on the Hub lack."""
    bare = shutil.copytree(tiny_whisper(), tmp_path / "bare")
    generation = json.loads((bare / "generation_config.json").read_text())
    del generation["alignment_heads"]
    (bare / "generation_config.json").write_text(json.dumps(generation))
    truth = {"spy-dahdi": "DAHDI", "vm-login": "Comedian Mail Mailbox", "digits/17": "seventeen"}
    (tmp_path / "clips").mkdir()
    for number, key in enumerate(truth):
        (tmp_path / f"clips/{number}.wav").write_bytes(recording([key], 1))
    rows = [{"text": text, "language": "en", "audio": recording([key], 1)} for key, text in truth.items()]
    export = Transcribed(site).add_clips(rows).exported("parquet", features="whisper-80", dtype="float16")

    variables = os.environ | {"PYTHONPATH": str(REPOSITORY / "clients/python"), "QUORUM_BIN": quorum_binary()}
    for command in (
        ["quorum_data.whisper", "score", export, TINY, bare, "--on=train", "--json=scores.json"],
        ["quorum_data", "predict", "clips", f"--model={TINY}", "--language=en", "--captions=srt"],
    ):
        subprocess.run([python_in("training"), "-m", *command], env=variables, cwd=tmp_path, check=True)
    captions = [" ".join((tmp_path / f"clips/{number}.srt").read_text().splitlines()[2:]) for number in range(3)]
    heard = [re.sub(r"[.,?!]", "", text.lower()) for text in captions]
    expected = jiwer.wer([text.lower() for text in truth.values()], heard)
    scores = json.loads((tmp_path / "scores.json").read_text())["scores"]
    assert expected > 0
    assert [score["value"] for score in scores if score["metric"] == "wer"] == pytest.approx([expected] * 2)
