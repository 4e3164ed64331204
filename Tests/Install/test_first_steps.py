"""From `pip install` to a first result on a bare system. The times are reported, not asserted."""

import json
import time

import pytest
from playwright.sync_api import expect, sync_playwright

from samples import checks, encode_speech, reviews
from support.server import PASSWORD, wait_for


@pytest.fixture
def page():
    expect.set_options(timeout=60_000)
    with sync_playwright() as playwright:
        options = ["--no-sandbox", "--autoplay-policy=no-user-gesture-required"]
        yield playwright.chromium.launch(executable_path="/usr/bin/chromium-headless-shell", args=options).new_page()


def test_report_on_a_csv(system, record_property):
    reviews().to_csv(system.data / "reviews.csv", index=False)
    start = time.monotonic() - system.install_seconds
    report = json.loads(system.run("quorum measure reviews.csv --html report.html --json - --fail-on none"))
    record_property(f"{system.suite}: pip install to report", f"{time.monotonic() - start:.1f} s")

    assert checks(report)["duplicates.exact"]["verdict"] in ("warn", "fail")
    assert "I watched this film" in (system.data / "report.html").read_text()


def test_labeling_a_recording_from_the_printed_link(system, page, tmp_path, record_property):
    encode_speech(tmp_path / "talk.mp3")
    start = time.monotonic() - system.install_seconds
    with system.server("quorum serve --port 0") as server:
        page.goto(server.setup_link)
        page.get_by_label("Name").fill("lead")
        page.get_by_label("Password").fill(PASSWORD)
        page.get_by_role("button", name="Create the account").click()

        page.wait_for_url("**/new")
        page.locator("input[type=file]").first.set_input_files(tmp_path / "talk.mp3")
        page.get_by_role("button", name="Start labeling").click()
        expect(page.locator("#waveform")).to_have_attribute("data-drawn", "true")
        wait_for(lambda: page.locator("#audio").evaluate("audio => audio.currentTime > 0"), "the recording to play")
        record_property(f"{system.suite}: pip install to labeling page", f"{time.monotonic() - start:.1f} s")

        page.get_by_label("What do you hear?").fill("press one to record your unavailable message")
        page.keyboard.press("Enter")
        expect(page.locator("#counter")).to_have_text("1 answer today")
        page.close()
