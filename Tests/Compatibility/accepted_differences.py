"""A pytest plugin that runs a release's tests, and excuses the assertions that differences.py has marked in them."""

import contextlib
import io
import subprocess
import sys
from pathlib import Path
from typing import get_type_hints, is_typeddict

import differences
import pytest

ACCEPTED = differences.read()
# The numbers of the entries that apply to this release.
MARKED = [int(number) for number in Path(__file__).with_name("marked.txt").read_text().split()]
# The old client has neither today's version nor its calls.
FOR_TODAYS_CLIENT = {
    "test_the_client_installs_alone_with_the_version_of_the_program", "test_every_call_has_its_own_method",
    "test_every_paginated_call_has_an_iterator",
}
WITH_STRICT_CHAT_SERVERS = {"test_chat_servers.py", "test_form_models.py", "test_model_chat.py", "test_model_runs.py"}
# The differences of the running test by their numbers, each with whether its assertion has failed.
has_failed: dict[int, bool] = {}


@contextlib.contextmanager
def excused(number: int):
    try:
        yield
    except (AssertionError, subprocess.CalledProcessError, pytest.fail.Exception):
        if number in has_failed:
            has_failed[number] = True
        elif not ACCEPTED[number].helper:
            raise


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item):
    has_failed.clear()
    for number in MARKED:
        difference = ACCEPTED[number]
        if difference.file == item.path.name and difference.test in (item.name, item.originalname):
            has_failed[number] = False
    result = yield
    if holding := [ACCEPTED[number].assertion for number, failed in has_failed.items() if not failed]:
        pytest.fail(f"remove these from differences.txt, because they hold: {holding}")
    return result


def pytest_collection_modifyitems(config, items):
    # These compare the old repository's files with one another or with generated ones, and use no released interface.
    items[:] = [item for item in items if not is_about_the_repository(item)]
    # The layout and the words of the pages are no interface for programs.
    items[:] = [item for item in items if "chromium" not in item.fixturenames]
    items[:] = [item for item in items if not is_for_a_later_job(item)]
    if config.getoption("--old-client"):
        items[:] = [item for item in items if item.name not in FOR_TODAYS_CLIENT]


def is_about_the_repository(item) -> bool:
    return (
        item.path.parent.name == "repository"
        or item.path.name in ("test_catalogues.py", "test_manual.py", "test_version.py")
        or item.name in ("test_generated_files_are_up_to_date", "test_the_states_are_responses_that_the_api_describes"))


def is_for_a_later_job(item) -> bool:
    """The release's tests list the jobs in today's gallery, but have no answers for the jobs that were added since."""
    gallery = sys.modules.get("support.gallery")
    job = item.callspec.params.get("job") if hasattr(item, "callspec") else None
    return gallery is not None and job in gallery.JOBS and job not in gallery.ANSWERS


def pytest_addoption(parser):
    parser.addoption("--old-client", action="store_true", help="The client is still that of the release.")


@pytest.fixture(autouse=True)
def unknown_fields_are_ignored_by_the_old_client(request, monkeypatch):
    """A release may add fields. Those that the old client knows must still be there, and have their types."""
    if not request.config.getoption("--old-client") or request.path.name != "test_api.py":
        return
    conforms = request.module.conforms

    def known_fields_conform(value, annotation):
        if is_typeddict(annotation) and isinstance(value, dict):
            value = {name: value[name] for name in value.keys() & get_type_hints(annotation).keys()}
        return conforms(value, annotation)

    monkeypatch.setattr(request.module, "conforms", known_fields_conform)


@pytest.fixture(autouse=True)
def a_planted_model_has_files(request, monkeypatch):
    """1.2.0's test inserts only the rows of a trained model, and a backup now refuses a model without its files."""
    if not (plant := getattr(request.module, "plant_speech_results", None)):
        return

    def plant_with_files(service, root):
        plant(service, root)
        [(job,)] = service.sql("SELECT job FROM training")
        for key in (f"models/{job}/0/config.json", f"models/{job}/0/model.safetensors"):
            if service.storage:
                service.storage.client.put_object("quorum", f"erased/{key}", io.BytesIO(b"{}"), 2)
            else:
                (service.data / key).parent.mkdir(parents=True, exist_ok=True)
                (service.data / key).write_bytes(b"{}")

    monkeypatch.setattr(request.module, "plant_speech_results", plant_with_files)


@pytest.fixture(autouse=True)
def chat_models_are_asked_for_no_reasons(request, monkeypatch):
    """The stand-in servers up to 1.2.0 expect a schema without a reason. The changelog names these options."""
    if kinds := sys.modules.get("support.histories.kinds"):
        answer = kinds.chat_answer
        monkeypatch.setattr(kinds, "chat_answer", lambda kind, fields, text: answer(kind, fields[-1:], text))
    if request.path.name not in WITH_STRICT_CHAT_SERVERS:
        return
    model, predict = (sys.modules.get(f"support.{name}") for name in ("models", "predict"))
    connect = model.ProjectModel.connect
    monkeypatch.setattr(model.ProjectModel, "connect", lambda *given, **more: connect(*given, reasons=False, **more))
    if request.node.name == "test_pictures_are_sent_in_a_trial_and_in_a_run":
        call = request.module.FormTeam.call

        def call_without_reasons(team, name, method, path, *rest, **more):
            rest = [rest[0] | {"reasons": False}] if path.endswith("/model/trials") else rest
            return call(team, name, method, path, *rest, **more)

        monkeypatch.setattr(request.module.FormTeam, "call", call_without_reasons)
    if predict:
        command = predict.Predict.command
        monkeypatch.setattr(predict.Predict, "command", lambda *given: command(*given, "--no-reasons"))
    if run := getattr(request.module, "quorum", None):
        monkeypatch.setattr(
            request.module, "quorum", lambda *given: run(*given, *(["--no-reasons"] if "predict" in given else [])))
