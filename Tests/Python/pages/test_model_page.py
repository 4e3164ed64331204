"""The Model page in a browser: connecting a model, following its runs, and reading what is the matter."""

import itertools
import json
import re

import pytest
from playwright.sync_api import expect

from support.browser import NARROW, faults_of, go_to, log_in
from support.cuts import bursts
from support.models import ModelServer, ProjectModel, transcribe_tones
from support.program import REPOSITORY
from support.server import PASSWORD
from support.site import running_site

ONE_TONE_A_CHUNK = {"min": 0.5, "max": 2.5, "pause": 0.2}
ONE_CHUNK_A_REQUEST = {"window": 0}
MARKUP = '<img src=x onerror="alert(1)"><b>no</b>'
names = (f"Tones {number}" for number in itertools.count())


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data", ["--private-models"]) as running:
        running.add_annotator("ada")
        yield running


@pytest.fixture
def server():
    with ModelServer(transcribe_tones) as running:
        yield running


def project_of_tones(site, count: int) -> ProjectModel:
    project = site.create_project(next(names), policy="1/1", chunking=ONE_TONE_A_CHUNK)
    if count:
        site.upload(project, "tones.wav", bursts(count))
    return ProjectModel(site.lead, project)


def open_page(site, new_page, model: ProjectModel, name: str = "lead", **options):
    page = new_page(site.base, **options)
    log_in(page, name, f"/projects/{model.project['id']}/model")
    return page


def press(within, name: str) -> None:
    within.get_by_role("button", name=name, exact=True).click()


@pytest.mark.slow
def test_a_model_is_connected_and_an_upload_reaches_the_desk_with_drafts(site, new_page, server):
    model = project_of_tones(site, 0)
    page = open_page(site, new_page, model)
    expect(page.locator("h1")).to_have_text("No model is connected.")
    expect(page.get_by_label("Protocol").locator("option")).to_have_text(
        ["OpenAI-compatible transcriptions", "A model server made for Label Studio"])
    page.get_by_label("Address", exact=True).fill(server.url)
    page.get_by_label("Model name").fill("tiny")
    page.get_by_label("API key").fill("sk-secret")
    press(page, "Connect")
    expect(page.locator("h1")).to_have_text("tiny is connected. New tasks get suggestions as they arrive.")
    expect(page.locator("#prefill-off")).to_be_empty()
    assert "sk-secret" not in page.content() + page.evaluate("JSON.stringify([sessionStorage, localStorage])")

    page.get_by_role("link", name="Add data").click()
    with page.expect_file_chooser() as chooser:
        page.locator("#choose-files").click()
    chooser.value.set_files({"name": "tones.wav", "mimeType": "audio/wav", "buffer": bursts(6)})
    expect(page.locator("#file-list")).to_contain_text("tones.wav")
    go_to(page, "Model", "Connection and runs")
    expect(page.locator("h1")).to_contain_text("6 suggestions have been written.")
    assert server.requests[0].headers["Authorization"] == "Bearer sk-secret"

    # Otherwise, a random tenth of the tasks would come without a draft.
    press(page, "Show every suggestion")
    expect(page.get_by_role("button", name="Show every suggestion")).to_have_count(0)

    desk = new_page(site.base)
    log_in(desk, "ada", f"/annotate/{model.project['id']}")
    for pitch in range(300, 900, 100):
        expect(desk.locator("#transcript")).to_have_value(f"tone{pitch}")
        expect(desk.locator(".typed-overlay .uncertain")).to_have_text(["tone800"] if pitch == 800 else [])
        desk.keyboard.press("Enter")
    expect(desk.locator("#counter")).to_have_text("6 answers today")


@pytest.mark.slow
def test_errors_appear_at_their_fields_and_the_key_is_kept_replaced_and_removed(site, new_page, server):
    model = project_of_tones(site, 1)
    model.connect(server.url, key="sk-first", prompt="Tones.", limits={"window": 7})
    page = open_page(site, new_page, model)
    page.expected.append("422")
    press(page, "Edit the settings")
    page.get_by_text("Prices and spending limit").click()
    page.get_by_label("Spending limit").fill("5")
    page.get_by_text("Prices and spending limit").click()
    press(page.get_by_role("dialog"), "Save")
    expect(page.get_by_label("Spending limit")).to_be_focused()
    expect(page.get_by_label("Spending limit")).to_have_accessible_description(re.compile("needs prices"))
    page.get_by_label("Per request", exact=True).fill("0.5")
    press(page.get_by_role("dialog"), "Save")
    expect(page.get_by_role("dialog")).to_be_hidden()
    saved = site.lead.call("GET", model.root)["model"]
    assert (saved["has_key"], saved["prompt"], saved["prices"]["request"]) == (True, "Tones.", 0.5)
    assert (saved["limits"]["window"], saved["limits"]["spending"]) == (7, 5)

    press(page, "Edit the settings")
    expect(page.get_by_label("API key")).to_have_value("")
    page.get_by_label("Remove the stored key").check()
    press(page.get_by_role("dialog"), "Save")
    expect(page.locator("#connection dd").last).to_have_text("None")

    press(page, "Disconnect")
    press(page.get_by_role("dialog"), "Disconnect")
    expect(page.locator("h1")).to_have_text("No model is connected.")


@pytest.mark.slow
def test_an_edit_does_not_undo_a_version_that_a_trainer_set_meanwhile(site, new_page, server):
    model = project_of_tones(site, 1)
    model.connect(server.url, version="1")
    page = open_page(site, new_page, model)
    page.expected.append("412")
    page.set_viewport_size({"width": 360, "height": 640})
    press(page, "Edit the settings")
    page.get_by_label("API key").fill("sk-new")
    model.connect(server.url, version="2")
    page.keyboard.press("Enter")
    expect(page.get_by_text("Someone else changed the settings")).to_be_in_viewport(ratio=1)
    saved = site.lead.call("GET", model.root)["model"]
    assert (saved["version"], saved["has_key"]) == ("2", False)


@pytest.mark.slow(release=True)
def test_a_wrong_key_stops_a_trial_which_continues_with_the_right_one(site, new_page, server):
    model = project_of_tones(site, 12)
    model.connect(server.url, key="sk-wrong")
    server.faults = [(401, {"error": {"message": MARKUP}})]
    page = open_page(site, new_page, model)
    press(page, "Try on 10 tasks")
    expect(page.locator("h1")).to_contain_text("The run has stopped.")
    expect(page.locator("#problem p")).to_have_text(
        ["The model’s server did not accept the key.", f"HTTP 401: {MARKUP}"])

    page.get_by_role("link", name="Overview").click()
    expect(page.locator("#model-problem")).to_contain_text("did not accept the key")
    page.get_by_role("link", name="Open the Model page").click()
    press(page, "Enter the key")
    expect(page.get_by_label("API key")).to_be_focused()
    page.keyboard.type("sk-right")
    press(page.get_by_role("dialog"), "Save and continue")
    expect(page.locator("h1")).to_have_text("10 suggestions have been written. Other tasks may still need one.")
    expect(page.locator("#savings")).to_be_visible()
    assert server.requests[-1].headers["Authorization"] == "Bearer sk-right"
    press(page, "Write suggestions for all waiting tasks")
    expect(page.locator("h1")).to_have_text(
        "12 suggestions have been written. New tasks get suggestions as they arrive.")
    expect(page.locator("#runs tbody tr")).to_contain_text(["Done", "Done", "Stopped"])


@pytest.mark.slow(release=True)
def test_a_run_that_waits_says_why_and_can_be_cancelled(site, new_page, server):
    model = project_of_tones(site, 3)
    model.connect(server.url, limits=ONE_CHUNK_A_REQUEST)
    server.faults = [None, (429, {"error": {"message": "Slow down"}}, {"Retry-After": "120"})]
    page = open_page(site, new_page, model)
    press(page, "Write suggestions for all waiting tasks")
    expect(page.locator("h1")).to_have_text("The run is waiting for tiny. 1 of 3 tasks done.")
    expect(page.locator("#problem p")).to_contain_text(
        ["asks for fewer requests", "HTTP 429: Slow down", "Quorum tries again at"])
    expect(page.get_by_role("progressbar", name="Progress of the run")).to_have_attribute("value", "1")

    # The run that a new upload queues does not hide the one that is running.
    site.upload(model.project, "more.wav", bursts(1))
    expect(page.locator("#runs tbody tr")).to_contain_text(["Queued", "Running"])
    expect(page.locator("h1")).to_contain_text("1 of 3 tasks done.")
    press(page, "Cancel the run")
    expect(page.locator("#runs tbody tr")).to_contain_text(["Done", "Cancelled"])
    expect(page.locator("h1")).to_have_text("2 suggestions have been written. Other tasks may still need one.")


@pytest.mark.slow
def test_the_spending_limit_is_raised_and_a_failed_task_is_sent_again(site, new_page, server):
    model = project_of_tones(site, 4)
    prices = {"request": 0.5, "currency": "EUR"}
    model.connect(server.url, prices=prices, limits=ONE_CHUNK_A_REQUEST | {"spending": 1})
    server.faults = [None, "nonsense"]
    model.run()
    page = open_page(site, new_page, model)
    expect(page.locator("#problem")).to_have_text("The next request would exceed the spending limit.")
    expect(page.locator("#cost h2")).to_have_text("€1.00 spent, of a limit of €1.00")
    press(page, "Raise the limit")
    expect(page.get_by_label("Spending limit")).to_be_focused()
    page.get_by_label("Spending limit").fill("10")
    press(page.get_by_role("dialog"), "Save and continue")
    expect(page.locator("h1")).to_contain_text("3 suggestions have been written.")

    failures = page.get_by_role("region", name="1 task got no suggestion")
    expect(failures).to_contain_text("The model’s response is not a valid answer.")
    expect(failures).to_contain_text("may bill them again")
    expect(failures.get_by_role("link")).to_have_attribute("href", re.compile(f"task={model.failures()[0]['task']}$"))
    press(page, "Send again")
    expect(page.locator("h1")).to_have_text(
        "4 suggestions have been written. New tasks get suggestions as they arrive.")
    expect(page.locator("#failures")).to_be_empty()
    expect(page.locator("#cost h2")).to_have_text("€2.50 spent, of a limit of €10.00")


@pytest.mark.slow(release=True)
def test_long_lists_of_failures_and_runs_show_more(site, new_page, server):
    model = project_of_tones(site, 12)
    model.connect(server.url, prices={"request": 1}, limits=ONE_CHUNK_A_REQUEST)
    server.faults = ["nonsense"] * 12
    for _ in range(6):
        model.run(max_tasks=2)
    page = open_page(site, new_page, model)
    for section, first, total in [("#failures", 10, 12), ("#runs", 5, 6)]:
        expect(page.locator(f"{section} tbody tr")).to_have_count(first)
        press(page.locator(section), "Show more")
        expect(page.locator(f"{section} tbody tr")).to_have_count(total)
        expect(page.locator(section).get_by_role("button", name="Show more")).to_have_count(0)


@pytest.mark.slow
def test_the_form_offers_what_fits_the_question_and_the_protocol(site, new_page, server):
    model = ProjectModel(site.lead, site.create_project(next(names), kind="classification", labels=["yes", "no"]))
    page = open_page(site, new_page, model)
    page.get_by_role("radio", name="A model that writes suggestions").check()
    expect(page.get_by_label("Protocol").locator("option")).to_have_text(
        ["OpenAI-compatible chat", "A model server made for Label Studio"])
    page.get_by_text("More options").click()
    page.get_by_label("Prompt").fill("Be brief.")
    expect(page.get_by_label("Labeling configuration")).to_be_hidden()
    page.get_by_label("Protocol").select_option("label-studio")
    expect(page.get_by_label("Prompt")).to_be_hidden()
    page.get_by_label("Address", exact=True).fill(server.url)
    page.get_by_label("Model name").fill("backend")
    page.get_by_label("Send new tasks").uncheck()
    server.respond = lambda _: {"status": "UP"}
    press(page, "Connect")
    expect(page.locator("h1")).to_have_text("backend is connected. Tasks get suggestions when you start a run.")
    saved = site.lead.call("GET", model.root)["model"]
    assert (saved["api"], saved["prompt"], saved["quorum_url"]) == ("label-studio", None, site.base)


@pytest.mark.slow(release=True)
def test_viewers_and_archived_projects_only_show_the_model(site, new_page, server):
    model = project_of_tones(site, 1)
    root = f"/api/v1/projects/{model.project['id']}"
    model.connect(server.url, name=MARKUP, limits=ONE_CHUNK_A_REQUEST)
    server.respond = lambda _: (400, {"error": {"message": MARKUP}})
    model.run()
    site.lead.call("POST", "/api/v1/users", {"name": "vic", "password": PASSWORD, "role": "member"})
    site.lead.call("POST", f"{root}/members", {"name": "vic", "role": "viewer"})
    own_sections = ".standing, #connect, #failures, #runs, #connection"

    viewer = open_page(site, new_page, model, "vic", locale="de-DE", viewport=NARROW)
    expect(viewer.locator("#failures")).to_contain_text(f"hat die Anfrage abgelehnt. HTTP 400: {MARKUP}")
    expect(viewer.locator("#connection")).to_contain_text(MARKUP)
    expect(viewer.locator(own_sections).locator("button, img")).to_have_count(0)
    assert faults_of(viewer) == []

    site.lead.call("PATCH", root, {"dispatch": {"prefill": False}}, "application/merge-patch+json", {"If-Match": "*"})
    site.lead.call("PUT", f"{root}/archival", {"archived": True})
    lead = open_page(site, new_page, model)
    expect(lead.locator("#prefill-off")).to_contain_text("prefilling is off")
    expect(lead.locator(own_sections).locator("button")).to_have_count(0)


def test_every_problem_has_an_explanation(site):
    schemas = site.lead.call("GET", "/openapi.json")["components"]["schemas"]
    code = schemas["ModelProblem"]["properties"]["code"]
    codes = code.get("enum") or schemas[code["$ref"].rpartition("/")[2]]["enum"]
    messages = json.loads((REPOSITORY / "static" / "locales" / "en.json").read_text())
    assert [code for code in codes if f"model.problem.{code.replace('_', '-')}" not in messages] == []
