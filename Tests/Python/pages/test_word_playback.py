"""The transcript editor plays one word, also after edits, and a task's places to check."""

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.cuts import bursts
from support.models import ModelServer, ProjectModel
from support.page_scripts import call_script
from support.site import running_site
from support.speech_states import serve_with_places

SPAN = """({ spokenSpan }, [timed, marked]) => {
  const [before, ...rest] = marked.split("|");
  const selectionEnd = before.length + (rest.length > 1 ? rest[0].length : 0);
  const span = spokenSpan(timed, 999, { value: before + rest.join(""), selectionStart: before.length, selectionEnd });
  return span && [span.start, span.end];
}"""
# Notes where in the chunk each sound starts, and its length.
NOTE_SOUNDS = """{
  window.sounds = [];
  addEventListener("playing", ({ target }) => {
    const position = Number(document.querySelector("#waveform").ariaValueNow);
    if (target.id === "excerpt") sounds.push([position - target.currentTime, target.duration]);
  }, true);
}"""


def timed(text: str) -> list[dict]:
    """Word number N lasts from N to N + 0.5 seconds."""
    return [{"text": word, "start": number, "end": number + 0.5} for number, word in enumerate(text.split(), 1)]


@pytest.mark.parametrize("suggestion, spans", [
    ("We feed the van, then the dough.", {
        "We fe|ed the van, then the dough.": [2, 2.5],
        "We feed| the van, then the dough.": [2, 2.5],
        "We feed |the van, then the dough.": [3, 3.5],
        "We feed the van,| then the dough.": [4, 4.5],
        "We |feed the |van, then the dough.": [2, 3.5],
        "🙂 So now we FEED the van. Then th|e dough!": [6, 6.5],
        "We feed the lev|ain, then the dough.": [4, 4.5],
        "We feed lev|ain, then the dough.": [3, 4.5],
        "We fe|ed a van, then the dough.": [2, 2.5],
        "We feed v|an again, then the dough.": [4, 4.5],
        "We feed the van, wait an h|our, then the dough.": [4.5, 5],
        "No|w we feed the van, then the dough.": [0, 1],
        "We feed the van, then the dough. Go|od.": [7.5, 999],
        "Some|thing else": [1, 7.5],
        "We feed\n|\nthe van": None,
        "|": None}),
    ("今天 天气 很好", {"今天天|气不好": [2, 2.5], "今天天气|不好": [3, 3.5]}),
    ("لم أستلم الطلب", {"أنا لم أستلم الط|لب": [3, 3.5]}),
    ("start " + "four " * 900 + "end", {"begin four en|d": [902, 902.5]}),
], ids=["edits", "chinese", "arabic", "runaway"])
def test_a_word_keeps_its_time_after_edits(suggestion, spans):
    found = call_script("answers/word-times.js", SPAN, [[timed(suggestion), marked] for marked in spans])
    assert dict(zip(spans, found, strict=True)) == spans


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data", ["--private-models"]) as running:
        yield running


@pytest.mark.slow
def test_click_tap_and_key_play_a_word_and_leave_the_caret_alone(site, new_page):
    project = site.create_project("Words", policy="1/1", chunking={"min": 0.5, "max": 2.5, "pause": 0.2})
    site.upload(project, "tones.wav", bursts(1))
    words = [{"word": " wonderful", "start": 0.4, "end": 0.6}, {"word": " morning", "start": 0.8, "end": 1.2}]
    with ModelServer(lambda _: {"text": " wonderful morning", "words": words}) as server:
        model = ProjectModel(site.lead, project)
        model.connect(server.url, limits={"window": 0})
        model.run()
    model.turn_off_holdout()
    page = new_page(site.base, has_touch=True)
    page.add_init_script(NOTE_SOUNDS)
    serve_with_places(page)
    log_in(page, "lead", f"/annotate/{project['id']}")
    field, play = page.locator("#transcript"), page.locator(".button.play")
    expect(play).to_be_enabled()

    def expect_sound(start: float, end: float) -> None:
        page.wait_for_function("() => sounds.length > 0")
        assert page.evaluate("sounds.splice(0)") == [pytest.approx([start, end - start], abs=0.1)]
        expect(play).to_have_accessible_name("Play")
        expect(field).to_be_focused()

    page.keyboard.press("Alt+Y")
    expect_sound(0.2, 0.7)
    page.get_by_role("button", name="The words here repeat themselves.").click()
    expect_sound(1.1, 1.5)

    for press in (field.click, field.tap):
        press(position={"x": 50, "y": 25})
        expect_sound(0.25, 0.75)
    expect(page.locator("#waveform")).to_have_attribute("aria-valuenow", "1.10")
    page.keyboard.press("Home")
    page.keyboard.type("What a ")
    page.keyboard.press("End")
    page.keyboard.press("Alt+H")
    expect_sound(0.65, 1.35)
    page.get_by_role("button", name="Play word").tap()
    expect_sound(0.65, 1.35)
    page.keyboard.type("!")
    expect(field).to_have_value("What a wonderful morning!")

    # While the recording plays, a click only places the caret.
    page.keyboard.press("Alt+L")
    page.keyboard.press("Tab")
    expect(play).to_have_accessible_name("Pause")
    field.click(position={"x": 30, "y": 25})
    page.keyboard.press("Alt+Y")
    expect_sound(0.2, 0.7)
