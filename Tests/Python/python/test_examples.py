"""Runs the examples in `Client`'s docstrings against a real server."""

import doctest
from contextlib import ExitStack
from pathlib import Path

import pytest

from quorum_client import Client
from support.server import PASSWORD, Server

METHODS = ["__init__", *(name for name, value in vars(Client).items() if callable(value) and name[0] != "_")]
# The examples of these methods change no project that exists, so they share one.
READING = {
    "__init__", "with_token", "call", "is_ready", "log_in", "projects", "create_project", "project", "progress",
    "sources", "tasks", "versions",
}
# Those of these methods need their own project with a frozen version.
VERSIONED = {"freeze", "measure", "export", "report", "download_export", "jobs", "cancel_job", "wait_for_jobs"}


def first_admin(address, data):
    return Client(address).set_up((data / "setup-token").read_text().strip(), "lead", PASSWORD)


def example_project(client, name, is_frozen):
    draft = {"name": name, "kind": "classification", "labels": ["good", "bad"], "policy": "1/1"}
    project = client.create_project(draft)["id"]
    client.api.import_file(project, b"text\nGreat sound\nBroke in a week\nWorks as described\n", filename="items.csv")
    for label in ("good", "bad"):
        client.answer(client.take(project), label)
    if is_frozen:
        client.freeze(project, {"train": 1, "validation": 0, "test": 0})
    return project


@pytest.fixture(scope="module")
def admin(tmp_path_factory):
    data = tmp_path_factory.mktemp("examples") / "data"
    with Server(data) as visitor:
        yield first_admin(visitor.base, data)


@pytest.fixture(scope="module")
def shared_project(admin):
    return example_project(admin, "shared", is_frozen=True)


@pytest.fixture
def variables(method, admin, shared_project, tmp_path):
    data = tmp_path / "quorum-data"
    with ExitStack() as stack:
        # These need a server that is new, and one that cannot finish a job before it is cancelled.
        if method in ("set_up", "cancel_job"):
            address = stack.enter_context(Server(data, ["--workers", "0"])).base
            if method == "set_up":
                yield {"address": address}
                return
            admin = first_admin(address, data)
        project = shared_project if method in READING else example_project(admin, method, method in VERSIONED)
        yield {"address": admin.address, "token": admin.token, "client": admin, "project": project}


@pytest.mark.slow_variants
@pytest.mark.parametrize("method", METHODS)
def test_example(method, variables, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("review.txt").write_text("The battery lasts all day.")
    Path("reviews.csv").write_text("id,review\n11,Too heavy\n12,Easy to set up\n")
    variables |= {"Client": Client, "Path": Path, "password": PASSWORD}
    example = doctest.DocTestParser().get_doctest(getattr(Client, method).__doc__ or "", variables, method, None, 0)
    result = doctest.DocTestRunner(verbose=False).run(example)
    assert result.attempted and not result.failed
