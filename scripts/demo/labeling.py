"""The simulated people at work, all at once, over the API that a browser uses."""

import threading
import time
from dataclasses import dataclass, field

from people import Person
from quorum_client import Client, Task, TimedOut
from speech import Recording


class Ears:
    """What is really said in a task's chunk: found in the recording's own list of sentences, by the chunk's span."""

    def __init__(self, recordings: list[Recording], tasks: list[Task]):
        by_name = {recording.path.name: recording for recording in recordings}
        self._words = {}
        self._chunks = {}
        for task in tasks:
            chunk = task["chunk"]
            recording = by_name[chunk["filename"]]
            self._words[task["id"]] = recording.words_between(chunk["start"], chunk["end"])
            self._chunks[task["id"]] = f"{chunk['filename']}@{chunk['start']:.3f}"

    def words(self, task: int) -> list[str]:
        return self._words[task]

    def chunk(self, task: int) -> str:
        """A name of the chunk that is the same in every run."""
        return self._chunks[task]


@dataclass
class Work:
    """How many answers people gave, and the draft of each task that came with one."""

    answers: int = 0
    drafts: dict[int, str] = field(default_factory=dict)
    finished: threading.Event = field(default_factory=threading.Event)
    failures: list[Exception] = field(default_factory=list)


def answer_everything(
    admin: Client, project: int, people: list[tuple[Person, Client]], ears: Ears, seconds: float = 90
) -> Work:
    """Lets everyone answer until no task is open."""
    work = Work()
    threads = [
        threading.Thread(target=_work, args=(person, client, project, ears, work), daemon=True)
        for person, client in people
    ]
    for thread in threads:
        thread.start()
    deadline = time.monotonic() + seconds
    try:
        while not work.failures:
            progress = admin.progress(project)
            if progress["tasks"]["open"] == 0:
                work.answers = progress["annotations"]
                return work
            if time.monotonic() > deadline:
                raise TimedOut(f"{progress['tasks']['open']} tasks are still open after {seconds:.0f} s")
            time.sleep(0.1)
    finally:
        work.finished.set()
        for thread in threads:
            thread.join(10)
    raise work.failures[0]


def _work(person: Person, client: Client, project: int, ears: Ears, work: Work) -> None:
    """Takes a task, answers it, takes the next. Nothing to take may change: others' answers can differ."""
    try:
        while not work.finished.is_set():
            served = client.take(project)
            if served is None:
                work.finished.wait(0.1)
                continue
            task = served["task"]["id"]
            if draft := served["task"].get("suggestion"):
                work.drafts[task] = draft
                client.answer(served, person.correct(draft, ears.words(task), ears.chunk(task)))
            else:
                client.answer(served, person.answer(ears.words(task), ears.chunk(task)))
    except Exception as error:
        work.failures.append(error)
