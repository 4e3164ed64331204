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
    with stages.stage("Let Whisper draft a noisy recording, and the SIMULATED people correct it (2 of 3 must agree)"):
        project = admin.create_project({
            "name": "Noisy line", "kind": "transcription", "guidelines": GUIDELINES, "labels": [], "policy": "2/3",
            "chunking": {"min": 1, "max": 6, "pause": 0.6},
        })["id"]
        for person, _ in people:
            admin.add_member(project, person.name, "annotator")
        _connect(admin, project, whisper)
        first, left_to_label = speech.noisy_line(folder)
        _upload(admin, project, first)
        ears = labeling.Ears([first], list(admin.tasks(project)))
        work = labeling.answer_everything(admin, project, people, ears)
        results.show_word_errors(list(admin.tasks(project)), ears, work.drafts)
        if work.drafts:
            note("The model's errors are real. How many people overlook is an assumption of the simulation.")
        _upload(admin, project, left_to_label)
    return project


def _connect(admin: Client, project: int, whisper: WhisperServer) -> None:
    try:
        url = whisper.wait_until_ready()
    except ServerError as error:
        note(f"No model, so the demo goes on WITHOUT DRAFTS: {textwrap.shorten(str(error), 160, placeholder=' …')}")
        note(f"See {os.path.relpath(whisper.log)}. You can connect your own model on the project's Model page.")
        return
    admin.api.connect_model(project, {"api": "transcriptions", "url": url, "name": whisper.MODEL})


def _upload(admin: Client, project: int, recording: speech.Recording, seconds: float = 300) -> None:
    """Uploads a recording, and waits for its chunks and for the model's run that they start."""
    recording.upload(admin, project)
    admin.wait_for_chunks(project, seconds)
    deadline = time.monotonic() + seconds
    while run := next(admin.api.iter_model_runs(project), None):
        if run["state"] == "done":
            return
        if run["state"] not in ("queued", "running"):
            raise JobFailed(f"the model's run has {run['state']}: {run['problem']}")
        if time.monotonic() > deadline:
            raise TimedOut(f"the model's run is not done after {seconds:.0f} s: {run['problem'] or 'it is slow'}")
        time.sleep(0.2)
