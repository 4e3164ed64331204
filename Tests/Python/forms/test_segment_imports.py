"""Timed files and corpora answer a form's segments."""

import io
import json
import wave

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.form_imports import EmptyForm, lines, zipped
from support.review import refused

TURNS = {"name": "turns", "kind": "segments"}
WORDS = {"name": "words", "kind": "transcription", "each": "turns"}
EVENTS = TURNS | {"labels": ["Dog", "Car"], "label_descriptions": {"Dog": "/m/0bt9lr"}}
SAID = [(0.5, 2.0, "Ann", "Shall we start?"), (1.5, 3.25, "Bo", "Yes, let us.")]
HEARD = [(0.5, 1.0, "Dog"), (1.0, 1.5, "Car"), (1.6, 2.0, "Dog")]
AUDIOSET = "segment_id\tstart_time_seconds\tend_time_seconds\tlabel\n"


def sound(seconds: int = 4) -> bytes:
    content = io.BytesIO()
    with wave.open(content, "wb") as file:
        file.setparams((1, 2, 8000, 0, "NONE", ""))
        file.writeframes(bytes([0, 20] * 10 + [0, 236] * 10) * 400 * seconds)
    return content.getvalue()


def answer(turns, track="speaker", words=False) -> dict:
    segments = [{"start": round(turn[0] * 1000), "end": round(turn[1] * 1000), track: turn[2]} for turn in turns]
    return {"turns": segments} | ({"words": [turn[3] for turn in turns]} if words else {})


def rttm(turns) -> str:
    return "".join(f"SPEAKER talk 1 {start} {end - start} <NA> <NA> {who} <NA> <NA>\n" for start, end, who, *_ in turns)


def audacity(turns) -> str:
    return "".join(f"{start:f}\t{end:f}\t{name}\r\n\\\t100.0\t900.0\r\n" for start, end, name, *_ in turns)


def captions(turns) -> str:
    return "WEBVTT\n" + "".join(f"\n00:{a:06.3f} --> 00:{b:06.3f}\n<v {who}>{text}\n" for a, b, who, text in turns)


def textgrid(**tiers) -> str:
    return f'File type = "ooTextFile"\nObject class = "TextGrid"\n0 4 <exists> {len(tiers)}\n' + "".join(
        f'"IntervalTier" "{name}" 0 4 {len(own)}\n' + "".join(f'{each[0]} {each[1]} "{each[-1]}"\n' for each in own)
        for name, own in tiers.items())


def eaf(turns) -> str:
    slots = "".join(f'<TIME_SLOT TIME_SLOT_ID="t{t}" TIME_VALUE="{t * 1000:.0f}"/>' for turn in turns for t in turn[:2])
    tiers = "".join(
        f'<TIER TIER_ID="{who}"><ANNOTATION><ALIGNABLE_ANNOTATION TIME_SLOT_REF1="t{start}" TIME_SLOT_REF2="t{end}">'
        f"<ANNOTATION_VALUE>{text}</ANNOTATION_VALUE></ALIGNABLE_ANNOTATION></ANNOTATION></TIER>"
        for start, end, who, text in turns)
    return f"<ANNOTATION_DOCUMENT><TIME_ORDER>{slots}</TIME_ORDER>{tiers}</ANNOTATION_DOCUMENT>"


def lhotse(turns) -> dict:
    source = {"type": "file", "channels": [0], "source": "talk.wav"}
    return {
        "recordings.jsonl": lines({"id": "r", "sources": [source], "sampling_rate": 8000, "duration": 4}),
        "supervisions.jsonl": lines(*(
            {"id": who, "recording_id": "r", "start": start, "duration": end - start, "speaker": who, "text": text}
            for start, end, who, text in turns))}


def recorded(site, questions, cut: bool = False) -> EmptyForm:
    """One task of four seconds, or six seconds in two tasks."""
    form = EmptyForm(site, questions, audio="audio")
    form.load(zipped({"talk.wav": sound(6 if cut else 4)}), "talk.zip" + ("" if cut else "&cut=whole"))
    return form


@pytest.mark.slow
@pytest.mark.parametrize("questions, files, expected", [
    ([TURNS, WORDS], {
        "talk.vtt": captions(SAID), "talk.eaf": eaf(SAID), "talk.TextGrid": textgrid(Ann=SAID[:1], Bo=SAID[1:]),
        "talk.srt": "".join(f"00:00:{a:06.3f} --> 00:00:{b:06.3f}\n{who}: {text}\n\n" for a, b, who, text in SAID),
        "lhotse.zip": zipped(lhotse(SAID))}, answer(SAID, words=True)),
    ([TURNS], {
        "talk.rttm": rttm(SAID), "talk.txt": audacity(SAID), "talk.eaf": eaf([(*turn[:3], "") for turn in SAID]),
        "talk.TextGrid": textgrid(speaker=[turn[:3] for turn in SAID])}, answer(SAID)),
    ([EVENTS], {
        "talk.txt": audacity(HEARD),
        "talk.TextGrid": textgrid(events=HEARD),
        "strong.tsv": AUDIOSET + "talk\t0.5\t1\t/m/0bt9lr\nTalk.wav\t1\t1,500\tcar\ntalk\t1.6\t2\tDog\n",
    }, answer(HEARD, "label")),
], ids=["words", "speakers", "events"])
def test_every_format_gives_the_same_answer(site, questions, files, expected):
    form = recorded(site, questions)
    for number, (name, content) in enumerate(files.items()):
        assert form.load(content, f"{name}&author=author{number}", "annotations")["left_out"] == []
    assert form.answers() == [expected] * len(files)


@pytest.mark.slow
def test_a_corpus_brings_its_recordings_without_cutting_them_at_its_rows(site):
    form = EmptyForm(site, [EVENTS], audio="audio")
    table = "filename,onset,offset,event_label\nb.wav,,,\n" + "".join(f"a.wav,{a},{b},{name}\n" for a, b, name in HEARD)
    form.load(zipped({"a.wav": sound(), "b.wav": sound(3), "events.csv": table}), "set.zip&cut=whole", "annotations")
    assert form.answers() == [{"turns": []}, answer(HEARD, "label")]


def test_times_move_into_the_chunks(site):
    form = recorded(site, [TURNS], cut=True)
    report = str(form.load(rttm([(1, 5.5, "Ann"), (5, 5, "Bo")]), "talk.rttm", "annotations"))
    cut = form.tasks()[1]["chunk"]["start"]
    assert form.answers() == [answer([(1, cut, "Ann")]), answer([(0, 5.5 - cut, "Ann")])]
    assert "divided 1 segment" in report and "has no length" in report and "another person in each task" in report


@pytest.mark.slow
def test_timed_words_go_with_their_part_of_a_segment(site):
    form = recorded(site, [TURNS, WORDS], cut=True)
    words = [{"word": "Good", "start": 0.5, "end": 1}, {"word": "night", "start": 5, "end": 5.5}]
    segment = {"start": 0.5, "end": 5.5, "text": "Good night", "speaker": "A", "words": words}
    form.load(json.dumps({"segments": [segment]}), "talk.json", "annotations")
    assert [each["words"] for each in form.answers()] == [["Good"], ["night"]]


@pytest.mark.slow
def test_a_cut_gives_way_to_words_without_times(site):
    form = recorded(site, [TURNS, WORDS], cut=True)
    form.load(captions([(1, 5, "Ann", "A long speech")]), "talk.vtt", "annotations")
    [spoken] = [each for each in form.answers() if each["turns"]]
    assert spoken["words"] == ["A long speech"] and spoken["turns"][0]["end"] - spoken["turns"][0]["start"] == 4000


@pytest.mark.slow
def test_what_does_not_fit_is_no_answer(site):
    form = recorded(site, [EVENTS, WORDS], cut=True)
    for row, words in [
        ("1\t2\tCat", "is not a label"), ("500\t900\tDog", "after the end"), ("2\tsoon\tDog", "a later end"),
        ("1\t2\tDog", "as suggestions or gold"), ("1\t2\t", "no label"),
    ]:
        with refused(422, words):
            form.load(f"{AUDIOSET}talk\t{row}\n", "strong.tsv", "annotations")
    assert form.load(rttm(HEARD), "talk.rttm", "predictions")["predictions"] == 2
    assert form.load(rttm(HEARD), "talk.rttm", "gold")["gold"] == 2


@pytest.mark.slow
def test_the_page_keeps_a_meeting_whole_beside_its_turns(site, new_page, tmp_path):
    form = EmptyForm(site, [TURNS], audio="audio")
    (tmp_path / "talk.wav").write_bytes(sound(9))
    (tmp_path / "talk.rttm").write_text(rttm(SAID))
    page = new_page(site.base)
    log_in(page, "lead", f"{form.path}/sources")
    page.locator("#cutting [name=cut]").select_option("whole")
    page.locator("#cutting [name=as]").select_option("annotations")
    page.locator("#cutting [name=author]").fill("kim")
    page.locator("#files").set_input_files([tmp_path / "talk.rttm", tmp_path / "talk.wav"])
    expect(page.locator("main")).to_contain_text('answers of "kim"')
    assert len(form.tasks()) == 1 and form.answers() == [answer(SAID)]


@pytest.mark.slow(release=True)
def test_the_import_page_asks_whose_answers_they_are(site, new_page, tmp_path):
    form = recorded(site, [TURNS])
    (tmp_path / "talk.tsv").write_text("start\tend\tspeaker\ttext\n0.5\t2\tAnn\tHello\n")
    page = new_page(site.base)
    log_in(page, "lead", f"{form.path}/sources")
    page.locator("#files").set_input_files(tmp_path / "talk.tsv")
    page.locator("#import-form [name=as]").select_option("annotations")
    page.locator("#import-author").fill("noor")
    page.locator("#import-submit").click()
    expect(page.locator("#import-outcome")).to_contain_text("noor")


@pytest.mark.slow(release=True)
def test_a_new_project_takes_turns_as_visible_drafts_of_one_task(site, new_page, tmp_path):
    (tmp_path / "talk.wav").write_bytes(sound(70))
    (tmp_path / "talk.rttm").write_text(rttm(SAID))
    page = new_page(site.base)
    log_in(page, "lead", "/new")
    page.locator("#choosing .drop input").first.set_input_files([tmp_path / "talk.rttm", tmp_path / "talk.wav"])
    expect(page.locator("[name=template]")).to_have_value("speaker-turns")
    expect(page.locator("[name=cut] option:enabled")).to_contain_text(["Whole, or at pauses", "One task per file"])
    expect(page.locator("[name=cut] option:enabled")).to_have_count(2)
    page.locator("#settings button.primary").click()
    expect(page.locator("#outcome")).to_contain_text("1 suggestion added")
    page.locator("#outcome a.primary").click()
    expect(page.locator("main")).to_contain_text("Bo")


@pytest.mark.slow
def test_marking_speakers_makes_one_task_of_a_recording_by_default(site):
    for question, chunking, is_whole in (TURNS, {}, True), (TURNS, {"max": 30}, False), (EVENTS, {}, False):
        form = EmptyForm(site, [question, WORDS], {"chunking": chunking}, audio="audio")
        form.load(zipped({"talk.wav": sound(35)}), "talk.zip", "items")
        assert (len(form.tasks()) == 1) == is_whole


@pytest.mark.slow
def test_named_speakers_keep_a_recording_whole_and_their_names_in_tiers(site, tmp_path):
    form = EmptyForm(site, [TURNS], {"chunking": {"max": 30}}, audio="audio")
    turns = [(1, 5, "Ann"), (20, 50, "Bo"), (60, 65, "Ann")]
    result = form.load(zipped({"talk.wav": sound(70), "talk.txt": audacity(turns)}), "talk.zip", "annotations")
    assert result["items"] == 1 and form.answers() == [answer(turns)] and "another person" not in str(result)
    for folder in form.exported(tmp_path, "textgrid", "eaf"):
        assert '"Ann"' in min(folder.glob("train/*")).read_text()


@pytest.mark.slow
def test_a_stretch_that_is_not_scored_is_no_silence(site):
    stm = "talk 1 Ann 0.2 1 { yeah / { yes / yep } } { @ / uh } ok\ntalk 1 x 1.5 2.5 ignore_time_segment_in_scoring\n"
    form = recorded(site, [TURNS, WORDS], cut=True)
    assert "excludes from scoring" in str(form.load(stm, "talk.stm", "annotations")["left_out"])
    assert form.answers()[0]["words"] == ["yeah ok"]
    unanswered = [task["chunk"] for task, votes in zip(form.tasks(), form.votes(), strict=True) if not votes]
    assert (unanswered[0]["start"], unanswered[-1]["end"]) == (1.5, 2.5)
    whole = recorded(site, [TURNS, WORDS])
    with refused(422, "excludes from scoring"):
        whole.load(stm, "talk.stm", "annotations")
    assert whole.load(stm, "talk.stm", "predictions")["predictions"] == 1


@pytest.mark.slow
def test_dashes_part_speakers_and_a_sentence_keeps_its_own(site):
    cues = ["- Tea?\n- Yes,\nplease.", "ANN: It is", "very cold.", "-5 at noon.", "ANN: So", ">> no more"]
    srt = "".join(f"00:00:{n / 2:06.3f} --> 00:00:{n / 2 + 0.4:06.3f}\n{cue}\n\n" for n, cue in enumerate(cues))
    form = recorded(site, [TURNS, WORDS])
    assert "several unnamed people" in str(form.load(srt, "talk.srt", "annotations"))
    [given] = form.answers()
    assert {words: turn["speaker"] for turn, words in zip(given["turns"], given["words"], strict=True)} == {
        "Tea?": "unknown", "Yes, please.": "unknown 2", "It is": "ANN", "very cold.": "ANN", "-5 at noon.": "unknown",
        "So": "ANN", "no more": "unknown"}


@pytest.mark.slow
def test_label_studios_regions_keep_their_questions_and_relations(site):
    source = """<View><Audio name="a" value="$audio"/><Relations/>
      <Labels name="turns" toName="a"><Label value="Talk"/><Label value="Hum"/></Labels>
      <TextArea name="words" toName="a" perRegion="true" whenLabelValue="Talk" required="true"/></View>"""
    form = recorded(site, site.lead.call("POST", "/api/v1/forms", {"source": source})["form"]["questions"])
    result = [
        {"id": "x", "from_name": "turns", "type": "labels", "value": {"start": 2, "end": 4.01, "labels": ["Talk"]}},
        {"id": "y", "from_name": "turns", "type": "labels", "value": {"start": 0.5, "end": 1, "labels": ["Hum"]}},
        {"id": "x", "from_name": "words", "type": "textarea", "value": {"start": 2, "end": 4.01, "text": ["Hi"]}},
        {"type": "relation", "from_id": "x", "to_id": "y", "direction": "right"}]
    export = [{"id": 1, "data": {"audio": "/data/talk.wav"}, "annotations": [{"completed_by": 1, "result": result}]}]
    assert form.load(json.dumps(export), "export.json")["left_out"] == []
    assert form.answers() == [
        answer([(0.5, 1, "Hum", None), (2, 4, "Talk", "Hi")], "label", True) | {"relations": [{"from": 1, "to": 0}]}]


@pytest.mark.slow
def test_label_studios_hypotheses_come_beside_their_recording(site):
    question = {"name": "heard_answer", "kind": "classification", "options": "heard"}
    form = EmptyForm(site, [question], audio="audio", heard="text[]")
    result = [{"from_name": "heard", "type": "choices", "value": {"choices": ["two"]}}]
    data = {"audio": "/data/talk.wav", "heard": [{"value": "too"}, {"value": "two"}]}
    export = json.dumps([{"id": 1, "data": data, "annotations": [{"completed_by": 1, "result": result}]}])
    form.load(zipped({"export.json": export, "talk.wav": sound()}), "set.zip")
    assert form.fields()[0]["heard"] == ["too", "two"] and form.answers() == [{"heard_answer": 1}]


@pytest.mark.slow
def test_segments_come_back_from_their_export(site, tmp_path):
    form, copy = recorded(site, [TURNS, WORDS]), EmptyForm(site, [TURNS, WORDS], audio="audio")
    form.load(captions(SAID), "talk.vtt", "annotations")
    copy.run("import", *form.exported(tmp_path, "parquet"))
    assert copy.answers() == [answer(SAID, words=True)]
