"""The player on the annotator's desk: context, zoom, the spectrogram and the dialog for moving a cut."""

import io

import numpy
import pytest
import soundfile
from playwright.sync_api import expect

from support.browser import log_in, turn_off_autoplay, wait_until_ready
from support.cuts import bursts, current_tasks, download, samples_of

RATE = 16_000

# The content security policy forbids fetching a blob's URL, so the blob is caught on its way to the audio element.
CATCH_EXCERPTS = """{
  const create = URL.createObjectURL;
  URL.createObjectURL = (blob) => {
    if (blob.type === "audio/wav") window.lastExcerpt = blob;
    return create(blob);
  };
}"""
READ_EXCERPT = """async () => [...new Uint8Array(await lastExcerpt.arrayBuffer())].map((byte) => byte.toString(16)
  .padStart(2, "0")).join("")"""

# The share of the spectrogram's height, from the bottom, at which a column is darkest.
FIND_LOUDEST_ROW = """(canvas, share) => {
  const top = Math.ceil(canvas.height * 0.3);
  const { data } = canvas.getContext("2d").getImageData(canvas.width * share, top, 1, canvas.height - top);
  const opacities = data.filter((_, index) => index % 4 === 3);
  return 1 - (opacities.indexOf(Math.max(...opacities)) + 0.5) / opacities.length;
}"""


@pytest.fixture(scope="module")
def ada(site) -> str:
    site.add_annotator("ada")
    return "ada"


@pytest.fixture
def desk(site, ada, new_page, request):
    """The desk at a project's second chunk, paused, with `project` and `tasks` attached."""
    project = site.create_project(request.node.name, chunking={"min": 1, "max": 2.5, "pause": 0.2})
    site.upload(project, "tones.wav", bursts(4))
    assert site.answer(ada, project, "first")
    page = new_page(site.base)
    page.project, page.tasks = project, current_tasks(site.lead, project)
    turn_off_autoplay(page)
    page.add_init_script(CATCH_EXCERPTS)
    log_in(page, ada, f"/annotate/{project['id']}")
    expect(page.get_by_role("button", name="Play what comes after")).to_be_enabled()
    return page


def until(page, condition: str) -> None:
    page.wait_for_function(f"() => {condition}")


def played_excerpt(page) -> numpy.ndarray:
    until(page, "excerpt.currentTime > 0")
    return samples_of(bytes.fromhex(page.evaluate(READ_EXCERPT)))


def test_context_plays_across_both_cuts_without_a_gap(site, desk):
    chunks = [samples_of(download(site.lead, f"/api/v1/tasks/{task['id']}/audio")) for task in desk.tasks[:3]]
    desk.keyboard.press("Alt+a")
    assert numpy.array_equal(played_excerpt(desk), numpy.concatenate(chunks))
    desk.keyboard.press("Alt+a")
    until(desk, "excerpt.paused && audio.paused")
    desk.get_by_role("button", name="Play what comes after").click()
    assert numpy.array_equal(played_excerpt(desk), chunks[2])
    expect(desk.get_by_label("What do you hear?")).to_be_focused()


@pytest.mark.slow
def test_resuming_steps_back_but_playing_from_a_chosen_point_does_not(desk):
    desk.get_by_role("button", name="More player options").click()
    desk.get_by_label("Step back on resume").select_option("0.5")
    desk.get_by_label("What do you hear?").click()
    desk.locator("#waveform").click()
    # Both presses and the readings happen in one task, so that no time passes between them.
    chosen, started, resumed = desk.evaluate(
        """() => {
          const button = document.querySelector(".play");
          const chosen = audio.currentTime;
          button.click();
          const started = audio.currentTime;
          button.click();
          button.click();
          return [chosen, started, audio.currentTime];
        }""")
    assert started == pytest.approx(chosen, abs=0.05)
    assert resumed == pytest.approx(chosen - 0.5, abs=0.05)


@pytest.mark.slow(release=True)
def test_zoom_shows_the_samples_and_follows_the_playhead(desk):
    waveform = desk.locator("#waveform")
    whole = waveform.get_attribute("data-view")
    desk.keyboard.press("Alt+i")
    waveform.hover()
    desk.keyboard.down("Control")
    desk.mouse.wheel(0, -200)
    desk.keyboard.up("Control")
    expect(waveform).to_have_attribute("data-detail", "samples")
    start, end = map(float, waveform.get_attribute("data-view").split("-"))
    assert end - start == pytest.approx(desk.tasks[1]["chunk"]["duration"] / 4, abs=0.02)
    desk.keyboard.press("Control+Space")
    until(desk, "audio.ended")
    until(desk, f"waveform.dataset.view.endsWith('{whole.split('-')[1]}')")
    desk.keyboard.press("Alt+o")
    desk.keyboard.press("Alt+o")
    expect(waveform).to_have_attribute("data-view", whole)


@pytest.mark.slow(release=True)
def test_spectrogram_shows_the_frequency_of_a_tone(site, new_page):
    # The other tests turn autoplay off for their annotator.
    site.add_annotator("tom")
    project = site.create_project("Tone")
    target = io.BytesIO()
    soundfile.write(target, 0.5 * numpy.sin(2 * numpy.pi * 3000 * numpy.arange(RATE) / RATE), RATE, format="WAV")
    site.upload(project, "tone.wav", target.getvalue())
    page = new_page(site.base)
    log_in(page, "tom", f"/annotate/{project['id']}")
    waveform = page.locator("#waveform")
    expect(waveform).to_have_attribute("data-drawn", "true")
    until(page, "audio.ended")
    page.keyboard.press("Alt+p")
    expect(waveform).to_have_attribute("data-spectrogram", "true")
    assert waveform.evaluate(FIND_LOUDEST_ROW, 0.5) * RATE / 2 == pytest.approx(3000, abs=100)


@pytest.mark.slow
def test_held_tasks_play_offline(desk):
    desk.expected.append("ERR_INTERNET_DISCONNECTED")
    wait_until_ready(desk)
    desk.context.set_offline(True)
    for task in desk.tasks[2:]:
        desk.keyboard.type("offline")
        desk.keyboard.press("Enter")
        until(desk, f"Math.abs(audio.duration - {task['chunk']['duration']}) < 0.001")
        expect(desk.locator("#waveform")).to_have_attribute("data-drawn", "true")


@pytest.mark.slow
def test_annotator_moves_a_cut_by_keyboard_after_reading_what_happens(site, desk):
    desk.keyboard.press("Alt+f")
    expect(desk.get_by_role("dialog")).to_be_visible()
    desk.keyboard.press("Enter")
    dialog = desk.get_by_role("dialog", name="Move the cut")
    expect(dialog).to_contain_text("Their answers stay in the record but no longer count")
    expect(dialog.get_by_role("button", name="Move the cut")).to_be_disabled()
    for key in ("ArrowRight", "ArrowRight", "Shift+ArrowLeft"):
        desk.keyboard.press(key)
    expect(dialog.get_by_role("slider")).to_have_attribute("aria-valuetext", "0.19 s later")
    dialog.get_by_role("button", name="Listen from the cut").click()
    until(desk, "window.lastExcerpt")
    heard = samples_of(bytes.fromhex(desk.evaluate(READ_EXCERPT)))
    dialog.get_by_role("button", name="Move the cut").click()
    expect(desk.get_by_text("The cut was moved.")).to_be_visible()

    tasks = current_tasks(site.lead, desk.project)
    assert tasks[1]["chunk"]["duration"] == pytest.approx(desk.tasks[1]["chunk"]["duration"] + 0.19)
    assert numpy.array_equal(heard, samples_of(download(site.lead, f"/api/v1/tasks/{tasks[2]['id']}/audio")))


@pytest.mark.slow(release=True)
def test_passage_shows_the_text_after_it(site, new_page, ada):
    project = site.create_project("Story", kind="classification", labels=["a", "b"])
    paragraphs = [f"Paragraph {number} says" + " a few <b>more</b> words" * 25 + "." for number in range(2)]
    site.upload(project, "story.txt", "\n\n".join(paragraphs).encode())
    page = new_page(site.base)
    log_in(page, ada, f"/annotate/{project['id']}")
    expect(page.get_by_text("Text before and after")).to_be_visible()
    expect(page.get_by_text(paragraphs[1])).to_be_hidden()
    page.keyboard.press("Alt+a")
    expect(page.get_by_text(paragraphs[1])).to_be_visible()
