"""The editor for timed segments in Chromium, at the desk and for the expert."""

import io
import json

import numpy
import pytest
import soundfile
from playwright.sync_api import expect

from support.browser import NARROW, faults_of, log_in, turn_off_autoplay
from support.form_pages import answers, check_look, open_form, press, slot
from support.forms import FormTeam, choice
from support.recordings import SOUNDS

TURNS = {"name": "turns", "title": "Who speaks when?", "kind": "segments"}
WORDS = {"name": "words", "kind": "transcription", "match": "word", "each": "turns"}
RATE = 8000
DIGITS = "zero one two three four five six seven eight nine".split()


def dialogue(site, questions, seconds: int, **settings) -> FormTeam:
    """One task, in which a high and a low voice take turns to say a digit: at 1 s, 7 s, 13 s and so on."""
    team = FormTeam(site, questions, [], [{"name": "audio", "type": "audio"}], **settings)
    samples = numpy.random.default_rng(1).integers(-6, 7, size=seconds * RATE, dtype="int16")
    for turn, start in enumerate(range(RATE, len(samples) - RATE, 6 * RATE)):
        word, _ = soundfile.read(SOUNDS / f"digits/{turn % 10}.wav", dtype="int16")
        word = word[numpy.arange(0, len(word) - 1, 0.7 if turn % 2 else 1).astype(int)]
        samples[start:start + len(word)] += word
    content = io.BytesIO()
    soundfile.write(content, samples, RATE, format="WAV")
    site.upload(team.project, "talk.wav", content.getvalue(), cut="whole")
    return team


def said(*turns) -> dict:
    return {"turns": [{"start": start, "end": end, "speaker": name} for start, end, name, _ in turns],
            "words": [turn[3] for turn in turns]}


def ready(page):
    expect(page.locator(".segment-tape canvas")).to_have_attribute("data-drawn", "true")
    expect(page.locator(".player-controls button").first).to_be_enabled()
    return page


def submit(page, path: str = "**/annotation") -> None:
    with page.expect_response(path) as sent:
        press(page, "Control+Enter")
    assert sent.value.ok, sent.value.text()


def decide(page, team: FormTeam) -> dict:
    submit(page, "**/tasks/*/adjudication")
    return json.loads(team.tasks()[0]["consensus"]["label"])


def pauses_of(team: FormTeam) -> list[list[int]]:
    return team.call("lead", "GET", f"/tasks/{team.tasks()[0]['id']}/peaks")["pauses"]


@pytest.mark.slow(release=True)
def test_undoing_a_rating_keeps_the_segments_and_their_own_steps(site, new_page):
    team = dialogue(site, [TURNS, {"name": "score", "kind": "rating"}], 20)
    page = ready(open_form(new_page(site.base), "ann", team.id))
    press(page, "Alt+Shift+n Alt+Shift+n Alt+n 4 Control+z")
    expect(page.get_by_role("radio", name="4")).not_to_be_checked()
    press(page, "Control+z 3")
    submit(page)
    [answer] = answers(team)
    assert (len(answer["turns"]), answer["score"]) == (1, 3)


@pytest.mark.slow
def test_a_minute_of_two_speakers_by_keyboard_alone(site, new_page):
    team = dialogue(site, [TURNS, WORDS], 60)
    page = new_page(site.base)
    turn_off_autoplay(page)
    ready(open_form(page, "ann", team.id))
    for keys, typed in [("Alt+Shift+n", "zero"), ("Alt+Shift+n 2", "one"), ("Alt+Shift+r", "Bo")]:
        press(page, keys)
        page.keyboard.type(typed + "\n")
    expect(page.locator(".segment-status")).to_contain_text("Segment 2 of 2: Bo")
    press(page, "Alt+Shift+m 1" + " ArrowDown ArrowDown 1" * 3)
    check_look(page, "segments")

    page.reload()
    press(ready(page), "Control+Enter")
    expect(page.locator("#answer-problem")).to_contain_text("The segment S1 0:13")
    page.expected.append("ERR_INTERNET_DISCONNECTED")
    page.context.set_offline(True)
    page.keyboard.type("\n".join(DIGITS[2:]) + "\n")
    expect(page.get_by_role("application")).to_be_focused()
    press(page, "Control+Enter")
    with page.expect_response("**/annotation"):
        page.context.set_offline(False)
    [answer] = answers(team)
    assert answer["words"] == DIGITS and [turn["speaker"] for turn in answer["turns"]] == ["S1", "Bo"] * 5
    starts = [turn["start"] for turn in answer["turns"]]
    assert starts == pytest.approx(range(1200, 60_000, 6000), abs=300)
    assert set(starts) <= {end for _, end in pauses_of(team)}

    expect(page.locator("#own-answers")).to_contain_text(": zero | Bo 0:07")
    press(page, "Alt+ArrowUp")
    press(ready(page), "ArrowDown ArrowUp Alt+Shift+a Alt+Shift+a Alt+Shift+f")
    submit(page)
    answer["turns"][0]["start"] -= 20
    answer["turns"][0]["end"] += 10
    assert answers(team) == [answer]


@pytest.mark.slow(release=True)
def test_words_follow_splits_joins_and_undoing_in_a_suggestion(site, new_page):
    team = dialogue(site, [TURNS, WORDS], 12, dispatch={"prefill": True, "holdout": 0})
    given = said((0, 4000, "A", "aa bb"), (2000, 5000, "B", "cc"), (6000, 9000, "A", "dd ee"))
    team.import_rows([{"task": team.tasks()[0]["id"], "model": "m"} | given], "&as=predictions")
    page = new_page(site.base)
    turn_off_autoplay(page)
    ready(open_form(page, "ann", team.id))
    words, status = page.locator(".about-segment textarea"), page.locator(".segment-status")
    press(page, "ArrowDown Alt+Shift+j")
    expect(words).to_have_value("aa bb dd ee")
    press(page, "Alt+t")
    expect(status).to_contain_text("Move the playhead into a segment")
    press(page, "Alt+k Alt+t")
    expect(words).to_have_value("bb dd ee")
    press(page, "Alt+k Enter End ArrowLeft ArrowLeft Alt+t")
    expect(words).to_have_value("ee")
    press(page, "Escape Delete Control+z Shift+ArrowDown Alt+k Alt+Shift+i Alt+k 3 Alt+Shift+o z Escape Alt+r")
    expect(status).to_contain_text("S3 0:06.000–0:08.000")
    expect(page.get_by_role("button", name="Loop segment", include_hidden=True)).to_have_attribute(
        "aria-pressed", "true")
    page.wait_for_function("() => audio.currentTime > 7.5 && audio.currentTime < 8 && !audio.paused")
    page.wait_for_function("() => audio.currentTime < 7")
    submit(page)
    assert answers(team) == [said(
        (0, 2000, "A", "aa"), (2000, 4000, "A", "bb dd"), (2000, 5000, "B", "cc"), (4000, 9000, "B", "ee"),
        (6000, 8000, "S3", "z"))]


@pytest.mark.slow(release=True)
def test_a_finger_and_the_mouse_mark_events_whose_label_decides_what_is_asked(site, new_page):
    clear = choice("clear", each="turns", when={"turns": ["speech"]})
    team = dialogue(site, [TURNS | {"labels": ["speech", "noise"]}, clear], 12)
    page = ready(open_form(new_page(site.base, viewport=NARROW, has_touch=True), "ann", team.id))
    (_, start), (end, _), *_ = pauses_of(team)

    def at(track: str, time: int) -> dict:
        lane = page.locator(f"[data-track={track}]")
        lane.scroll_into_view_if_needed()
        box = lane.bounding_box()
        return {"x": box["x"] + box["width"] * time / 12_000, "y": box["y"] + 15}

    def drag(source: dict, target: dict) -> None:
        page.mouse.move(**source)
        page.mouse.down()
        page.mouse.move(**target)
        page.mouse.up()

    screen = page.context.new_cdp_session(page)
    for kind, times in [("touchStart", [start - 300]), ("touchMove", [end + 300]), ("touchEnd", [])]:
        screen.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": [at("speech", time) for time in times]})
    slot(page, "clear").get_by_role("radio", name="no").tap()
    assert faults_of(page) == []
    drag(at("speech", 3000), at("speech", 5000))
    expect(slot(page, "clear", 1)).to_be_visible()
    drag(at("speech", 4000), at("noise", 4300))
    expect(page.locator(".about-segment")).to_have_count(0)
    drag(at("noise", 5000), at("noise", 12_200))
    submit(page)
    assert answers(team) == [{"clear": ["no", None], "turns": [
        {"start": start, "end": end, "label": "speech"},
        {"start": pytest.approx(3000, abs=60), "end": 12_000, "label": "noise"}]}]


@pytest.mark.slow
def test_typing_after_drawing_on_the_waveform_writes_the_transcript(site, new_page):
    team = dialogue(site, [TURNS, WORDS], 12)
    page = ready(open_form(new_page(site.base), "ann", team.id))
    sound, lines = page.locator(".segment-cover"), page.locator(".transcript-list .said")
    for left, text in [(400, "I didn't know you were there."), (100, "Hello")]:
        sound.drag_to(sound, source_position={"x": left, "y": 30}, target_position={"x": left + 90, "y": 30})
        page.keyboard.type(text)
    expect(lines).to_have_text(["Hello", "I didn't know you were there."])
    lines.last.click()
    page.keyboard.type(" Sorry.")
    submit(page)
    assert answers(team)[0]["words"] == ["Hello", "I didn't know you were there. Sorry."]


def test_pauses_are_estimated_for_a_chunk_that_lacks_them(site, new_page):
    team = dialogue(site, [TURNS], 12)
    older = team.call("lead", "GET", f"/tasks/{team.tasks()[0]['id']}/peaks")
    starts = [end for _, end in older.pop("pauses")[:-1]]
    page = new_page(site.base)
    page.route("**/peaks", lambda route: route.fulfill(json=older))
    press(ready(open_form(page, "ann", team.id)), "m")
    submit(page)
    assert [turn["start"] for turn in answers(team)[0]["turns"]] == pytest.approx(starts, abs=150)


@pytest.mark.slow(release=True)
def test_the_expert_compares_lanes_and_starts_from_one(site, new_page):
    team = dialogue(site, [TURNS | {"similarity": 0.95}, WORDS], 12)
    given = [
        said((1000, 2000, first, "zero"), (start, start + 1000, first, "hm"), (7000, 8000, second, word))
        for first, second, start, word in [("A", "B", 2500, "one"), ("B", "A", 4000, "won"), ("X", "Y", 5500, "on")]]
    team.vote(*given)
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/review?show=contested")
    expect(ready(page).get_by_role("img", name="differences: 1")).to_have_count(3)
    press(page, "Alt+n")
    expect(page.locator(".segment-status")).to_contain_text("Difference: S1")
    press(page, "Escape Escape c")
    expect(page.get_by_role("img", name="Answer 2, differences: 0")).to_be_visible()
    page.get_by_label("Show who").check()
    expect(page.get_by_role("button", name="Start from: bob")).to_be_visible()
    page.get_by_role("button", name="Start from: Quorum").click()
    press(page, "Enter")
    expect(slot(page, "words", 1).locator(".proposal .said")).to_have_text(["one", "won", "on"])
    check_look(page, "segments-expert")
    press(page, "a")
    assert decide(page, team) == said((1000, 2000, "S1", "zero"), (7000, 8000, "S2", "one"))


@pytest.mark.slow(release=True)
def test_the_expert_is_led_through_the_contested_transcripts(site, new_page):
    team = dialogue(site, [TURNS, WORDS], 12)

    def heard(name: str, second: str, fourth: str) -> dict:
        return said(*((n * 3000, n * 3000 + 2000, name, word) for n, word in enumerate(["so", second, "and", fourth])))

    team.vote(heard("A", "one", "two"), heard("B", "won", "too"), heard("C", "on", "to"))
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/review?show=contested")
    expect(slot(ready(page), "words", 1).locator(".proposal-list")).to_be_in_viewport()
    press(page, "b c")
    assert decide(page, team) == heard("S1", "won", "to")
    assert team.tasks()[0]["questions"]["turns"]["method"] == "segment-quorum"

    page.goto(f"{team.path}/tasks?task={team.tasks()[0]['id']}")
    page.get_by_role("button", name="Correct the label").click()
    press(ready(page), "ArrowDown ArrowDown Delete")
    submit(page, "**/corrections")
    assert json.loads(team.tasks()[0]["consensus"]["label"])["words"] == ["so", "and", "to"]


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("similarity", [0.7, 1], ids=["contested words", "contested segments"])
def test_an_hour_is_edited_without_an_element_for_each_segment(site, new_page, chromium, similarity):
    team = dialogue(site, [TURNS | {"similarity": similarity}, WORDS], 3600)

    def heard(shift: int) -> dict:
        return said(*(
            (n * 3590 + shift, n * 3590 + 3000, "ABCD"[n % 4], f"these are the words of turn {n if n % 100 else shift}")
            for n in range(1000)))

    def longest_task(name: str, path: str, first_keys: str) -> float:
        """In milliseconds of the thread's own time. It is only printed, for Benchmarks/README.md."""
        page = new_page(site.base)
        chromium.start_tracing(page=page, categories=["toplevel", "__metadata"])
        log_in(page, name, path)
        page.locator("#own-answers button, .segment-board").first.wait_for(state="attached")
        press(page, first_keys)
        ready(page).get_by_role("application").focus()
        edits = "ArrowDown ArrowDown Alt+Shift+a Alt+Shift+f Alt+Shift+j Alt+k Alt+t 2 Delete Control+z Enter / h i"
        for keys in [edits, "Escape Escape Alt+n b c", "- " * 7] * 2:
            press(page, keys)
        expect(ready(page).locator(".segment-tape canvas")).to_have_attribute("data-view", "0.00-3600.00")
        page.locator("[data-track]").first.drag_to(page.locator("[data-track]").last)
        events = json.loads(chromium.stop_tracing())["traceEvents"]
        assert page.locator("body *").count() < 1000
        page.close()
        main = {(event["pid"], event["tid"]) for event in events if event["args"].get("name") == "CrRendererMain"}
        return max(event.get("tdur", 0) for event in events if (event["pid"], event["tid"]) in main) / 1000

    team.vote(heard(0))
    desk = longest_task("ann", f"/annotate/{team.id}", "Alt+ArrowUp")
    team.vote(heard(50), heard(100))
    expert = longest_task("lead", f"{team.path}/review?show=contested", "a b" if similarity < 1 else "a")
    print(f"The longest task took {desk:.0f} ms at the desk, and {expert:.0f} ms for the expert.")
