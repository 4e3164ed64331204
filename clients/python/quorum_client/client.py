"""The client: convenience methods for the common workflow, built on the generated `api`.

In the examples, `client` is logged in as an admin, and `project` is the id of a project with two settled tasks, one
open task and a version `v1`.
"""

import io
import os
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any, cast

from . import waiting
from .api import API
from .api.schemas import Imported
from .errors import ProxyLimit, QuorumError
from .exports import save_export
from .models import (
    Answer,
    Job,
    JobState,
    Progress,
    Project,
    ProjectDraft,
    Ratios,
    Served,
    Source,
    Submission,
    Task,
    TaskState,
    Version,
)
from .progress import progress_bar
from .transport import Transport
from .tus import upload_resumably


class Client:
    """A connection to a server as one user or program. Methods raise `QuorumError`."""

    def __init__(
        self, address: str, token: str | None = None, *, timeout: float = 120, use_proxies: bool = True,
        retries: int = 3, progress: bool | None = None, basic_auth: tuple[str, str] | None = None,
    ) -> None:
        """`address` is the server's base URL, such as `http://127.0.0.1:8080`. `timeout` is in seconds per request.

        With `use_proxies=False`, proxy settings in the environment are ignored. `retries` limits consecutive retries
        of a request. Progress bars need tqdm; by default they appear only in a terminal or notebook.
        `basic_auth` is the name and password for a reverse proxy with Basic authentication.

        >>> Client(address, token, retries=8, progress=False).is_ready()
        True
        """
        self._transport = Transport(address, token, timeout, use_proxies, retries, progress, basic_auth=basic_auth)
        #: One typed method for each call of the HTTP API.
        self.api = API(self._transport)

    def __repr__(self) -> str:
        return f"Client({self.address!r})"

    @property
    def address(self) -> str:
        return self._transport.address

    @property
    def token(self) -> str | None:
        return self._transport.token

    def with_token(self, token: str) -> "Client":
        """Returns a client for the same server with another token.

        >>> created = client.api.create_token({"name": "nightly", "scopes": ["read"]})
        >>> client.with_token(created["token"]).project(project)["kind"]
        'classification'
        """
        transport = self._transport
        return Client(
            transport.address, token, timeout=transport.timeout, use_proxies=transport.use_proxies,
            retries=transport.retries, progress=transport.progress, basic_auth=transport.basic_auth,
        )

    def call(self, method: str, path: str, body: Any = None, **query: object) -> Any:
        """Makes an untyped call. `path` is relative to `/api/v1`.

        >>> len(client.call("GET", f"/projects/{project}/tasks", state="open")["tasks"])
        1
        """
        return self._transport.request(method, "/api/v1" + path, body, query).body

    # Service and accounts

    def is_ready(self) -> bool:
        """Whether the server is up and can reach its database.

        >>> client.is_ready()
        True
        """
        try:
            self.api.check_readiness()
        except QuorumError:
            return False
        return True

    def set_up(self, token: str, name: str, password: str) -> "Client":
        """Creates the first admin and returns a client that is logged in as them.

        >>> admin = Client(address).set_up(Path("quorum-data/setup-token").read_text(), "lead", password)
        >>> admin.projects()
        []
        """
        session = self.api.create_first_admin({"token": token.strip(), "name": name, "password": password})
        return self.with_token(cast(str, session["token"]))

    def log_in(self, name: str, password: str) -> "Client":
        """Returns a new client that is logged in as this user.

        >>> lead = Client(address).log_in("lead", password)
        >>> lead.api.get_session()["user"]["name"]
        'lead'
        """
        session = self.api.create_session({"name": name, "password": password})
        return self.with_token(cast(str, session["token"]))

    def create_user(self, name: str, password: str, role: str, projects: Iterable[int] = ()) -> None:
        """Creates an account. `role` is `admin`, `member`, or the user's role in `projects`, such as `annotator`.

        >>> client.create_user("ada", password, "annotator", [project])
        >>> client.log_in("ada", password).project(project)["role"]
        'annotator'
        """
        account = {"name": name, "password": password, "role": role}
        ids = list(projects)
        self.api.create_user(unchecked(account | {"projects": ids} if ids else account))

    def add_member(self, project: int, name: str, role: str) -> None:
        """Gives an existing user a role in a project.

        >>> client.create_user("ben", password, "member")
        >>> client.add_member(project, "ben", "reviewer")
        """
        self.api.add_member(project, {"name": name, "role": unchecked(role)})

    # Projects and uploads

    def projects(self) -> list[Project]:
        """Returns the projects that the caller can see.

        >>> project in [each["id"] for each in client.projects()]
        True
        """
        return self.api.list_projects()["projects"]

    def create_project(self, draft: ProjectDraft) -> Project:
        """Creates a project.

        >>> client.create_project({"name": "Calls", "kind": "transcription", "policy": "4/7"})["answer_shape"]
        'text'
        """
        return self.api.create_project(unchecked(draft))

    def project(self, project: int) -> Project:
        """Returns a project's settings.

        >>> client.project(project)["labels"]
        ['good', 'bad']
        """
        return self.api.get_project(project).value

    def edit_project(self, project: int, changes: dict[str, Any]) -> Project:
        """Changes settings, such as `{"policy": "3/5"}`. Raises `Refusal` (412) on a concurrent change.

        `changes` is a JSON Merge Patch: omitted settings are kept, and None restores the default.

        >>> client.edit_project(project, {"policy": "3/5"})["policy"]
        '3/5'
        """
        etag = self.api.get_project(project).etag
        return self.api.update_project(project, unchecked(changes), if_match=etag).value

    def progress(self, project: int) -> Progress:
        """Counts a project's files, tasks and answers.

        >>> client.progress(project)["tasks"]["settled"]
        2
        """
        return cast(Progress, self.api.get_progress(project))

    def upload(
        self, project: int, file: str | os.PathLike[str] | bytes, *, filename: str | None = None,
        group: str | None = None, language: str | None = None, licence: str | None = None, consent: str | None = None,
        resumable: bool = False,
    ) -> Source:
        """Uploads a recording or text, given as a path or as bytes with a `filename`. For tables, see `import_table`.

        With `resumable`, the file is sent in pieces, and a retry continues where the connection broke. A file that
        is too large for a reverse proxy is always sent that way.

        >>> client.upload(project, "review.txt", group="author-1", language="en")["filename"]
        'review.txt'
        """
        if filename is None:
            if isinstance(file, bytes):
                raise QuorumError("bytes have no name; give a filename")
            filename = Path(file).name
        details = {"group": group, "language": language, "licence": licence, "consent": consent}
        with io.BytesIO(file) if isinstance(file, bytes) else open(file, "rb") as opened:
            if not resumable:
                with suppress(ProxyLimit):
                    return self.api.upload_source(project, opened, filename=filename, **unchecked(details))
                opened.seek(0)
            return upload_resumably(self._transport, project, opened, {"filename": filename, **details})

    def import_table(self, project: int, path: str | os.PathLike[str], **options: str) -> Imported:
        """Imports items, predictions, answers or gold labels. `options` are those of `api.import_file`.

        >>> client.import_table(project, "reviews.csv", text_column="review")["items"]
        2
        """
        with open(path, "rb") as file:
            return self.api.import_file(project, file, **unchecked({"filename": Path(path).name, **options}))

    def sources(self, project: int) -> list[Source]:
        """Returns the uploaded and imported files.

        >>> [(source["filename"], source["state"]) for source in client.sources(project)]
        [('items.csv', 'ready')]
        """
        return self.api.list_sources(project)["sources"]

    def wait_for_chunks(self, project: int, seconds: float | None = 90) -> list[Source]:
        """Waits until every upload is chunked. Raises `JobFailed` if one fails, and `TimedOut` after `seconds`.

        >>> source = client.upload(project, "review.txt")
        >>> {source["state"] for source in client.wait_for_chunks(project, seconds=600)}
        {'ready'}
        """
        with progress_bar(self._transport.progress, "Chunking") as show_progress:
            return waiting.wait_for_chunks(self.api, project, seconds, show_progress)

    # Labeling

    def take(self, project: int) -> Served | None:
        """Leases the caller's next task. Returns None if there is none right now.

        >>> client.take(project)["task"]["chunk"]["text"]
        'Works as described'
        """
        return cast(Served | None, self.api.take_task(project))

    def answer(self, served: Served, answer: Answer) -> Submission:
        """Submits the answer to a task from `take`.

        >>> while served := client.take(project):
        ...     print(client.answer(served, "good")["task_state"])
        settled
        """
        return cast(Submission, self.api.submit_answer(served["assignment"]["id"], {"answer": unchecked(answer)}))

    def skip(self, served: Served) -> None:
        """Leaves a task from `take` to other annotators.

        >>> client.skip(client.take(project))
        >>> client.take(project) is None
        True
        """
        self.api.skip_task(served["assignment"]["id"])

    def tasks(self, project: int, state: TaskState | None = None) -> Iterator[Task]:
        """Yields all tasks with their answers, fetching pages as needed.

        >>> {task["chunk"]["text"]: task["consensus"]["label"] for task in client.tasks(project, "settled")}
        {'Great sound': 'good', 'Broke in a week': 'bad'}
        """
        return cast(Iterator[Task], self.api.iter_tasks(project, state=state))

    # Versions, reports and exports

    def versions(self, project: int) -> list[Version]:
        """Returns the frozen versions.

        >>> [version["name"] for version in client.versions(project)]
        ['v1']
        """
        return self.api.list_versions(project)["versions"]

    def freeze(
        self, project: int, ratios: Ratios | None = None, seed: int = 0, *, keep_splits: bool = False
    ) -> Version:
        """Freezes the settled tasks into a version, divided into splits by `ratios`.

        With `keep_splits`, items keep the splits that they were imported with.

        >>> version = client.freeze(project, {"train": 0.5, "validation": 0, "test": 0.5}, seed=1)
        >>> version["name"], version["examples"]
        ('v2', 2)
        """
        request = {"seed": seed, "ratios": ratios, "keep_splits": keep_splits or None}
        return self.api.freeze_version(project, unchecked({k: v for k, v in request.items() if v is not None}))

    def measure(self, project: int, version: str) -> Job:
        """Starts the job that creates a version's `report`.

        >>> client.measure(project, "v1")["kind"]
        'measure'
        """
        return self.api.measure_version(project, version)

    def export(self, project: int, version: str, format: str, **options: Any) -> Job:
        """Starts a job that checks a version and exports it. `options` are the fields of `ExportVersionRequest`.

        A failed leakage check fails the job, unless you accept it with a `reason`. `fail_on` chooses other checks.

        >>> job = client.export(project, "v1", "parquet", columns=["weight"])
        >>> client.wait_for_jobs(project, [job])
        >>> client.download_export(project, "v1", job, "weighted")["rows"]
        2
        """
        given = {name: value for name, value in {"format": format, **options}.items() if value is not None}
        return self.api.export_version(project, version, unchecked(given))

    def report(self, project: int, version: str) -> dict[str, Any]:
        """Returns the report, once the job from `measure` is done.

        >>> client.wait_for_jobs(project, [client.measure(project, "v1")])
        >>> {check["id"]: check["verdict"] for check in client.report(project, "v1")["checks"]}["duplicates.exact"]
        'pass'
        """
        return cast(dict[str, Any], self.api.get_report(project, version))

    def download_export(
        self, project: int, version: str, format: str | Job, folder: str | os.PathLike[str]
    ) -> dict[str, Any]:
        """Downloads a finished export into a new folder, verifies every file's hash, and returns the manifest.

        For an export with options, pass its job or its `export_name` as `format`.
        The folder appears only when it is complete.

        >>> client.wait_for_jobs(project, [client.export(project, "v1", "jsonl")])
        >>> manifest = client.download_export(project, "v1", "jsonl", "shards")
        >>> Path("shards", manifest["shards"][0]["path"]).exists()
        True
        """
        name = format if isinstance(format, str) else cast(str, format["export_name"])
        manifest: dict[str, Any] = self.api.get_export_manifest(project, version, name)
        download = partial(self.api.get_export_file, project, version, name)
        save_export(manifest, download, Path(folder), self._transport.progress)
        return manifest

    def jobs(self, project: int, state: JobState | None = None) -> list[Job]:
        """Returns up to 1,000 jobs, newest first. `api.iter_jobs` yields all of them.

        >>> client.jobs(project, "failed")
        []
        """
        return self.api.list_jobs(project, state=state, limit=1000)["jobs"]

    def cancel_job(self, project: int, job: int) -> Job:
        """Cancels a job. Raises `Refusal` (409) if it has already ended.

        >>> job = client.export(project, "v1", "parquet")
        >>> client.cancel_job(project, job["id"])["state"]
        'cancelled'
        """
        return self.api.cancel_job(project, job)

    def wait_for_jobs(self, project: int, jobs: Iterable[Job], seconds: float | None = 90) -> None:
        """Waits for these jobs. Raises `JobFailed` if one fails or is cancelled, and `TimedOut` after `seconds`.

        >>> client.wait_for_jobs(project, [client.export(project, "v1", "jsonl")], seconds=600)
        >>> client.jobs(project)[0]["state"]
        'done'
        """
        with progress_bar(self._transport.progress, "Waiting for jobs") as show_progress:
            waiting.wait_for_jobs(self.api, project, {job["id"] for job in jobs}, seconds, show_progress)


def unchecked(value: object) -> Any:
    """Passes a loosely typed argument to a strictly typed `api` method. The server validates it."""
    return value
