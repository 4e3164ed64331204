"""The fixtures that many tests use: a real server on an empty data folder, a real browser, frozen projects."""

import contextlib
import gc
import json
import os
import shutil
import sys
from urllib.parse import urlsplit

import pytest

from support.browser import PATIENCE, act_like_a_person
from support.browser_contexts import ContextPool
from support.crew import running_crew
from support.exports import FORMATS, LABELS, label_project, manifest_of, speech_uploads, text_uploads
from support.page_bundle import STATIC
from support.postgres import postgres_database
from support.program import REPOSITORY
from support.run_size import SLOWED
from support.server import stopped_ports
from support.site import running_site
from support.speech_projects import freeze_speech_projects
from support.text_projects import freeze_text_projects

CHROMIUM = "/usr/bin/chromium-headless-shell"
# Starting processes, and the messages between them, take much of a test's CPU time.
FEW_PROCESSES = [
    "--disable-gpu", "--in-process-gpu", "--enable-features=NetworkServiceInProcess2",
    "--disable-site-isolation-trials", "--process-per-site", "--renderer-process-limit=1",
]
# Keeps the real timer, because tests replace the page's clock. A keepalive request must leave before its page closes.
DELAY_REQUESTS = """{
  const [send, later] = [fetch, setTimeout];
  const pause = () => new Promise((resume) => later(resume, 20 + 300 * Math.random()));
  window.fetch = (url, options) => (options?.keepalive ? send(url, options) : pause().then(() => send(url, options)));
}"""
# What Chromium reports if a page is still loading something when its test stops the server.
SERVER_GONE = ["net::ERR_CONNECTION_", "net::ERR_EMPTY_RESPONSE", "net::ERR_SOCKET_NOT_CONNECTED", "Failed to fetch"]
# These run first, so that no worker sits idle while another finishes one of them.
SLOW_FILES = {
    "test_adversity.py", "test_chaos.py", "test_desk_page.py", "test_every_page.py", "test_model_runs.py",
    "test_oidc.py", "test_openapi.py", "test_retraining.py", "test_tracing.py",
    "test_tutorials.py", "test_upload_faults.py", "test_webhooks.py",
}


def pytest_configure(config):
    # By default, xdist runs the files with the fewest tests last, and some of those are the slowest.
    config.option.loadscopereorder = False
    # xdist imports the class of each warning that a worker reports.
    sys.path.append(str(REPOSITORY / "clients/python"))
    sys.path.append(str(REPOSITORY / "Benchmarks"))
    # The workers inherit these. They already use every core, so spinning BLAS and OpenMP threads only slow them down.
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    os.environ.setdefault("OMP_WAIT_POLICY", "PASSIVE")
    os.environ["ORT_DISABLE_TELEMETRY"] = "1"
    for plugin in ("support.cpu_time", "support.page_timeouts", "support.spare_time", "support.tiers"):
        config.pluginmanager.import_plugin(plugin)


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items):
    if SLOWED:
        items[:] = [item for item in items if "chromium" in item.fixturenames]
    items.sort(key=lambda item: item.path.name not in SLOW_FILES)


def pytest_collection_finish():
    # Spares the garbage collector the millions of objects of the imported libraries.
    gc.freeze()


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data") as running:
        yield running


@pytest.fixture(scope="module")
def unbundled_site(tmp_path_factory):
    """Serves the pages' sources, so that a test can import a single module."""
    with running_site(tmp_path_factory.mktemp("site") / "data", ["--static", str(STATIC)]) as running:
        yield running


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def site_on_each_database(request, tmp_path_factory):
    with (
        postgres_database() if request.param == "postgres" else contextlib.nullcontext() as url,
        running_site(tmp_path_factory.mktemp("site") / "data", ["--database", url] if url else []) as running,
    ):
        yield running


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def crew(request, tmp_path_factory):
    with running_crew(tmp_path_factory.mktemp("crew"), request.param) as running:
        yield running


@pytest.fixture(params=["sqlite", "postgres"])
def database(request) -> list[str]:
    """Options of `quorum serve` for an empty database."""
    return [] if request.param == "sqlite" else ["--database", request.getfixturevalue("postgres")]


@pytest.fixture
def postgres():
    """The URL of a PostgreSQL database that has tables but no data."""
    with postgres_database() as url:
        yield url


@pytest.fixture
def blank_postgres():
    """The URL of a PostgreSQL database without tables."""
    with postgres_database(migrated=False) as url:
        yield url


@pytest.fixture(scope="module")
def storage(tmp_path_factory):
    """An S3-compatible storage."""
    from support.storage import Storage

    with Storage(tmp_path_factory.mktemp("storage")) as running:
        yield running


@pytest.fixture(scope="session")
def chromium():
    """Debian's Chromium without its own interface, which every new page would have to draw, driven by Playwright."""
    from playwright.sync_api import expect, sync_playwright

    expect.set_options(timeout=PATIENCE)

    if not shutil.which(CHROMIUM):
        pytest.fail(f"{CHROMIUM} is missing; scripts/setup.sh installs it")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=CHROMIUM,
            args=["--no-sandbox", "--autoplay-policy=no-user-gesture-required", *FEW_PROCESSES],
            slow_mo=400 if SLOWED == "test" else 0,
        )
        yield browser
        browser.close()


@pytest.fixture(scope="module")
def browser_contexts(chromium):
    with contextlib.closing(ContextPool(chromium, DELAY_REQUESTS if SLOWED == "requests" else None)) as pool:
        yield pool


@pytest.fixture
def new_page(browser_contexts):
    """Opens pages, each as in a browser of its own, and fails the test over whatever their consoles complain of.

    That covers the content security policy: Chromium reports each violation as an error. `page.expected` takes the
    parts of messages that a test provokes. Pass `is_fresh=True` to start with an empty cache, or to replace the clock,
    which cannot be undone.
    """
    pages = []

    def open_page(base: str, is_fresh: bool = False, **options):
        defaults = {"viewport": {"width": 1280, "height": 900}, "locale": "en-US", "reduced_motion": "reduce"}
        page = browser_contexts.open_page(base, defaults | options, is_fresh)
        page.set_default_timeout(PATIENCE)
        act_like_a_person(page)
        page.complaints = []
        page.expected = []
        page.on("console", lambda message: _note(page, message.type, message.text))
        page.on("pageerror", lambda error: _note(page, "error", str(error)))
        pages.append(page)
        return page

    yield open_page
    for page in pages:
        if urlsplit(page.url).port in stopped_ports:
            page.expected += SERVER_GONE
    complaints = [
        complaint
        for page in pages
        for complaint in page.complaints
        if not any(part in complaint for part in page.expected)
    ]
    for page in pages:
        browser_contexts.release(page.context)
    assert complaints == []


def _note(page, kind: str, text: str) -> None:
    if kind == "error":
        page.complaints.append(text)


@pytest.fixture(scope="session")
def speech(tmp_path_factory):
    """Recordings transcribed with quorum 2/3; on every other one the second person mishears, and a third is asked."""

    def answer(task, person):
        right = f"Example number {task['id']}."
        if person == 1:
            return right if int(task["id"]) % 2 else "something else"
        return right.upper() if person else right.lower()

    data = tmp_path_factory.mktemp("speech") / "data"
    project = {
        "name": "Spoken digits", "kind": "transcription", "guidelines": "Write what you hear.", "labels": [],
        "policy": "2/3", "chunking": {"min": 0.5, "max": 6, "pause": 0.3},
    }
    return label_project(data, project, speech_uploads(), answer)


@pytest.fixture(scope="session")
def texts(tmp_path_factory):
    """Passages classified with quorum 2/3."""

    def answer(task, person):
        return LABELS[len(task["chunk"]["text"]) % 2]

    data = tmp_path_factory.mktemp("texts") / "data"
    project = {
        "name": "Text lengths", "kind": "classification", "guidelines": "Is the length even?", "labels": LABELS,
        "policy": "2/3", "chunking": {"min": 2, "max": 30, "pause": 0.3},
    }
    return label_project(data, project, text_uploads(), answer)


@pytest.fixture(scope="session")
def speech_projects(tmp_path_factory):
    """A frozen project of recordings for each kind, with awkward names, transcripts and sample rates."""
    return freeze_speech_projects(tmp_path_factory.mktemp("speech-projects") / "data")


@pytest.fixture(scope="session")
def text_projects(tmp_path_factory):
    """A frozen project of awkward texts for each kind, and `conversation` for comparisons of chat messages."""
    return freeze_text_projects(tmp_path_factory.mktemp("text-projects") / "data")


@pytest.fixture(scope="session")
def exports(speech, texts, tmp_path_factory):
    """(kind, format) -> the folder of that export."""
    root = tmp_path_factory.mktemp("exports")
    folders = {}
    for kind, project in (("speech", speech), ("text", texts)):
        for format in FORMATS:
            folders[kind, format] = root / kind / format
            done = project.export(format, folders[kind, format], "--json")
            assert done.returncode == 0, done.stderr
            assert json.loads(done.stdout) == manifest_of(folders[kind, format])
    return folders
