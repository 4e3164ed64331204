"""Every kind of child job meets a full disk, a crash and bad input."""

import json
import re
import sqlite3
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from itertools import count

import pytest

from support.active_learning import Desk, tickets
from support.adversity import ChildFault, SmallDisk
from support.corpora import zipped
from support.cuts import bursts, current_tasks, move_end
from support.data_checks import TRAIN, DataCheck, as_csv
from support.erasure import deployment
from support.evaluations import create_evaluated_project
from support.models import ModelServer, ProjectModel, transcribe_tones
from support.planning import Team
from support.server import wait_for
from support.training import Voice

TABLE = as_csv(TRAIN)
ARCHIVE = zipped({"rows.csv": TABLE})
PREDICTIONS = b"id,label\n" + b"".join(b"item-%d,cat\n" % number for number in range(100))
SOUND = bursts(2)
CORPUS = zipped({"a.wav": SOUND, "a.vtt": b"WEBVTT\n\n00:00.000 --> 00:01.000\nGood morning.\n"})
CHUNKING = {"min": 1, "max": 2.5, "pause": 0.2}
JUNK = b"PAR1\0\1\2 and no more"
DISK_FULL = "The server's disk is full"
CRASHED = r"processing crashed \(signal 11\)"


class Jobs:
    """Each method starts one kind of job, and returns its status and message. A refused request raises them."""

    def __init__(self, service):
        self.service = service
        self.site = Team(service.visitor, service.client(), service.data)
        self.numbers = count()
        self.speech = self.site.create_project("Speech", policy="1/1", chunking=CHUNKING)
        self.talks = f"/projects/{self.speech['id']}"
        assert service.upload(self.talks, bursts(4), "talk.wav")["state"] == "ready"
        self.pets = f"/projects/{create_evaluated_project(self.site, 'Pets').id}"

    def _upload(self, content: bytes, extension: str) -> str:
        number = next(self.numbers)
        root = f"/projects/{self.site.create_project(f'Uploads {number}')['id']}"
        return self._outcome(self.service.upload(root, content, f"{number}.{extension}"))

    @staticmethod
    def _outcome(job: dict) -> str:
        return f"{job['state']} {job.get('failure')}"

    def chunk(self, content=SOUND):
        return self._upload(content, "wav")

    def import_upload(self, content=CORPUS):
        return self._upload(content, "zip")

    def import_table(self, content=ARCHIVE):
        self.service.call("POST", f"{self.pets}/imports", content, filename="a.zip", **{"as": "items"})

    def preview(self, content=TABLE):
        self.service.call("POST", f"{self.pets}/import-previews", content, filename="a.csv")

    def recut(self):
        move_end(self.site.lead, current_tasks(self.site.lead, self.speech)[0], 800)

    def measure(self):
        job = self.service.call("POST", f"{self.pets}/versions/v1/report")
        return self._outcome(self.service.finish(self.pets, job))

    def export(self):
        return self._outcome(self.service.export(f"{self.pets}/versions/v1"))

    def unpack(self, content=ARCHIVE):
        DataCheck(self.site.lead, {"a.zip": content})

    def data_check(self, settings=None):
        return self._outcome(DataCheck(self.site.lead, {"a.csv": TABLE}).run(**settings or {}))

    def read_predictions(self, content=PREDICTIONS):
        self.service.call("POST", f"{self.pets}/versions/v1/evaluation", content, filename="a.csv")

    def score_predictions(self, model="base"):
        self.service.call("POST", f"{self.pets}/versions/v1/evaluation", models=model)

    def decode(self, content=SOUND):
        self.site.lead.call("POST", f"/api/v1{self.talks}/lookups/recording", content, "audio/wav")

    def lookup(self):
        self.service.call("POST", f"{self.pets}/lookups/text", {"text": "Is this in the data?"})

    def caption(self, content=SOUND):
        voice = Voice(self.service, f"Captions {next(self.numbers)}", clips=[])
        voice.call("POST", "captions", content, filename="a.wav")
        return self._outcome(voice.captions()[0]["job"])

    def join_chunks(self, damage=None):
        project = self.site.create_project(f"Windows {next(self.numbers)}", policy="1/1", chunking=CHUNKING)
        others = set(self.service.data.rglob("*.flac"))
        assert self.service.upload(f"/projects/{project['id']}", bursts(4), "talk.wav")["state"] == "ready"
        if damage:
            for chunk in set(self.service.data.rglob("*.flac")) - others:
                chunk.write_bytes(damage)
        model = ProjectModel(self.site.lead, project)
        with ModelServer(transcribe_tones) as server:
            model.connect(server.url)
            return json.dumps([model.run(), model.failures()])

    def learn(self):
        desk = Desk(self.site, tickets(200), model=None)
        desk.call("PUT", "classifier", {"features": "words"})
        drawn = desk.complete_sample()
        # A reader keeps SQLite from reusing its log, in which a training could find room on a full disk.
        with closing(sqlite3.connect(self.service.data / "quorum.sqlite")) as reader:
            reader.executescript("PRAGMA wal_checkpoint(TRUNCATE); BEGIN; SELECT count(*) FROM sqlite_schema")
            desk.label([task for task in desk.tickets if task not in drawn][:-10])
            return wait_for(lambda: desk.call("GET", "classifier")["classifier"].get("failure"), "the training to fail")


@dataclass
class Kind:
    run: Callable
    # The command, and its step if it has several.
    command: str
    # Patterns for the status and the message.
    on_full_disk: str
    on_crash: str
    # The bad input and its pattern. The other jobs read only what the server has stored.
    on_bad_input: tuple[object, str] | None = None
    # Whether it writes more than its standard output, and so fails even if that has room.
    writes_files: bool = True


REFUSED, FAILED = f": 507 .*{DISK_FULL}", f"^failed {DISK_FULL}"
NOT_COMPARED = ": 500 .*The comparison failed"
NOT_READ = ": 500 .*Reading the file was stopped or crashed"
DAMAGED = "its file is missing or damaged"
# The run fails, and no task is blamed.
RUN_FAILED = r'"code": "internal_error".*"state": "failed".*, \[\]\]$'
KINDS = [
    Kind(Jobs.chunk, "chunk", FAILED, rf"^failed \d+\.wav: {CRASHED}.*Convert it", (JUNK, r"^failed \d+\.wav: ")),
    Kind(Jobs.import_upload, "import", FAILED, rf"^failed \d+\.zip: {CRASHED}", (JUNK, r"^failed \d+\.zip: ")),
    Kind(Jobs.import_table, "import", REFUSED, f"{NOT_READ}.*Some rows may", (JUNK, ': 422 .*"a.zip: ')),
    Kind(Jobs.preview, "import", REFUSED, NOT_READ, (b"\n", ': 422 .*"a.csv: '), writes_files=False),
    Kind(Jobs.recut, "recut", REFUSED, ": 500 .*could not be written again"),
    Kind(Jobs.measure, "measure", FAILED, f"^failed v1: {CRASHED}"),
    Kind(Jobs.export, "export", FAILED, f"^failed v1: {CRASHED}"),
    Kind(Jobs.unpack, "data-check unpack", REFUSED, f": 422 .*{CRASHED}", (JUNK, ': 422 .*"a.zip: ')),
    Kind(Jobs.data_check, "data-check measure", FAILED, f"^failed .*{CRASHED}", ({"label": "age"}, "^failed .*'age'")),
    Kind(Jobs.read_predictions, "evaluation read", REFUSED, f": 422 .*{CRASHED}", (b"\n", ': 422 .*"a.csv: ')),
    Kind(Jobs.score_predictions, "evaluation score", REFUSED, NOT_COMPARED, ("other", ": 422 .*predicted nothing")),
    Kind(Jobs.decode, "lookup decode", REFUSED, f": 422 .*{CRASHED}", (JUNK, ": 422 .*no audio that can be read")),
    Kind(Jobs.lookup, "lookup compare", REFUSED, NOT_COMPARED, writes_files=False),
    Kind(Jobs.caption, "chunk", FAILED, f"^failed recording: {CRASHED}", (JUNK, "^failed recording: ")),
    # No bad input: it reads only what the step above has just written.
    Kind(Jobs.caption, "predict", FAILED, f"^failed recording: {CRASHED}"),
    Kind(Jobs.join_chunks, "join-chunks", RUN_FAILED, DAMAGED, (JUNK, DAMAGED)),
    # No bad input: it reads only validated tasks and labels. The API has one code for both failures.
    Kind(Jobs.learn, "learn", "^crashed$", "^crashed$"),
    # test_training.py fills the disk and kills Whisper's trainer.
]


def cases():
    for kind in KINDS:
        name = f"{kind.run.__name__} ({kind.command})"
        yield pytest.param(kind, "crash", (), kind.on_crash, id=f"{name}-crash")
        yield pytest.param(kind, "full", (), kind.on_full_disk, id=f"{name}-full disk")
        if kind.writes_files:
            yield pytest.param(kind, "report", (), kind.on_full_disk, id=f"{name}-only room for a report")
        if kind.on_bad_input:
            yield pytest.param(kind, "none", kind.on_bad_input[:1], kind.on_bad_input[1], id=f"{name}-bad input")


@pytest.fixture(scope="module")
def fault(tmp_path_factory) -> ChildFault:
    return ChildFault(tmp_path_factory.mktemp("fault"))


@pytest.fixture(scope="module")
def jobs(tmp_path_factory, fault):
    folder = tmp_path_factory.mktemp("jobs")
    with SmallDisk(folder / "data", "48m"), deployment(folder, "sqlite", **fault.environment) as service:
        yield Jobs(service)


@pytest.mark.slow_variants
@pytest.mark.parametrize("kind, fault_name, arguments, expected", list(cases()))
def test_a_failure_has_the_right_status_and_message(jobs, fault, kind, fault_name, arguments, expected):
    with fault.during(fault_name, kind.command):
        try:
            outcome = kind.run(jobs, *arguments)
        except AssertionError as refusal:
            outcome = str(refusal)
    assert re.search(expected, outcome or "succeeded"), outcome
    assert str(jobs.service.data) not in outcome
    if fault_name == "none":
        assert not re.search(f"{CRASHED}|{DISK_FULL}", outcome)
