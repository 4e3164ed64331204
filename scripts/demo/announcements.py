"""The demo's second project: Whisper writes the drafts of whole sentences, and people correct them."""

import os
import textwrap
import time
from pathlib import Path

import labeling
import results
import speech
from people import NOTHING, Person
from quorum_client import Client, JobFailed, TimedOut
from server import ServerError, WhisperServer
from stages import Stages, note

GUIDELINES = f"""Write what you hear, word for word. Case and punctuation do not count.
If a model has written a draft, listen to the end and correct it.
Where nobody speaks, write {NOTHING}."""


def run(
    stages: Stages, folder: Path, admin: Client, people: list[tuple[Person, Client]], whisper: WhisperServer
) -> int:
    """Returns the project's ID."""
    with stages.stage('Create the project "Announcements" (2 matching of at most 3 answers), and connect a model'):
        project = admin.create_project({
            "name": "Announcements", "kind": "transcription", "guidelines": GUIDELINES, "labels": [], "policy": "2/3",
            "chunking": {"min": 1, "max": 6, "pause": 0.6},
        })["id"]
        for person, _ in people:
            admin.add_member(project, person.name, "annotator")
        _connect(admin, project, whisper)

    with stages.stage("Upload real sentences with added line noise; a connected model drafts each new chunk"):
        first, second = speech.announcements(folder)
        _upload(admin, project, first)

    with stages.stage("Label with the SIMULATED people; word error rates against the speaker's script"):
        ears = labeling.Ears([first], list(admin.tasks(project)))
        work = labeling.answer_everything(admin, project, people, ears)
        results.show_word_errors(list(admin.tasks(project)), ears, work.drafts)
        if work.drafts:
            note("The model's errors are real. How many of them people overlook is an assumption of the simulation.")

    with stages.stage("Leave another recording for you to label"):
        _upload(admin, project, second)
    return project


def _connect(admin: Client, project: int, whisper: WhisperServer) -> None:
    try:
        url = whisper.wait_until_ready()
    except ServerError as error:
        note(f"No model, so the demo goes on WITHOUT DRAFTS: {textwrap.shorten(str(error), 160, placeholder=' …')}")
        note(f"See {os.path.relpath(whisper.log)}. You can connect your own model on the project's Model page.")
        return
    admin.api.connect_model(project, {"api": "transcriptions", "url": url, "name": whisper.MODEL})
    note(f"{whisper.MODEL}, on this machine at {url}")


def _upload(admin: Client, project: int, recording: speech.Recording, seconds: float = 300) -> None:
    """Uploads a recording, and waits for its chunks and for the model's run that they start."""
    recording.upload(admin, project)
    admin.wait_for_chunks(project)
    note(f"{recording.path.name}: {len(recording.words)} sentences, {recording.seconds:.0f} s")
    deadline = time.monotonic() + seconds
    while run := next(admin.api.iter_model_runs(project), None):
        if run["state"] == "done":
            note(f"{run['predicted']} drafts for {run['tasks']} chunks, from {run['usage']['requests']} requests")
            return
        if run["state"] not in ("queued", "running"):
            raise JobFailed(f"the model's run has {run['state']}: {run['problem']}")
        if time.monotonic() > deadline:
            raise TimedOut(f"the model's run is not done after {seconds:.0f} s: {run['problem'] or 'it is slow'}")
        time.sleep(0.2)
