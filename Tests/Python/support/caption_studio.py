"""A project whose captions are corrected as tasks."""

import webvtt

from support.server import wait_for
from support.training import TINY, Voice

# Several tasks for each chunk of the captions.
SHORT_TASKS = {"min": 0.5, "max": 5, "pause": 0.3}


class Studio(Voice):
    def __init__(self, service, name: str, **settings):
        super().__init__(service, name, clips=[], **{"chunking": SHORT_TASKS} | settings)

    def caption(self, content: bytes, filename: str = "talk.wav", **query) -> int:
        job = self.call("POST", "captions", content, filename=filename, model=TINY, **query)["id"]
        assert self.captions()[-1]["job"]["state"] == "done", self.file(job)
        return job

    def file(self, job: int) -> dict:
        return next(file for file in self.call("GET", "captions")["captions"] if file["id"] == job)

    def correct(self, job: int, content: bytes = b"", **query) -> dict:
        """Returns the file once it has tasks."""
        self.call("POST", f"captions/{job}/tasks", content, **query)
        wait_for(lambda: self.file(job)["tasks"], "the tasks")
        return self.file(job)

    def text(self, job: int, format: str = "txt") -> str:
        return self.download(f"captions/{job}/file?format={format}")[1].decode()

    def words(self, job: int) -> list[str]:
        return self.text(job).split()

    def cues(self, job: int) -> list[tuple[str, str, str]]:
        return [(cue.start, cue.end, cue.text) for cue in webvtt.from_string(self.text(job, "vtt"))]

    def answer(self, write=lambda task: task.get("suggestion", "[silence]"), by: str = "lead") -> dict | None:
        served = self.service.call("POST", f"{self.root}/assignments", by=by)
        if served:
            path = f"/assignments/{served['assignment']['id']}/annotation"
            self.service.call("POST", path, {"answer": write(served["task"])}, by=by)
        return served and served["task"] | {"assignment": served["assignment"]["id"]}

    def answer_all(self, *arguments, **options) -> list[dict]:
        return list(iter(lambda: self.answer(*arguments, **options), None))
