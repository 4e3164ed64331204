"""Frozen versions with timed segments."""

import io
import random

import numpy
import soundfile

from support.exports import LabeledProject
from support.forms import FormTeam

RATE = 22050
TURNS = [{"name": "turns", "kind": "segments"}, {"name": "words", "kind": "transcription", "each": "turns"}]
EVENTS = [{"name": "turns", "kind": "segments", "labels": ["dog bark", "rain"]}]
SAID = [(110, 1230, "S1", "Shall we <start> & go?"), (1010, 2050, "S2", "Yes [cough]"), (2210, 2990, "S1", "Good")]
HEARD = [(110, 1230, "dog bark"), (1010, 2050, "rain")]


def said(row, person):
    """Nobody speaks in the last task. People name the speakers differently, and end 40 ms apart."""
    turns = [{"start": a, "end": b - 20 + 40 * person, "speaker": f"{who} of {person}"} for a, b, who, _ in SAID]
    return {"turns": []} if row == 3 else {"turns": turns, "words": [turn[3] for turn in SAID]}


def heard(row, _person):
    return {"turns": [{"start": a, "end": b, "label": label} for a, b, label in HEARD if row != 3]}


def babble(seed):
    """Two stretches of four seconds with a pause between them, in 24 bits."""
    draw, time = random.Random(seed), numpy.arange(RATE // 10) / RATE
    tones = [sum(numpy.sin(draw.uniform(1e3, 2e4) * time) for _ in range(4)) / 9 for _ in range(80)]
    file = io.BytesIO()
    tones.insert(40, numpy.zeros(RATE))
    soundfile.write(file, numpy.concatenate(tones), RATE, "PCM_24", format="WAV")
    return file.getvalue()


class Meetings(FormTeam):
    """Two recordings of two tasks each, which two people have answered."""

    def __init__(self, site, questions=TURNS, answer=said, files=None, test=0):
        fields = [{"name": "audio", "type": "audio"}]
        super().__init__(site, questions, [], fields, "2/2", chunking={"min": 3, "max": 6, "pause": 0.3})
        self.files = files or {"a.wav": babble(1), "b.wav": babble(2)}
        for name, content in self.files.items():
            site.upload(self.project, name, content)
        rows = [task["id"] for task in self.tasks()]
        assert len(rows) == 4
        for person, name in enumerate(["ann", "bob"]):
            for _ in rows:
                [served] = self.take(name)
                self.send(name, "POST", served, answer(rows.index(served["task"]["id"]), person))
        ratios = {"train": 1 - test, "validation": 0, "test": test}
        self.call("lead", "POST", f"{self.path}/versions", {"ratios": ratios})
        self.export = LabeledProject(site.data, str(self.id), "").export
        self.where = ["--data", site.data, "--project", str(self.id), "--version", "v1"]

    def exported(self, format, out, *options):
        done = self.export(format, out, "--fail-on", "none", *options)
        assert done.returncode == 0, done.stderr
        return out
