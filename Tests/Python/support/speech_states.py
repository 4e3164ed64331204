"""The states of the speech model's page, as the server's responses, for tests that cannot wait for a training.

`test_speech_page.py` checks them against the API's description. The tutorial's test trains a real model.
"""

BASE = "openai/whisper-base"
OWN = "whisper-base-v1"
INSTALL = "python -m pip install 'quorum-data[training]'"
PLAN = {
    "obstacle": None, "install_command": None, "base_model": BASE, "clips": 212, "seconds": 3840, "min_clips": 5,
    "estimated_seconds": 2400, "uses_gpu": False}
# To answer `model/local`, the server starts Python and looks for the installed packages.
LOCAL = {"install_command": None, "models": [
    {"name": f"openai/whisper-{size}", "megabytes": megabytes, "english_only": size.endswith(".en"),
     "recommended": size == "small", "training": None}
    for size, megabytes in {"tiny": 155, "tiny.en": 155, "base": 295, "small": 971, "large-v3-turbo": 1622}.items()]}
OPENING = "Today we bake a simple loaf, and as on every other morning we"
RESULT = {
    "outcome": "better", "only_these_recordings": False, "clips": 40, "leaked_clips": 0, "words": 1800,
    "errors_before": 270, "errors_after": 126, "fixed_words": 168, "spoiled_words": 24, "base_had_glossary": True,
    "runaways_before": 0, "runaways_after": 0, "runaways": [],
    "terms": [
        {"term": "sourdough", "count": 14, "before": 3, "after": 14, "heard_as": "sour though"},
        {"term": "levain", "count": 11, "before": 5, "after": 10, "heard_as": "the van"},
        {"term": "banneton", "count": 3, "before": 0, "after": 1, "heard_as": None}],
    "improved": [
        {"task": 1, "truth": f"{OPENING} feed the levain first.", "before": f"{OPENING} feed the van first.",
         "after": f"{OPENING} feed the levain first."}],
    "worsened": [{"task": 1, "truth": "Bake it for 40 minutes.", "before": "Bake it for 40 minutes.",
                  "after": "Bake it <b>for</b> 14 minutes."}]}
RUNAWAY = RESULT | {
    "outcome": "unclear", "leaning": "worse", "errors_after": 690, "runaways_after": 1,
    "runaways": [{"task": 1, "truth": "Fold it four times.", "before": "Fold it four times.",
                  "after": "Fold it " + "four-" * 200, "model": "trained"}],
    "without_runaways": {"outcome": "better", "clips": 39, "words": 1796, "errors_before": 270, "errors_after": 126}}
LEAK = {
    "verdict": "fail", "fail_on": "leakage", "checks": [{"id": "leakage.audio", "summary": "", "verdict": "fail"}],
    "failures": [{"check": "leakage.audio", "examples": [], "summary": ""}]}


def job(id: int, kind: str, state: str, **fields) -> dict:
    empty = dict.fromkeys(
        ["checks", "export_name", "failure", "format", "gate", "options", "result", "source", "stage", "verdict"])
    return empty | {
        "id": id, "kind": kind, "state": state, "attempt": 1, "progress": 0, "version": "v1",
        "place": 1 if state == "queued" else None, "waits_for_worker": False,
        "created_at": "2026-05-04T10:00:00.000Z"} | fields


def training(state: str, result: dict | None = None, removed: str | None = None, **of_job) -> dict:
    is_stored = result is not None and not removed
    return {"trainings": {"trainings": [{
        "id": 900, "job": job(900, "train", state, **of_job), "base_model": BASE, "train_seconds": 3120,
        "test_seconds": 720, "estimated_seconds": 2400, "remaining_seconds": 1500 if state == "running" else None,
        "waiting_seconds": 1800 if state == "queued" else None,
        "model": OWN if is_stored else None, "megabytes": 290 if is_stored else None, "removed": removed,
        "long_clips": 2, "result": result}]}}


def caption(id: int, stem: str, state: str, detected: str | None = None, **of_job) -> dict:
    return {
        "id": id, "job": job(id, "caption", state, **of_job), "filename": f"{stem}.mp4", "name": f"{stem}.srt",
        "group": None, "licence": None, "consent": None,
        "model": OWN, "language": "en", "detected_language": detected, "cues": 80 if state == "done" else None,
        "warnings": [], "places": [], "track": None, "tracks": [], "keeps_recording": False, "source": None,
        "tasks": None, "all_chunks": False, "lacks_corrections": False}


CAPTIONS = [
    caption(901, "Shaping a loaf", "done"), caption(902, "Übung 2", "done", "de"),
    caption(903, "Scoring, part 2", "running", progress=0.6), caption(904, "Хлеб", "queued", place=3),
    caption(905, "Oven", "failed", failure="Oven.mp4 has no audio.")]
PLACES = [
    {"kind": kind, "start": 31.4 + 600 * number, "end": 39.2 + 600 * number}
    for number, kind in enumerate(["missing_words", "repeats", "too_many_words"] * 2 + ["repeats"])]
TRACKS = [
    {"index": 0, "title": "<b>Desktop</b>", "language": None, "speech_seconds": 0},
    {"index": 1, "title": "Microphone", "language": "en", "speech_seconds": 540}]
DAMAGED = "the file declares 60 s but contains 52 s of audio: it may be cut off"
CHOSEN = "it has 2 audio streams; stream 1 was cut (numbered from 0)"
CHECKED = [
    caption(911, "Interview", "done") | {"places": PLACES, "warnings": [DAMAGED], "keeps_recording": True},
    caption(912, "Screen", "done") | {"track": 1, "tracks": TRACKS, "group": "Dana", "warnings": [CHOSEN]},
    caption(913, "Jingle", "done") | {"cues": 0},
    caption(914, "Starter", "done") | {"source": 1, "tasks": {"all": 12, "settled": 3}},
    caption(915, "Crumb", "done") | {"source": 1, "tasks": {"all": 4, "settled": 4}, "places": PLACES[:1]}]
SRT = (
    "1\n00:00:01,000 --> 00:00:04,000\nToday we bake\na simple <b>loaf</b>.\n\n"
    "2\n00:00:40,500 --> 00:00:43,000\nFeed the levain first.\n\n")
MEANWHILE = [file | {"model": BASE} for file in CAPTIONS[:3]]
MISMATCH = {"source": 1, "filename": "Übung 1.m4a", "stated": "en", "detected": "de"}
TOO_LITTLE = {"training-plan": PLAN | {"obstacle": "too_little", "clips": 0, "seconds": 0}}
STATES = {
    "choose": TOO_LITTLE | {"model": {"model": None}},
    "language": TOO_LITTLE | {"model": {"language_mismatches": [MISMATCH]}},
    "ready": {},
    "queued": training("queued", place=2),
    "no-worker": training("queued", waits_for_worker=True),
    "training": training("running", stage="training", progress=0.38),
    "result": training("done", RESULT),
    "no-gain": training("done", RESULT | {"outcome": "unclear", "errors_after": 252, "fixed_words": 42}),
    "few-recordings": training("done", RESULT | {"only_these_recordings": True, "terms": [], "leaked_clips": 2}),
    "worse": training("done", RESULT | {"outcome": "worse", "errors_after": 400, "spoiled_words": 298}),
    "runaway": training("done", RUNAWAY),
    "leaning-better": training("done", RESULT | {"outcome": "unclear", "leaning": "better"}),
    "captions": training("done", RESULT) | {"captions": {"captions": CAPTIONS}},
    "captions-to-check": training("done", RESULT) | {"captions": {"captions": CHECKED}},
    "captions-without-speech": training("done", RESULT) | {"captions": {"captions": CHECKED[2:3]}},
    "captions-not-cut": {"captions": {"captions": [CHECKED[3] | {"tasks": None}]}},
    "captions-while-training": training("running", stage="training") | {"captions": {"captions": MEANWHILE}},
    "captions-before-result": training("done", RESULT) | {"captions": {"captions": MEANWHILE[:1]}},
    "failed": training("failed", failure="The disk is full."),
    "cancelled": training("cancelled"),
    "gate": training("failed", gate=LEAK),
    "erased": training("done", RESULT, "erased"),
    "turned-off": {"training-plan": PLAN | {"obstacle": "turned_off"}},
    "not-installed": {"training-plan": PLAN | {"obstacle": "not_installed", "install_command": INSTALL}},
}


def create_speech_project(site, name: str = "Baking videos") -> int:
    """A project with a recording, a glossary and a Whisper that never runs by itself."""
    project = site.create_project(name, policy="1/1")
    site.upload_speech(project)
    root = f"/api/v1/projects/{project['id']}"
    site.lead.call("PUT", f"{root}/model", {"api": "transcriptions", "name": BASE, "automatic": False})
    aids = site.lead.call("GET", f"{root}/transcription-aids") | {"glossary": ["sourdough", "levain", "banneton"]}
    site.lead.call("PUT", f"{root}/transcription-aids", aids, headers={"If-Match": "*"})
    return project["id"]


def show_state(page, site, project: int, state: str) -> None:
    """Makes the page read this state. Its other requests reach the server."""
    root = f"/api/v1/projects/{project}"
    usual = {"training-plan": PLAN, "trainings": {"trainings": []}, "captions": {"captions": []}}
    responses = usual | STATES[state]
    responses["model"] = site.lead.call("GET", f"{root}/model") | responses.get("model", {})
    responses["source-search?state=failed"] = {"sources": [{"id": 1, "failure": "The disk is full."}]}
    responses["model/local"] = LOCAL

    def respond(route):
        body = responses.get(route.request.url.partition(f"{root}/")[2])
        if body and route.request.method == "GET":
            route.fulfill(json=body)
        else:
            route.fallback()

    page.route(f"**{root}/**", respond)
    page.route(f"**{root}/captions/*/file?*", lambda route: route.fulfill(body=SRT))
    needed = {"code": "recording_needed", "detail": "Send the file again."}
    page.route(f"**{root}/captions/*/tasks?*", lambda route: route.fulfill(status=409, json=needed))
    workers = {"live": 1, "unserved_kinds": ["train"] if state == "no-worker" else []}
    page.route("**/api/v1/workers", lambda route: route.fulfill(json=workers))


def serve_with_places(page) -> None:
    """Gives the first task that the page is served two places to check."""

    def respond(route):
        served = route.fetch().json()
        served["task"]["places"] = [
            {"kind": "missing_words", "start": 0.2, "end": 0.7}, {"kind": "repeats", "start": 1.1, "end": 1.5}]
        route.fulfill(json=served)

    page.route("**/assignments?*", respond)
