"""The demo's second project: Whisper suggests transcripts of whole sentences, and people correct them."""

import textwrap
import time
from pathlib import Path

import labeling
import results
import speech
from people import NOTHING, Person
from quorum_client import Client, JobFailed, TimedOut
from stages import Stages, note

MODEL = "openai/whisper-tiny.en"
GUIDELINES = f"""Write what you hear, word for word. Case and punctuation do not count.
If a model has suggested a transcript, listen to the end and correct it.
Where nobody speaks, write {NOTHING}."""


def run(stages: Stages, folder: Path, admin: Client, people: list[tuple[Person, Client]]) -> int:
    """Returns the project's ID."""
    with stages.stage("Let Whisper pre-annotate noisy speech, and SIMULATED people correct it (2 of 3 must agree)"):
        project = admin.create_project({
            "name": "Noisy line", "kind": "transcription", "guidelines": GUIDELINES, "labels": [], "policy": "2/3",
            "chunking": {"min": 1, "max": 6, "pause": 0.6},
        })["id"]
        for person, _ in people:
            admin.add_member(project, person.name, "annotator")
        _connect(admin, project)
        first, left_to_label = speech.noisy_line(folder)
        _upload(admin, project, first)
        ears = labeling.Ears([first], list(admin.tasks(project)))
        work = labeling.answer_everything(admin, project, people, ears)
        results.show_word_errors(list(admin.tasks(project)), ears, work.drafts)
        if work.drafts:
            note("The model's errors are real. How many people overlook is an assumption of the simulation.")
        _upload(admin, project, left_to_label)
    return project


def _connect(admin: Client, project: int) -> None:
    admin.api.connect_model(project, {"api": "transcriptions", "name": MODEL})
    # A run without tasks only downloads and loads the model.
    admin.api.start_model_run(project, {})
    try:
        _wait_for_run(admin, project, seconds=180)
    except (JobFailed, TimedOut) as error:
        admin.api.disconnect_model(project)
        note(f"No model, so there are NO SUGGESTIONS: {textwrap.shorten(str(error), 160, placeholder=' …')}")
        note("You can connect a model on the project's Model page.")


def _upload(admin: Client, project: int, recording: speech.Recording, seconds: float = 300) -> None:
    """Uploads a recording, and waits for its chunks and for the model's run that they start."""
    recording.upload(admin, project)
    admin.wait_for_chunks(project, seconds)
    _wait_for_run(admin, project, seconds)


def _wait_for_run(admin: Client, project: int, seconds: float) -> None:
    deadline = time.monotonic() + seconds
    while run := next(admin.api.iter_model_runs(project), None):
        if run["state"] == "done":
            return
        if run["state"] not in ("queued", "running"):
            reason = run["problem"] and (run["problem"]["detail"] or run["problem"]["message"])
            raise JobFailed(f"the model's run has {run['state']}: {reason}")
        if time.monotonic() > deadline:
            raise TimedOut(f"the model's run is not done after {seconds:.0f} s: {run['problem'] or 'it is slow'}")
        time.sleep(0.2)
