"""The speech model's page says how things stand, and the other pages lead to it. The tutorial's test trains a model."""

import re

import jsonschema
import pytest
from playwright.sync_api import expect

from support.browser import faults_of, log_in, more_actions
from support.cuts import bursts
from support.dictation import Dictation
from support.erasure import deployment
from support.speech_states import (
    BASE,
    DAMAGED,
    INSTALL,
    LOCAL,
    OWN,
    PLAN,
    STATES,
    caption,
    create_speech_project,
    show_state,
)

OFFER = "Let Whisper write the first transcripts"


@pytest.fixture(scope="module")
def project(site) -> int:
    return create_speech_project(site)


@pytest.fixture
def open_state(site, project, new_page):
    page = new_page(site.base)

    def open_page(state: str, address: str = "/projects/{}/speech"):
        show_state(page, site, project, state)
        log_in(page, "lead", address.format(project))
        return page

    return open_page


def choose_again(page, name: str) -> None:
    with page.expect_file_chooser() as chooser:
        page.get_by_role("button", name="Choose the file").click()
    chooser.value.set_files({"name": name, "mimeType": "video/mp4", "buffer": b"video"})


def test_the_states_are_responses_that_the_api_describes(site):
    api = site.lead.call("GET", "/openapi.json")
    for state in [{"training-plan": PLAN}, *STATES.values()]:
        for resource in state.keys() - {"model"}:
            [call] = [calls["get"] for path, calls in api["paths"].items() if path.endswith(f"{{project}}/{resource}")]
            [content] = call["responses"]["200"]["content"].values()
            jsonschema.validate(state[resource], content["schema"] | {"components": api["components"]})


@pytest.mark.slow
def test_the_states_offer_the_models_that_the_server_offers(site, project):
    assert site.lead.call("GET", f"/api/v1/projects/{project}/model/local") | {"install_command": None} == LOCAL


@pytest.mark.slow
def test_only_a_clear_gain_is_called_one(open_state):
    for state, headline, rate, next_step in [
        ("result", "Your model makes 53% fewer", "7 in 100 words wrong, down from 15", "Use it for suggestions"),
        ("few-recordings", "On these recordings", "down from 15", "Use it for suggestions"),
        ("no-gain", "no clear difference", "14 in 100 words wrong, against 15", "Correct more recordings"),
        ("leaning-better", "not certain yet", "down from 15", "Correct more recordings"),
        ("worse", "more mistakes", "up from 15", "Check your transcripts"),
    ]:
        page = open_state(state)
        expect(page.locator("#headline")).to_contain_text(headline)
        expect(page.locator("#training")).to_contain_text(rate)
        expect(page.locator("main .primary:visible")).to_have_text(next_step)
        expect(page.locator("#training")).to_contain_text("were not tested, and may get worse")
    page.get_by_role("button", name="What got worse").press("Enter")
    expect(page.get_by_role("dialog")).to_contain_text("<b>for</b> 14")
    with page.expect_response("**/tasks/1/audio") as audio:
        page.keyboard.press("Enter")
    assert audio.value.ok


@pytest.mark.slow
def test_runaway_clip_is_named_apart_from_the_verdict(open_state):
    page = open_state("runaway")
    expect(page.locator("#headline")).to_contain_text("far more mistakes")
    step = page.locator("#training")
    expect(step).to_contain_text("38 in 100 words wrong, up from 15")
    expect(step.get_by_role("note")).to_contain_text("Your model got stuck on 1 clip")
    expect(step.get_by_role("note")).to_contain_text("On the other clips, your model gets 7 in 100 words wrong")
    expect(step.locator(".heard")).to_contain_text("four-four")
    assert len(step.locator(".heard").inner_text()) < 200
    expect(step).to_contain_text("Keep the original Whisper")
    assert "no clear" not in page.locator("main").inner_text()
    assert not faults_of(page)
    page.get_by_role("button", name="Where it got stuck").click()
    expect(page.get_by_role("dialog")).to_contain_text("Fold it four times.")


@pytest.mark.slow
def test_download_points_to_its_readme(open_state):
    expect(open_state("result").get_by_text("README.md in the download").first).to_be_visible()


@pytest.mark.slow
def test_captions_hide_neither_a_training_nor_its_result(open_state):
    expect(open_state("captions-while-training").locator("#training")).to_have_attribute("aria-current", "step")
    page = open_state("captions-before-result")
    expect(page.locator("#headline")).to_contain_text("Your model makes 53% fewer")
    expect(page.locator("#training")).to_contain_text("not in this table were not tested")
    expect(open_state("captions").locator("#captions")).to_have_attribute("aria-current", "step")


@pytest.mark.slow
def test_a_long_example_is_cut_to_the_words_that_changed(open_state):
    page = open_state("result")
    expect(page.locator(".heard dd").first).to_have_text("…simple loaf, and as on every other morning we feed the van…")
    page.get_by_role("button", name="What improved").click()
    expect(page.get_by_role("dialog")).to_contain_text("Today we bake")


@pytest.mark.slow
def test_each_obstacle_is_explained(open_state):
    for state, text, may_train in [
        ("turned-off", "turned training off", False), ("not-installed", INSTALL, False),
        ("failed", "The disk is full.", True), ("cancelled", "was cancelled", True), ("erased", "was erased", True),
        ("gate", "A problem in your data", True),
    ]:
        page = open_state(state)
        expect(page.locator("main")).to_contain_text(text)
        expect(page.get_by_role("button", name="Train on my recordings")).to_have_count(int(may_train))
    page.get_by_role("button", name="Train anyway").click()
    page.get_by_label("Reason").fill("Only the jingle repeats.")
    page.route("**/trainings", lambda route: route.fulfill(json=STATES["training"]["trainings"]))
    with page.expect_request(lambda request: request.method == "POST") as started:
        page.keyboard.press("Enter")
    assert started.value.post_data_json == {"reason": "Only the jingle repeats."}
    expect(page.locator("#headline")).to_contain_text("about 25 minutes more")
    expect(page.locator("#training")).to_contain_text("2 tasks are left out")


@pytest.mark.slow
def test_a_wrong_language_is_shown_where_people_work_and_can_be_corrected(site, project, open_state):
    for address in ("/annotate/{}", "/projects/{}", "/projects/{}/speech"):
        page = open_state("language", address)
        expect(page.get_by_text("sounds like German")).to_be_visible()
    with page.expect_response("**/source-language"):
        page.get_by_role("button", name="Change to German").click()
    assert site.lead.call("GET", f"/api/v1/projects/{project}/sources")["sources"][0]["language"] == "de"


@pytest.mark.slow
def test_a_video_in_another_language_goes_to_the_original_whisper(open_state):
    page = open_state("captions")
    expect(page.locator("#headline")).to_contain_text("2 of your 5 files")
    expect(page.get_by_text("Oven.mp4 has no audio.")).to_be_visible()
    page.route("**/captions?*", lambda route: route.fulfill(json=caption(906, "Übung 2", "queued")))
    page.route("**/captions/902", lambda route: route.fulfill(status=204))
    page.get_by_role("button", name="Caption it in German").click()
    with page.expect_request("**/captions?*") as sent, page.expect_request("**/captions/902"):
        choose_again(page, "Übung 2.mp4")
    assert sent.value.url.endswith(f"&language=de&model={BASE.replace('/', '%2F')}")


@pytest.mark.slow
def test_warnings_places_and_tracks_are_shown_and_another_track_can_be_chosen(open_state):
    page = open_state("captions-to-check")
    expect(page.locator("#headline")).to_contain_text("4 of your 5 files. Check 7 places")
    interview, screen, jingle, starter, crumb = page.locator("#captions .caption-files > li").all()
    for row, texts in [
        (interview, [f"{DAMAGED.capitalize()}.", "Recording kept"]),
        (interview, ["0:31–0:40 Somebody may be speaking here", "see 2 more"]),
        (screen, ["<b>Desktop</b> · no speech", "Microphone · English · about 9 minutes of speechUsed for these"]),
        (jingle, ["no words were heard"]), (starter, ["3 of 12 tasks corrected", "Continue correcting"]),
    ]:
        for text in texts:
            expect(row).to_contain_text(text)
    expect(jingle.get_by_role("button", name="Download")).to_have_count(0)
    expect(screen).not_to_contain_text("numbered from 0")
    expect(crumb).not_to_contain_text("to check")

    interview.get_by_role("button", name="Read").click()
    lines = page.get_by_role("dialog").get_by_role("listitem")
    expect(lines).to_contain_text(["0:01Today we bake a simple <b>loaf</b>.", "0:31–0:40", "0:40Feed", "1:00:31–"])
    page.keyboard.press("Escape")

    page.route("**/captions?*", lambda route: route.fulfill(json=caption(916, "Screen", "queued")))
    page.route("**/captions/912", lambda route: route.fulfill(status=204))
    screen.get_by_role("button", name="Use track 1").click()
    choose_again(page, "Other.mp4")
    expect(page.get_by_role("dialog")).to_contain_text(re.compile("You chose .?Other.mp4.?, but"))
    with page.expect_request("**/captions?*") as sent, page.expect_request("**/captions/912"):
        choose_again(page, "Screen.mp4")
    assert sent.value.url.endswith(f"?filename=Screen.mp4&group=Dana&language=en&model={OWN}&track=0")


@pytest.mark.slow
def test_file_without_speech_is_no_success_and_can_be_tried_anyway(open_state):
    page = open_state("captions-without-speech")
    expect(page.locator("#headline")).to_have_text("No captions were written.")
    expect(page.get_by_role("button", name="Download all")).to_be_hidden()
    page.route("**/captions?*", lambda route: route.fulfill(json=caption(916, "Jingle", "queued")))
    page.route("**/captions/913", lambda route: route.fulfill(status=204))
    page.get_by_role("button", name="Try anyway").click()
    with page.expect_request("**/captions?*all_chunks=true"):
        choose_again(page, "Jingle.mp4")


@pytest.mark.slow
def test_recording_that_cannot_be_cut_into_tasks_says_why(open_state):
    page = open_state("captions-not-cut")
    expect(page.locator("#captions")).to_contain_text("could not be prepared for correcting. The disk is full.")
    expect(page.get_by_role("button", name="Correct: Starter.srt")).to_be_visible()


@pytest.mark.slow
def test_queued_training_and_captions_show_their_place(open_state):
    page = open_state("queued")
    expect(page.locator("#headline")).to_contain_text("It starts in about 30 minutes.")
    expect(page.locator("#training")).to_contain_text("Number 2 in line")
    page = open_state("no-worker")
    expect(page.get_by_role("alert")).to_contain_text("No worker is running for trainings.")
    expect(page.locator("#headline")).not_to_contain_text("30 minutes")
    expect(open_state("captions").get_by_role("listitem").filter(has_text="Хлеб")).to_contain_text("Number 3 in line")


@pytest.mark.slow
def test_caption_upload_obeys_the_rules_and_its_speaker_limits_an_erasure(tmp_path, new_page):
    with deployment(tmp_path, "sqlite", QUORUM_WORKERS="0") as service:
        project = Dictation(service)
        project.add(["one"], ["two"])
        project.call("PUT", "model", {"api": "transcriptions", "name": BASE, "automatic": False})
        project.call("PUT", "storage/rules", {"types": [], "needs_consent": True, "needs_licence": False})
        page = new_page(service.visitor.base)
        page.route("**/model/local", lambda route: route.fulfill(json=LOCAL))
        log_in(page, "lead", f"{project.root}/speech")
        step = page.locator("#captions")

        def drop(name: str, seconds: int):
            file = {"name": name, "mimeType": "audio/wav", "buffer": bursts(seconds, rate=8000)}
            step.locator("input[type=file]").set_input_files(file)
            return step.get_by_role("listitem").filter(has_text=name)

        # The file waits in the browser until the consent is stated.
        expect(step).to_contain_text("Each file must state the consent")
        expect(step.get_by_label("Licence")).to_be_hidden()
        unnamed = drop("Anybody.wav", 2)
        expect(step.get_by_label("Consent")).to_be_focused()
        assert not faults_of(page)
        page.keyboard.type("Form 7")
        with page.expect_response("**/storage"):
            step.get_by_role("button", name="Upload 1 file").click()
        expect(unnamed).to_contain_text("Waiting for a worker · Next in line")

        # A rule that was added meanwhile is asked for after the refusal.
        project.call("PUT", "storage/rules", {"types": [], "needs_consent": True, "needs_licence": True})
        page.expected.append("422")
        step.get_by_label("Speaker").fill("speaker 1")
        named = drop("Named.wav", 3)
        step.get_by_label("Licence").fill("CC0-1.0")
        named.get_by_role("button", name="Try again").click()
        expect(named).to_contain_text("Number 2 in line")

        page.goto(f"{project.root}/sources#storage")
        expect(page.get_by_role("row", name="Files waiting for captions")).to_contain_text("Counts against the quota2")
        page.get_by_role("combobox", name="Whose data").fill("speaker 0")
        page.get_by_role("button", name="Preview").click()
        expect(page.get_by_role("dialog")).to_contain_text("1 caption file.")
        page.get_by_role("dialog").get_by_role("button", name="Erase").click()
        expect(page.locator("#speaker-notice")).to_contain_text("1 caption file")
        expect(page.locator("#tombstones")).to_contain_text("1 caption file")
        assert [file["filename"] for file in project.call("GET", "captions")["captions"]] == ["Named.wav"]


@pytest.mark.slow
def test_storage_lists_the_trained_models(open_state):
    models = open_state("result", "/projects/{}/sources#storage").get_by_role("region", name="Trained models")
    expect(models).to_contain_text(f"{OWN}Whisper base, trained on version v1")


@pytest.mark.slow
def test_my_words_are_the_glossary(site, project, open_state):
    page = open_state("ready")
    page.get_by_role("button", name="Remove: levain").press("Enter")
    page.keyboard.type("poolish\nbiga\n")
    expect(page.get_by_role("button", name="Remove: biga")).to_be_visible()
    aids = site.lead.call("GET", f"/api/v1/projects/{project}/transcription-aids")
    assert set(aids["glossary"]) == {"sourdough", "banneton", "poolish", "biga"}


@pytest.mark.slow
@pytest.mark.usefixtures("project")
def test_whisper_is_offered_where_the_work_starts_and_a_spelling_is_replaced(site, new_page):
    typed = site.create_project("Typed", policy="1/1")
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{typed['id']}")
    page.get_by_role("listitem").filter(has_text=OFFER).get_by_role("link").click()
    expect(page.locator("#headline")).to_contain_text("Let Whisper do the typing")
    site.upload_speech(typed)
    site.answer("lead", typed, "Sour though is sour, though.")
    page.goto(f"/annotate/{typed['id']}")
    expect(page.get_by_role("link", name=OFFER)).to_have_attribute("href", f"/projects/{typed['id']}/speech")

    page.goto(f"/projects/{typed['id']}/tasks")
    more_actions(page, "Replace a spelling")
    expect(page.get_by_role("button", name="Replace all")).to_be_disabled()
    page.keyboard.type("sour though")
    page.get_by_label("Replace with").fill("sourdough")
    expect(page.get_by_role("dialog")).to_contain_text("1 task will change.")
    assert not faults_of(page)
    page.keyboard.press("Enter")
    expect(page.locator("#table")).to_contain_text("Sourdough is sour, though.")
    page.get_by_role("button", name="Undo").first.click()
    expect(page.locator("#table")).to_contain_text("Sour though is sour, though.")


@pytest.mark.slow
def test_snapshot_has_a_report_page_but_is_not_its_default(tmp_path, new_page):
    with deployment(tmp_path, "sqlite", QUORUM_WORKERS="0") as service:
        project = Dictation(service)
        project.add(*([f"sentence {number}"] for number in range(5)))
        snapshot = project.call("POST", "trainings", {})["job"]["version"]
        page = new_page(service.visitor.base)
        log_in(page, "lead", f"{project.root}/export?show=report&version={snapshot}")
        expect(page.locator("#subject")).to_contain_text(f"Version {snapshot}, frozen on")
        project.call("DELETE", f"jobs/{project.call('GET', 'trainings')['trainings'][0]['id']}")
        assert project.freeze()["name"] == "v2"
        assert project.call("POST", "trainings", {})["job"]["version"] == "v3"
        page.goto(f"{project.root}/export?show=report")
        expect(page.locator("#subject")).to_contain_text("Version v2, frozen on")
