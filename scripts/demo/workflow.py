"""The demo's stages, in order, over the public HTTP API."""

import os
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import drafts
import gate
import labeling
import results
import speech
from people import NOTHING, PEOPLE
from quorum_client import Client, Project
from server import Server
from stages import Stages, note

STAGES = 7
GUIDELINES = f"""Write what you hear, word for word. Case and punctuation do not count.
Write numbers as digits: "7", not "seven". Where nobody speaks, write {NOTHING}."""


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
        address, passwords = self.server.address, self.passwords
        print(f"""
Done in {seconds:.0f} s. All answers came from simulated people; the speech is real.

project    {address}/projects/{self.project['id']}   as lead, password {passwords['lead']}
your turn  {address}/annotate/{self.open_project}   as {PEOPLE[0].name}, password {passwords['annotator']}
report     {_shown(self.report('html'))}
shards     {_shown(self.export('parquet').parent)}""", flush=True)


def _shown(path: Path) -> str:
    """A path as one types it from here."""
    return os.path.relpath(path)


def run(
    stages: Stages, folder: Path, start: Callable[[], Server], passwords: dict[str, str]
) -> Demo:
    with stages.stage("Start a server, upload real speech (WAV, MP3, MP4) and cut it at pauses"):
        server = start()
        sittings, highlights = speech.sittings(folder / "recordings")
        recordings = [*sittings, highlights]
        server.wait_until_ready()
        visitor = Client(server.address, use_proxies=False, progress=False)
        admin = visitor.set_up(server.setup_token(), "lead", passwords["lead"])
        project = admin.create_project({
            "name": "Announcements", "kind": "transcription", "guidelines": GUIDELINES, "labels": [], "policy": "4/7",
            "chunking": {"min": 0.8, "max": 4.5, "pause": 0.6},
        })
        for recording in recordings:
            recording.upload(admin, project["id"])
        people = [(person, _account(admin, person.name, passwords["annotator"], project)) for person in PEOPLE]
        admin.wait_for_chunks(project["id"], seconds=300)
        tasks = list(admin.tasks(project["id"]))
        minutes = sum(recording.seconds for recording in recordings) / 60
        note(f"{len(recordings)} recordings, {minutes:.1f} minutes, {len(tasks)} chunks")
        note(f"PLANTED LEAK: {highlights.path.name} repeats one sentence of each other recording")

    with stages.stage("Label: seven SIMULATED people answer, blind to one another, until four agree on every word"):
        ears = labeling.Ears(recordings, tasks)
        labeling.answer_everything(admin, project["id"], people, ears)
        results.show(list(admin.tasks(project["id"])), ears, most=len(people))

    with stages.stage("Freeze a version, and try to export it"):
        gate.show_leak(admin, project["id"])

    with stages.stage(f"Erase {highlights.path.name}; freeze, measure and export again"):
        version = gate.export_without(admin, project["id"], highlights.path.name)
        demo = Demo(server, project, version["digest"], passwords)

    with stages.stage("Load both exports as a training job does"):
        # Slow to import, so not before it is needed.
        import training

        note(training.read_parquet(training.Manifest.read(demo.export("parquet")), folder / "datasets-cache"))
        shards = training.Manifest.read(demo.export("webdataset"))
        note(training.count_webdataset(shards))

    with stages.stage("Train a small ASR model (CTC) on the shards for a few steps"):
        losses, held_out = training.train(shards)
        note(
            f"loss after {len(losses)} steps: {losses[0]:.1f} -> {losses[-1]:.1f} on train, "
            f"{held_out[0]:.1f} -> {held_out[1]:.1f} on validation"
        )

    demo.open_project = drafts.run(stages, folder / "recordings", admin, people)
    return demo


def _account(admin: Client, name: str, password: str, project: Project) -> Client:
    """Makes an annotator of the project."""
    admin.create_user(name, password, "annotator", [project["id"]])
    return admin.log_in(name, password)
