"""Inputs and steps that several installation tests share."""

import subprocess
from pathlib import Path

import pandas

from quorum_client import Client
from support.recordings import SOUNDS, recording

SPEECH = SOUNDS / "vm-options.wav"


def reviews() -> pandas.DataFrame:
    """200 rows, of which the last 20 repeat the first."""
    texts = [f"I watched this film {count} times and would happily see it again." for count in range(180)]
    return pandas.DataFrame({"text": texts + texts[:20], "label": ["good", "bad"] * 100})


def checks(report: dict) -> dict[str, dict]:
    return {check["id"]: check for check in report["checks"]}


def encode_speech(path: Path, options: str = "") -> None:
    subprocess.run(["ffmpeg", "-v", "error", "-i", SPEECH, *options.split(), "-t", "5", path], check=True)


def run_every_job(lead: Client, shards: Path) -> None:
    """Has the server chunk a recording of the project Digits, and measure and export its labels as v1."""
    draft = {"name": "Digits", "kind": "transcription", "policy": "1/1", "chunking": {"min": 1, "max": 4, "pause": 0.2}}
    project = lead.create_project(draft)["id"]
    lead.upload(project, recording([f"digits/{digit}" for digit in range(10)], 1), filename="digits.wav", group="Ann")
    lead.wait_for_chunks(project)
    answers = []
    while served := lead.take(project):
        answers.append(f"number {len(answers)}")
        lead.answer(served, answers[-1])
    lead.freeze(project)
    lead.wait_for_jobs(project, [lead.measure(project, "v1"), lead.export(project, "v1", "parquet")])

    assert checks(lead.report(project, "v1"))["duplicates.exact"]["verdict"] == "pass"
    lead.download_export(project, "v1", "parquet", shards)
    assert sorted(pandas.read_parquet(shards / "data")["text"]) == sorted(answers)
