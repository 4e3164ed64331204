"""From a video to its corrected captions in the browser, with a stand-in for Whisper that hears one word a clip."""

import re
import subprocess

import pytest
from playwright.sync_api import expect

from support.browser import faults_of, log_in
from support.dictation import Dictation
from support.erasure import deployment
from support.histories import speech_stand_in
from support.recordings import recording
from support.speech_states import BASE

CORRECTED = "Please enter your password followed by the pound key."


def screen_recording(folder) -> bytes:
    """The first track is silent, and the second has the speech."""
    (folder / "microphone.wav").write_bytes(recording(["agent-pass", "conf-leaderhasleft"], 1))
    inputs = ["-f", "lavfi", "-i", "anullsrc=r=8000:cl=mono:d=8", "-i", "microphone.wav", "-map", "0", "-map", "1"]
    subprocess.run(["ffmpeg", "-v", "error", *inputs, "-c:a", "flac", "screen.mkv"], cwd=folder, check=True)
    return (folder / "screen.mkv").read_bytes()


def test_captions_are_corrected_as_tasks_and_the_download_has_the_corrections(tmp_path, new_page):
    screen = {"name": "Screen.mkv", "mimeType": "video/x-matroska", "buffer": screen_recording(tmp_path)}
    talk = {"name": "Talk.wav", "mimeType": "audio/wav", "buffer": recording(["conf-getpin"], 2)}
    with deployment(tmp_path, "sqlite", **speech_stand_in.install(tmp_path / "python")) as service:
        project = Dictation(service, policy="1/1")
        project.call("PUT", "model", {"api": "transcriptions", "name": BASE, "automatic": False})
        page = new_page(service.visitor.base)
        page.expected += ["409", "422"]
        log_in(page, "lead", f"{project.root}/speech")
        step, dialog = page.locator("#captions"), page.get_by_role("dialog")
        rows = step.locator(".caption-files > li")

        expect(step.get_by_label("Keep the recordings")).not_to_be_checked()
        step.get_by_label("Language").fill("de")
        step.locator("input[type=file]").set_input_files(screen)
        step.get_by_label("Keep the recordings").check()
        step.locator("input[type=file]").set_input_files(talk)
        expect(page.locator("#headline")).to_contain_text("Captions are ready for 2 files. Check")
        expect(rows.first).to_contain_text("Somebody may be speaking here")
        expect(rows.first.get_by_role("listitem").filter(has_text="Used for")).to_contain_text("Audio track 2")
        expect(rows.first).to_contain_text("This sounds like English, but was captioned as German.")
        expect(rows.first).not_to_contain_text(re.compile("stream|transcribed as"))
        kept = [(file["language"], file["keeps_recording"]) for file in project.call("GET", "captions")["captions"]]
        assert kept == [("de", False), ("de", True)]

        # After a reload, neither the server nor the browser has the first file.
        page.reload()
        rows.first.get_by_role("button", name="Correct").click()
        dialog.locator("input[type=file]").set_input_files(talk)
        expect(dialog).to_contain_text("This is not the file that was captioned")
        dialog.locator("input[type=file]").set_input_files(screen)
        page.wait_for_url("**/annotate/*")
        expect(page.locator("#transcript")).to_have_value(re.compile("heard"))
        expect(page.get_by_role("list", name="Places to check")).to_contain_text("Somebody may be speaking here")
        expect(page.get_by_role("button", name="Play word")).to_be_visible()
        expect(page.locator("#goal")).to_contain_text("0 of 1 task corrected")
        assert not faults_of(page)
        page.locator("#transcript").fill(CORRECTED)
        page.keyboard.press("Enter")
        expect(page.locator("#goal")).to_contain_text("are corrected")

        page.get_by_role("link", name="Back to the captions").click()
        expect(rows.first).to_contain_text("1 of 1 task corrected")
        step.get_by_label("Length of lines").select_option("narrow")
        with page.expect_download() as download:
            rows.first.get_by_role("button", name="Download").click()
        lines = [line for line in download.value.path().read_text().splitlines() if re.search("[a-z]", line)]
        assert " ".join(lines) == CORRECTED and max(map(len, lines)) <= 20

        rows.last.get_by_role("button", name="Correct").click()
        page.wait_for_url("**/annotate/*")
        expect(page.locator("#goal")).to_contain_text("Talk.wav")
        expect(page.locator("#transcript")).to_have_value(re.compile("heard"))
        page.close()


@pytest.mark.slow
def test_each_row_opens_its_own_task_and_says_which_corrections_it_has(tmp_path, new_page):
    sounds = {"A.wav": recording(["conf-getpin"], 3), "B.wav": recording(["agent-pass"], 4)}
    with deployment(tmp_path, "sqlite", **speech_stand_in.install(tmp_path / "python")) as service:
        project = Dictation(service, policy="1/1")
        project.call("PUT", "model", {"api": "transcriptions", "name": BASE, "automatic": False})
        for name in ("A.wav", "B.wav", "B.wav"):
            project.call("POST", "captions", sounds[name], filename=name, keep_recording="true")
        page = new_page(service.visitor.base)
        log_in(page, "lead", f"{project.root}/speech")
        rows, goal = page.locator("#captions .caption-files > li"), page.locator("#goal")
        first, second, again = (rows.nth(number) for number in range(3))

        # A draft keeps the task leased.
        first.get_by_role("button", name="Correct").click()
        page.locator("#transcript").fill("Unfinished")
        page.get_by_role("link", name="Back to the captions").click()
        expect(first).to_contain_text("0 of 1 task corrected")
        expect(first).not_to_contain_text("has your corrections")
        second.get_by_role("button", name="Correct").click()
        expect(goal).to_contain_text("B.wav")
        expect(page.locator("#transcript")).to_have_value(re.compile("heard"))
        page.locator("#transcript").fill(CORRECTED)
        page.keyboard.press("Enter")
        expect(goal).to_contain_text("are corrected")
        expect(page.get_by_role("link", name="Label other tasks")).to_be_visible()

        page.get_by_role("link", name="Back to the captions").click()
        expect(second).to_contain_text("1 of 1 task corrected. The download has your corrections.")
        expect(again).to_contain_text("do not have the corrections yet")
        again.get_by_role("button", name="Add the corrections").click()
        expect(again).to_contain_text("The download has your corrections.")

        again.get_by_role("button", name="Remove").click()
        expect(page.get_by_role("dialog").get_by_role("link")).to_contain_text("erase the recording")
        assert not faults_of(page)
        page.get_by_role("button", name="Remove only the captions").click()
        expect(rows).to_have_count(2)

        first.get_by_role("button", name="Continue correcting").click()
        expect(page.locator("#transcript")).to_have_value("Unfinished")
        expect(goal).to_contain_text("A.wav")
        # Undo returns to the answer about the other file.
        page.locator("#undo").click()
        expect(page.locator("#transcript")).to_have_value(CORRECTED)
        expect(goal).to_be_hidden()
        page.close()
