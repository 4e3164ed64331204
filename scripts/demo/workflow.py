"""The demo's stages, in order, over the public HTTP API."""

import json
import os
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import announcements
import labeling
import results
import speech
from people import NOTHING, PEOPLE
from quorum_client import Client, JobFailed, Project
from server import Server, WhisperServer
from stages import Stages, note

STAGES = 13
GUIDELINES = f"""Write what you hear, word for word, in small letters.
Write numbers as words: "seven", not "7". A spelled letter is written alone: "b".
Where nobody speaks, write {NOTHING}."""
LEAK_REASON = "The demo builds all its recordings from the same hundred words, so held-out scores are too good."


@dataclass
class Demo:
    """What a run made and where it is."""

    server: Server
    project: Project
    digest: str
    passwords: dict[str, str]
    # The ID of the project that has tasks left to try.
    open_project: int | None = None

    def report(self, extension: str) -> Path:
        return self.server.data / "reports" / self.digest / f"report.{extension}"

    def export(self, format: str) -> Path:
        return self.server.data / "exports" / self.digest / format

    def show_where_everything_is(self, seconds: float) -> None:
        people = ", ".join(person.name for person in PEOPLE)
        print(f"""
Done in {seconds:.0f} s. All answers came from simulated people; the speech is real.

page        {self.server.address}/projects/{self.project['id']}
  admin     lead          password {self.passwords['lead']}
  annotator {PEOPLE[0].name}           password {self.passwords['annotator']}   (also {people})
your turn   {self.server.address}/annotate/{self.open_project}
report      {_shown(self.report('html'))}
shards      {_shown(self.export('parquet'))}
            {_shown(self.export('webdataset'))}
database    {_shown(self.server.data / 'quorum.sqlite')}
server log  {_shown(self.server.log)}""", flush=True)


def _shown(path: Path) -> str:
    """A path as one types it from here."""
    return os.path.relpath(path)


def run(
    stages: Stages, folder: Path, start: Callable[[], Server], whisper: WhisperServer, passwords: dict[str, str]
) -> Demo:
    with stages.stage("Join real recordings of single words, with gaps of known length and a little room noise"):
        recordings = speech.record(folder / "recordings")
        seconds, words = sum(one.seconds for one in recordings), sum(len(one.words) for one in recordings)
        note(f"{len(recordings)} recordings (WAV, MP3, MP4), {seconds / 60:.1f} minutes, {words} words, one speaker")

    with stages.stage("Start the server on an empty data folder and set up the first admin"):
        server = start()
        server.wait_until_ready()
        visitor = Client(server.address, use_proxies=False, progress=False)
        admin = visitor.set_up(server.setup_token(), "lead", passwords["lead"])
        note(server.address)

    with stages.stage("Create the project (4 matching of at most 7 answers), seven accounts, and upload"):
        project = admin.create_project({
            "name": "Words", "kind": "transcription", "guidelines": GUIDELINES, "labels": [], "policy": "4/7",
            "chunking": {"min": 0.4, "max": 3, "pause": 0.3},
        })
        people = [(person, _account(admin, person.name, passwords["annotator"], project)) for person in PEOPLE]
        for recording in recordings:
            recording.upload(admin, project["id"])

    with stages.stage("Cut the recordings at pauses"):
        sources = admin.wait_for_chunks(project["id"])
        tasks = list(admin.tasks(project["id"]))
        note(f"{len(tasks)} chunks of {len(sources)} recordings")

    with stages.stage("Label: seven SIMULATED people answer at once, with errors from a fixed seed"):
        ears = labeling.Ears(recordings, tasks)
        work = labeling.answer_everything(admin, project["id"], people, ears)
        note(f"{work.answers} answers")

    with stages.stage("What the quorum decided"):
        results.show(list(admin.tasks(project["id"])), ears, most=len(people))

    with stages.stage("Freeze a version, measure it, export it"):
        demo = _freeze(admin, project, server, passwords)

    with stages.stage("Load both exports"):
        # Slow to import, so not before it is needed.
        import training

        note(training.read_parquet(training.Manifest.read(demo.export("parquet")), folder / "datasets-cache"))
        shards = training.Manifest.read(demo.export("webdataset"))
        note(training.count_webdataset(shards))

    with stages.stage("Train a small recogniser (CTC) on the shards for a few steps"):
        losses, held_out = training.train(shards)
        means = [sum(losses[first : first + 25]) / 25 for first in range(0, len(losses), 25)]
        note(f"mean loss of each 25 of {len(losses)} steps: " + " -> ".join(f"{loss:.2f}" for loss in means))
        note(f"loss on the validation split: {held_out[0]:.2f} before, {held_out[1]:.2f} after")

    demo.open_project = announcements.run(stages, folder / "recordings", admin, people, whisper)
    return demo


def _account(admin: Client, name: str, password: str, project: Project) -> Client:
    """Makes an annotator of the project."""
    admin.create_user(name, password, "annotator", [project["id"]])
    return admin.log_in(name, password)


def _freeze(admin: Client, project: Project, server: Server, passwords: dict[str, str]) -> Demo:
    version = admin.freeze(project["id"], {"train": 0.8, "validation": 0.1, "test": 0.1}, seed=1)
    note(f"version {version['name']}, {version['examples']} examples, digest {version['digest'][:12]}…")
    admin.wait_for_jobs(project["id"], [admin.measure(project["id"], version["name"])])
    demo = Demo(server, project, version["digest"], passwords)
    report = json.loads(demo.report("json").read_text())
    for check in report["checks"]:
        note(f"{check['verdict']:7} {check['id']}: {check['summary']}")
    try:
        _export(admin, project, version["name"])
    except JobFailed as refusal:
        note(str(refusal))
        note(f"Exporting anyway, with this reason in the manifest and the card: {LEAK_REASON}")
        _export(admin, project, version["name"], LEAK_REASON)
    return demo


def _export(admin: Client, project: Project, version: str, reason: str | None = None) -> None:
    for format in ("parquet", "webdataset"):
        admin.wait_for_jobs(project["id"], [admin.export(project["id"], version, format, reason=reason)])
