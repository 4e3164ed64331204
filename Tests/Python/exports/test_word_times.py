"""The times that files and models gave reach the exports of the corrected transcript."""

import json
from urllib.parse import unquote, urlsplit
from xml.etree import ElementTree

import pytest
from praatio import textgrid
from pyarrow import parquet

from support.cuts import move_end
from support.models import ModelServer, ProjectModel, transcribe_tones
from support.predict import Predict
from support.site import running_site
from support.timed_talks import Talk, spoken
from support.transcripts import A_WORD_A_TASK, TALK, TIMES, WORDS, whisperx

DRAFT = spoken("the fairy leaves at um twenty one _ _ _ _ _ sharp from the mail box")
LABEL = "The ferry leaves at 21 today. Sharp, from the mailbox."


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data") as running:
        yield running


@pytest.fixture(scope="module")
def talk(site, tmp_path_factory):
    return Talk(site, tmp_path_factory.mktemp("talk")).draft(DRAFT).correct(LABEL)


@pytest.fixture(scope="module")
def words(talk):
    return talk.words()


def test_unchanged_words_keep_their_times_and_the_others_are_estimated(words):
    assert [word for word, *_ in words] == LABEL.split()
    assert [word for word, *_, estimated in words if estimated] == ["ferry", "today."]
    times, given = [word[1:3] for word in words], [word[1:] for word in DRAFT]
    assert times[:4] == given[:4] and times[6:9] == given[7:10]
    assert (times[4], times[9]) == ((given[5][0], given[6][1]), (given[10][0], given[11][1]))
    # The added word ends a sentence, so it comes before the pause.
    assert times[5][0] == times[4][1] < times[5][1] < times[6][0] - 1


@pytest.mark.slow
def test_every_format_has_the_same_times(talk, words):
    expected = [(word, round(start, 3), round(end, 3)) for word, start, end, _ in words]
    lines = [line.split() for line in talk.export("ctm").read_text().splitlines()]
    assert [(word, round(float(a), 3), round(float(a) + float(b), 3)) for *_, a, b, word in lines] == expected
    assert "corrected words are estimated" in talk.warnings

    grid = textgrid.openTextgrid(talk.export("textgrid"), includeEmptyIntervals=False, reportingMode="error")
    assert [(word, round(a, 3), round(b, 3)) for a, b, word in grid.getTier("Ann - words").entries] == expected
    assert [each.start for each in grid.getTier("Ann - notes").entries] == [words[1][1], words[5][1]]

    document = ElementTree.parse(talk.export("eaf"))
    slots = {slot.get("TIME_SLOT_ID"): int(slot.get("TIME_VALUE")) / 1000 for slot in document.iter("TIME_SLOT")}
    marks = document.findall("TIER[@TIER_ID='Ann - words']//ALIGNABLE_ANNOTATION")
    assert [(mark[0].text, *(slots[mark.get(f"TIME_SLOT_REF{n}")] for n in (1, 2))) for mark in marks] == expected

    [row] = parquet.read_table(talk.export("parquet", "--columns", "word-times")).to_pylist()
    assert [tuple(word.values()) for word in row["word_times"]] == words


@pytest.mark.slow
@pytest.mark.parametrize("format", ["TextGrid", pytest.param("eaf", marks=pytest.mark.slow(release=True))])
def test_an_export_can_be_imported_again(site, talk, words, tmp_path, format):
    again = Talk(site, tmp_path).load(f"talk.{format}", talk.export(format.lower()).read_text(), "annotations")
    assert [word[:2] for word in again.words()] == [word[:2] for word in words]


@pytest.mark.slow
def test_a_word_that_its_file_did_not_time_is_estimated(site, tmp_path):
    words = Talk(site, tmp_path, TALK).load("talk.json", whisperx()).correct(" ".join(WORDS)).words()
    assert [word[1:] for word in words[:5]] == [(*time, False) for time in TIMES[:5]] and words[5][3]


@pytest.mark.slow
def test_words_without_room_are_in_the_tier(site, tmp_path):
    talk = Talk(site, tmp_path).draft([("one", 0, 1), ("two", 1, 2), ("three", 2, 3)]).correct("so one and a two three")
    grid = textgrid.openTextgrid(talk.export("textgrid"), includeEmptyIntervals=False, reportingMode="error")
    assert " ".join(each.label for each in grid.getTier("Ann - words").entries) == "so one and a two three"


@pytest.mark.slow
def test_words_of_several_characters_stay_whole(site, tmp_path):
    draft = spoken("今天 天气 很 号 我们 出去")
    words = Talk(site, tmp_path).draft(draft, space="").correct("今天天气很好，我们出去。").words()
    assert [word[0] for word in words] == ["今天", "天气", "很", "好，", "我们", "出去。"]
    assert [word[1:] for word in words] == [(start, end, word == "号") for word, start, end in draft]


@pytest.mark.slow
def test_later_times_change_the_stored_export_but_not_the_version(site, tmp_path):
    talk = Talk(site, tmp_path).correct("one two")
    digest = talk.freeze()["digest"]
    assert " 9.000000 9.000000 two" in talk.job(format="ctm")
    for step in (1, 2, 1):
        assert f" {step}.200000 {0.9 * step:f} two" in talk.draft(spoken("one two", step)).job(format="ctm")
    assert talk.freeze()["digest"] == digest


@pytest.mark.slow
def test_a_models_times_follow_a_moved_cut(tmp_path, database):
    environment = {"QUORUM_PRIVATE_MODELS": "1"}
    with running_site(tmp_path / "data", database, environment) as site, ModelServer(transcribe_tones) as server:
        talk = Talk(site, tmp_path, TALK, chunking=A_WORD_A_TASK)
        model = ProjectModel(site.lead, talk.project)
        model.connect(server.url, automatic=False)
        model.run()
        heard = transcribe_tones(server.requests[0])["words"]
        move_end(site.lead, talk.tasks[0], 800)
        words = talk.correct(*(word["word"].strip() for word in heard)).words()
    # The start of a chunk is stored in microseconds.
    assert words == [pytest.approx((w["word"].strip(), w["start"], w["end"], False), abs=2e-6) for w in heard]


@pytest.mark.slow
@pytest.mark.parametrize("by_task", [False, True])
def test_the_times_of_predict_are_imported(site, tmp_path, by_task):
    (tmp_path / "talk.wav").write_bytes(TALK)
    with ModelServer(transcribe_tones) as server:
        predict = Predict(server, tmp_path)
        predict(tmp_path / "talk.wav")
        heard = transcribe_tones(server.requests[0])
    talk, rows = Talk(site, tmp_path, TALK), predict.rows
    if by_task:
        words = [word for row in rows for word in row["words"]]
        rows = [{"task": talk.tasks[0]["id"], "model": "tiny", "label": heard["text"].strip(), "words": words}]
    talk.load("rows.jsonl", "\n".join(map(json.dumps, rows))).correct(heard["text"])
    assert talk.words() == [(word["word"].strip(), word["start"], word["end"], False) for word in heard["words"]]


@pytest.mark.slow
def test_the_link_to_a_recording_is_a_url(site, tmp_path):
    name = "take #2 at 100%25 é?.wav"
    path = Talk(site, tmp_path, TALK, name).correct("yes").export("eaf")
    assert unquote(urlsplit(ElementTree.parse(path).find(".//MEDIA_DESCRIPTOR").get("MEDIA_URL")).path) == f"/{name}"
    again = Talk(site, tmp_path, TALK, name).load("notes.eaf", path.read_text(), "annotations")
    assert again.tasks[0]["consensus"]["label"] == "yes"
