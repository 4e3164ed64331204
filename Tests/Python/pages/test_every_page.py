"""Every page is accessible and fits its window, for each role, wide and narrow, light and dark.

`make test-full` opens the first scene of every page in English, checks its layout at both widths, and runs axe-core on
one. It also tries a sample of the dialogs, and of the pages in Arabic. `make test-all` does all of it for all.

`make screenshots` sets QUORUM_SCREENSHOTS to a folder. These tests then try every combination, and save a picture of
each.
"""

import json
import os
import re

import pytest
from playwright.sync_api import expect

from support.agent_runs import agent_project
from support.browser import NARROW, WIDE, faults_of, layout_faults_of, log_in, wait_until_ready
from support.data_checks import TEST, TRAIN, DataCheck, as_csv
from support.evaluations import create_evaluated_project
from support.judged_chats import ChatProject, create_judged_project
from support.program import REPOSITORY
from support.recordings import recording
from support.run_size import IS_WHOLE, quick_or_whole
from support.sample_projects import create_model_project, create_sample_projects
from support.site import running_site
from support.speech_states import STATES, create_speech_project, serve_with_places, show_state

BROWSER = {"viewport": WIDE}
FOLDER = os.environ.get("QUORUM_SCREENSHOTS")
# For each locale, the windows and colour schemes to try. German has the longest words, and Arabic is right to left.
VIEWS = {"en-US": [(WIDE, "light"), (NARROW, "dark")], "ar": [(WIDE, "dark"), (NARROW, "light")]}
if FOLDER:
    VIEWS = {
        "en-US": [(window, scheme) for window in (WIDE, NARROW) for scheme in ("light", "dark")],
        "de-DE": [(WIDE, "light"), (NARROW, "light")],
        "ar": VIEWS["ar"],
    }

# Who looks, at which address, and something that shows once the page is complete. A name in braces is a key of
# `projects`, or else the fixture of a project that only a few scenes show.
SCENES = {
    "login": (None, "/login", "form"),
    "projects": ("lead", "/", "main a[href^='/projects/']"),
    "projects-of-annotator": ("dora", "/", "main a[href^='/annotate/']"),
    "new": ("lead", "/new", ".drop"),
    "new-table": ("lead", "/new", ".table-preview"),
    "new-recording": ("lead", "/new", ".first-task textarea"),
    "account": ("dora", "/account", "form"),
    "audit": ("lead", "/audit", "table"),
    "desk-speech": ("dora", "/annotate/{speech}", "canvas"),
    "desk-draft": ("dora", "/annotate/{drafted}", ".typed-overlay .uncertain"),
    "desk-places": ("dora", "/annotate/{drafted}", ".places button"),
    "desk-labels": ("dora", "/annotate/{topics}", ".said"),
    "desk-multilabel": ("dora", "/annotate/{multilabel}", ".said"),
    "desk-rating": ("dora", "/annotate/{rating}", ".said"),
    "desk-spans": ("dora", "/annotate/{span}", ".said"),
    "desk-comparison": ("dora", "/annotate/{pairwise}", ".said"),
    "desk-agent": ("ann", "/annotate/{agent}", ".call.current"),
    "desk-done": ("dora", "/annotate/{finished}", ".empty"),
    "progress": ("lead", "/projects/{topics}", ".chart"),
    "progress-of-viewer": ("vic", "/projects/{speech}", ".chart"),
    "progress-empty": ("lead", "/projects/{empty}", "main a"),
    "progress-finished": ("lead", "/projects/{finished}", ".chart"),
    "tasks": ("lead", "/projects/{topics}/tasks", "tbody tr"),
    "tasks-compared": ("lead", "/projects/{topics}/tasks?show_annotator=2", "td.cell-answer"),
    "tasks-open": ("lead", "/projects/{topics}/tasks?state=open", "tbody tr"),
    "tasks-speech": ("vic", "/projects/{speech}/tasks?task=1", "canvas"),
    "tasks-empty": ("lead", "/projects/{empty}/tasks", ".empty"),
    "review": ("rae", "/projects/{topics}/review", "#begin"),
    "review-empty": ("lead", "/projects/{empty}/review", ".empty a"),
    "settle-speech": ("rae", "/projects/{speech}/review?show=contested", "canvas"),
    "settle-labels": ("rae", "/projects/{topics}/review?show=contested", ".said"),
    "settle-agent": ("lead", "/projects/{agent}/review?show=contested", ".call-votes p"),
    "review-one-by-one": ("lead", "/projects/{topics}/tasks#review", "dialog .answer-input"),
    "review-similar": ("rae", "/projects/{topics}/review?show=similar&group=1", ".member"),
    "review-no-similar": ("rae", "/projects/{speech}/review?show=similar", ".empty button"),
    "spot-checks-checking": ("rae", "/projects/{topics}/review?show=spot-checks&check=1", ".said"),
    "flags": ("rae", "/projects/{speech}/review?show=flags&flag=2", "canvas"),
    "quality": ("lead", "/projects/{topics}/quality", "table"),
    "model-none": ("lead", "/projects/{empty}/model", "#connect form"),
    "model-stopped": ("lead", "/projects/{drafted}/model", "#failures table"),
    "model-choice": ("lead", "/projects/{topics}/model", "#connect .options"),
    "judge-connect": ("lead", "/projects/{ungraded}/model", "#judge-plan"),
    "judge-waiting": ("lead", "/projects/{waiting}/model", "#people-step progress"),
    "judge": ("lead", "/projects/{judged}/model", "#agreement"),
    "judge-of-viewer": ("vic", "/projects/{judged}/model", ".cases"),
    "judge-uncorrected": ("lead", "/projects/{unsampled}/model", ".matrix"),
    **{f"speech-{state}": ("lead", "/projects/{whisper}/speech", ".step[aria-current]") for state in STATES},
    "empty-speech": ("lead", "/projects/{empty}/speech", ".step[aria-current]"),
    "progress-model-stopped": ("lead", "/projects/{drafted}", "#model-problem a"),
    "sources": ("lead", "/projects/{speech}/sources", "table"),
    "storage": ("lead", "/projects/{speech}/sources#storage", "#rules-form"),
    "storage-exports": ("lead", "/projects/{topics}/sources#storage", "#export-list li"),
    "export": ("lead", "/projects/{speech}/export", "main h1 span"),
    "export-texts": ("lead", "/projects/{topics}/export", ".split-bar"),
    "export-version": ("lead", "/projects/{topics}/export#v1", "dialog .verdict"),
    "report": ("lead", "/projects/{topics}/export?show=report&version=v1", ".finding summary"),
    "report-unopened": ("lead", "/projects/{topics}/export?show=report", "#steps a"),
    "evaluation-start": ("vic", "/projects/{topics}/model#compare", ".drop"),
    "evaluation": ("lead", "/projects/{evaluated}/model#compare", "#result h4"),
    "check-start": ("lead", "/check", "#earlier a"),
    "check": ("lead", "/check?id={check}", "#download a"),
    "report-standalone": ("lead", "/api/v1/projects/{topics}/versions/v1/report.html", "h1"),
    "people": ("lead", "/projects/{topics}/people", "table"),
    "allocations": ("lead", "/projects/{topics}/people#allocations", "#reserved"),
    "settings": ("lead", "/projects/{speech}/settings", "form"),
    "labels": ("lead", "/projects/{topics}/settings#labels", "table"),
    "webhooks": ("lead", "/webhooks/{topics}", "h1"),
}
# The scene that each dialog opens from, and the catalogue key of its button.
DIALOGS = {
    "terms": ("progress", "terms.title"),
    "flag": ("desk-speech", "desk.flag"),
    "shortcuts": ("desk-speech", "desk.shortcuts"),
    "cut": ("flags", "flags.move-cut"),
    "find-similar": ("review-similar", "groups.look"),
    "group-history": ("review-similar", "groups.history"),
    "lookup": ("tasks", "tasks.lookup.title"),
    "correct": ("tasks", "tasks.panel.correct"),
    "set-label": ("tasks-open", "tasks.action.label"),
    "recent-actions": ("tasks", "tasks.action.recent"),
    "invite": ("people", "people.invite"),
    "add-team": ("people", "people.team.title"),
    "reserve": ("allocations", "allocations.new"),
    "rename-label": ("labels", "labels.rename"),
    "describe-label": ("labels", "labels.describe"),
    "model-settings": ("model-stopped", "model.step.raise-limit"),
    "judge-instructions": ("judge", "judge.change"),
    "judge-version": ("judge", "judge.version.read"),
    "send-doubted": ("check", "check.ask"),
    "lineage": ("export-texts", "lineage.title"),
    "delete-export": ("storage-exports", "export.delete"),
    "worsened": ("speech-result", "speech.worsened"),
    "read-captions": ("speech-captions-to-check", "speech.captions.read"),
    "recording-needed": ("speech-captions", "speech.captions.correct"),
    "spelling": ("speech-ready", "spelling.title"),
    "train-anyway": ("speech-gate", "speech.anyway"),
}


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data", ["--private-models"]) as running:
        yield running


@pytest.fixture(scope="module")
def projects(site):
    check = DataCheck(site.lead, {"train.csv": as_csv(TRAIN), "test.csv": as_csv(TEST)})
    check.run(check_cleaned=True)
    return create_sample_projects(site) | {"check": check.id, "whisper": create_speech_project(site)}


@pytest.fixture(scope="module")
def agent(site):
    team = agent_project(site)
    team.vote(*({"call": ["Right", "Right", third, "Right"], "rules": "Yes"} for third in ("Right", "Not needed")))
    return team.id


@pytest.fixture(scope="module")
def drafted(site):
    return create_model_project(site)


@pytest.fixture(scope="module")
def evaluated(site):
    return create_evaluated_project(site, "Pets").id


@pytest.fixture(scope="module")
def ungraded(site):
    return ChatProject(site, 160).id


@pytest.fixture(scope="module")
def waiting(site):
    project = ChatProject(site, 160)
    project.import_verdicts()
    project.hide_verdicts()
    project.call("PUT", "sample", {"share": 0.45, "comes_first": True})
    return project.id


@pytest.fixture(scope="module")
def unsampled(site):
    project = ChatProject(site, 160)
    project.import_verdicts()
    project.hide_verdicts()
    project.label(project.chats[:40])
    return project.id


@pytest.fixture(scope="module")
def judged(site):
    return create_judged_project(site, viewer="vic").id


def is_quick(scene: str, locale: str) -> bool:
    def page_of(name: str) -> str:
        return re.sub(r"{\w+}|\?.*", "", SCENES[name][1])

    if locale != "en-US":
        return scene in ("desk-labels", "tasks")
    return scene == next(name for name in SCENES if page_of(name) == page_of(scene))


@pytest.mark.slow_variants
@pytest.mark.parametrize("scene, locale", [
    pytest.param(scene, locale, marks=[] if is_quick(scene, locale) else [pytest.mark.slow(release=True)])
    for scene in SCENES for locale in VIEWS
])
def test_page_has_no_faults(request, site, projects, new_page, scene, locale):
    check(open_scene(request, new_page(site.base, locale=locale, **BROWSER), site, scene, projects), scene, locale)


@pytest.mark.slow
@pytest.mark.parametrize("locale", VIEWS if FOLDER else ["en-US"])
@pytest.mark.parametrize("dialog", quick_or_whole(list(DIALOGS)[::4], DIALOGS))
def test_dialog_has_no_faults(request, site, projects, new_page, dialog, locale):
    scene, key = DIALOGS[dialog]
    page = open_scene(request, new_page(site.base, locale=locale, **BROWSER), site, scene, projects)
    catalogue = json.loads((REPOSITORY / "static" / "locales" / f"{locale[:2]}.json").read_text())
    if dialog == "recording-needed":
        page.expected.append("409")
    if dialog in ("terms", "shortcuts"):
        page.locator("#help").click()
    if dialog in ("lookup", "recent-actions"):
        page.get_by_role("button", name=catalogue["tasks.more"]).click()
    page.get_by_role("button").filter(has_text=re.compile("^" + re.escape(catalogue[key]))).first.click()
    expect(page.get_by_role("dialog")).to_be_visible()
    check(page, f"dialog-{dialog}", locale, full_page=False)


def open_scene(request, page, site, scene, projects):
    name, address, marker = SCENES[scene]
    ids = {key: projects.get(key) or request.getfixturevalue(key) for key in re.findall(r"{(\w+)}", address)}
    if scene.startswith("speech-"):
        show_state(page, site, projects["whisper"], scene.removeprefix("speech-"))
    if scene == "desk-places":
        serve_with_places(page)
    if name:
        log_in(page, name, address.format(**ids))
    else:
        page.goto(address)
    if scene == "new-table":
        page.locator("input[type=file]").set_input_files(REPOSITORY / "examples" / "reviews.csv")
        page.locator("details:has(.table-preview) > summary").click()
    if scene == "new-recording":
        speech = {"name": "Interview.wav", "mimeType": "audio/wav", "buffer": recording(["digits/4", "digits/7"], 1)}
        page.locator("input[type=file]").set_input_files(speech)
    if scene == "desk-agent":
        page.locator(".call summary").nth(1).click()
    if scene == "evaluation":
        page.locator("#choice [data-t='evaluation.compare']").click()
    expect(page.locator(marker).locator("visible=true").first).to_be_visible()
    return page


def check(page, name, locale, full_page=True):
    wait_until_ready(page)
    page.evaluate("document.fonts.ready.then(() => {})")
    faults = {}
    # Pages take turns, so that axe-core sees the parts that they share in both colour schemes.
    audited = VIEWS[locale][len(name) % 2]
    for window, scheme in VIEWS[locale]:
        view = f"{locale[:2]}-{window['width']}-{scheme}"
        page.set_viewport_size(window)
        page.emulate_media(color_scheme=scheme)
        if FOLDER:
            page.screenshot(path=REPOSITORY / FOLDER / f"{name}-{view}.png", full_page=full_page)
        faults[view] = faults_of(page) if IS_WHOLE or (window, scheme) == audited else layout_faults_of(page)
    assert not any(faults.values()), faults
