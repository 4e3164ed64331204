"""Subtitles are cut into cues that can be published, by exports and by `quorum predict`."""

import random
import zipfile

import pytest

from support.browser import log_in
from support.export_page import choose_format, download_export
from support.models import ModelServer, transcribe_tones
from support.paused_speech import SENTENCES, paused_speech
from support.predict import Predict
from support.program import quorum_binary
from support.python_package import quorum_data
from support.site import running_site
from support.timed_talks import Talk, assert_within, cues_of, spoken
from support.transcripts import A_WORD_A_TASK, TALK, TIMES, srt

SPEECH = spoken(
    "Dr. Lee takes the ferry every day. When the wind comes from the north in the winter, the crossing takes more than "
    "twice as long as usual. Nobody _ _ _ _ _ minds.")
TEXT = " ".join(word for word, *_ in SPEECH)


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with running_site(tmp_path_factory.mktemp("site") / "data") as running:
        yield running


@pytest.fixture(scope="module")
def talk(site, tmp_path_factory):
    return Talk(site, tmp_path_factory.mktemp("talk")).draft(SPEECH).correct(TEXT)


@pytest.mark.slow
@pytest.mark.parametrize("format", ["srt", "webvtt"])
def test_cues_end_at_sentences_clauses_and_pauses(talk, format):
    cues = talk.captions(format=format)
    assert_within(cues, TEXT)
    assert [text.split()[-1] for *_, text in cues] == ["day.", "winter,", "usual.", "Nobody", "minds."]
    assert cues[0][:2] == (SPEECH[0][1], SPEECH[6][2]) and not talk.warnings


@pytest.mark.slow
def test_the_server_takes_limits_and_keeps_the_whole_form(talk, tmp_path):
    (tmp_path / "a.srt").write_text(talk.job(format="srt", max_line_length=20, max_lines=1, max_cue_seconds=1.2))
    assert_within(cues_of(tmp_path / "a.srt"), TEXT, 20, 1, 1.2)
    assert TEXT in talk.job(format="srt")


@pytest.mark.slow_variants
@pytest.mark.parametrize(("format", "field", "value", "message"), [
    ("srt", "max_lines", 0, "max.lines"), ("srt", "max_cue_seconds", 0.1, "1.* to 60"),
    ("ctm", "max_lines", 1, "style captions"), ("ctm", "align", "other/whisper", "model"),
    ("srt", "align", "openai/whisper-tiny", "no word times")])
def test_options_that_cannot_apply_are_refused(talk, format, field, value, message):
    with pytest.raises(AssertionError, match=f"422.*{message}"):
        talk.job(format=format, **{field: value})
    with pytest.raises(AssertionError, match=message):
        talk.export(format, f"--{field.replace('_', '-')}={value}")


@pytest.mark.slow
def test_imported_cues_come_back_with_their_corrections(site, tmp_path):
    given = [(0.5, 1.1, "Yes."), (1.1, 4, "The fairy leaves"), (4, 6.25, "at nine. Be there."), (9, 12, "Good night")]
    fixed = ["Yes.", "The big ferry leaves", "at nine. Be there, please.", "Good night"]
    talk = Talk(site, tmp_path).load("talk.srt", srt([(*cue, []) for cue in given])).correct(" ".join(fixed))
    assert talk.captions() == [(start, end, text) for (start, end, _), text in zip(given, fixed, strict=True)]
    assert not talk.warnings
    assert_within(talk.captions("--max-cue-seconds=2"), " ".join(fixed), seconds=2)
    assert "estimated" in talk.warnings


@pytest.mark.slow
def test_a_sentence_goes_on_in_the_next_task(site, tmp_path):
    words = ["We", "left.", "They", "stayed.", "Nobody", "knew."]
    draft = [(word, start, end + 0.2) for word, (start, end) in zip(words, TIMES, strict=True)]
    cues = Talk(site, tmp_path, TALK, chunking=A_WORD_A_TASK).draft(draft).correct(*words).captions()
    assert [text for *_, text in cues] == ["We left.", "They stayed.", "Nobody knew."]


@pytest.mark.slow
@pytest.mark.parametrize(("words", "length"), [
    ("我们 今天 下午 一起 去 公园 散步 然后 回家 休息， 明天 继续 工作。", 16),
    ("เรา จะ ไป เที่ยว ทะเล กับ ครอบครัว และ เพื่อน", 35)])
def test_scripts_without_spaces_have_shorter_lines_of_whole_words(site, tmp_path, words, length):
    text = words.replace(" ", "") * 3
    talk = Talk(site, tmp_path).correct(text)
    cues = talk.captions()
    assert_within(cues, text, length)
    assert all(line.startswith(tuple(words.split())) for *_, shown in cues for line in shown.splitlines())
    assert "estimated" in talk.warnings


@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(seed, marks=pytest.mark.slow(release=True)) for seed in range(1, 9))])
def test_no_text_and_no_times_break_a_limit_or_lose_a_word(site, tmp_path, seed):
    draw = random.Random(seed)
    vocabulary = [
        "a", "ferry", "leaves,", "now.", "Mr.", "—", "«", "?", "x" * 50,
        "天气很好。", "नमस्ते", "21st", "👩‍👩‍👧", "[noise]"]
    edges = sorted(round(draw.uniform(0, 17), draw.choice([0, 2])) for _ in range(draw.choice([4, 80])))
    draft = [(draw.choice(vocabulary), start, end) for start, end in zip(edges[::2], edges[1::2], strict=True)]
    label = "so " + " ".join(
        word if draw.random() < 0.7 else " ".join(draw.choices(vocabulary, k=draw.randrange(5))) for word, *_ in draft)
    talk = Talk(site, tmp_path).draft(draft).correct(label)
    length, lines, seconds = draw.randint(10, 50), draw.randint(1, 3), draw.randint(1, 7)
    cues = talk.captions(f"--max-line-length={length}", f"--max-lines={lines}", f"--max-cue-seconds={seconds}")
    assert_within(cues, label, length, lines, seconds)


@pytest.mark.slow
def test_a_typed_transcript_follows_the_speech(site, tmp_path):
    audio, starts = paused_speech(1, 0.3, 6, music=5)
    talk = Talk(site, tmp_path, audio).correct(" ".join(SENTENCES.values()))
    assert [start for start, *_ in talk.captions()] == pytest.approx(starts, abs=0.25)
    assert [start for word, start, *_ in talk.words() if word.istitle()] == pytest.approx(starts, abs=0.25)
    assert "pause of more than 2 s" in talk.run("ljspeech").stderr


@pytest.mark.slow
def test_short_pauses_do_not_trouble_a_voice(site, tmp_path):
    talk = Talk(site, tmp_path, paused_speech(0.2, 1, 0.5)[0]).correct(" ".join(SENTENCES.values()))
    talk.export("ljspeech")
    assert "pause" not in talk.warnings


@pytest.mark.slow
def test_an_imported_cue_stays_whole_across_a_pause(site, tmp_path):
    text = "Enter your password. The leader has left."
    talk = Talk(site, tmp_path, paused_speech(2, 3)[0]).load("talk.srt", srt([(0.5, 11, text, [])]), "annotations")
    assert talk.captions("--max-cue-seconds=20") == [(0.5, 11, text)]


@pytest.mark.slow
def test_a_fast_cue_uses_the_silence_after_it(site, tmp_path):
    words = spoken("Nobody expected anything remarkable there. Everybody crossed the mountains safely.", step=0.25)
    first, second = Talk(site, tmp_path).draft(words, "annotations").captions()
    assert first[1] == second[0] == words[5][1]
    assert len(second[2]) / (second[1] - second[0]) == pytest.approx(17, abs=0.1)


@pytest.mark.slow
@pytest.mark.parametrize("sentences", [
    ["Wir sprachen z. B. mit Prof. Lindner über ca. 20 Stellen.", "Dann fuhren wir nach Ulm.", "Dort war es schön."],
    ["Ayer vino la Sra. Ruiz a ver a la Dra. Vidal.", "Nadie lo sabía aún."]])
def test_abbreviations_do_not_end_cues(site, tmp_path, sentences):
    cues = Talk(site, tmp_path).draft(spoken(" ".join(sentences)), "annotations").captions()
    assert [" ".join(text.split()) for *_, text in cues] == sentences


@pytest.mark.slow
def test_predict_writes_the_captions_of_a_recording(tmp_path, monkeypatch):
    monkeypatch.setenv("QUORUM_BIN", str(quorum_binary()))
    (recording := tmp_path / "talk.wav").write_bytes(TALK)
    with ModelServer(transcribe_tones) as server:
        predict = Predict(server, tmp_path)
        predict.out = tmp_path / "talk.srt"
        predict(recording, "--max-cue-seconds=2")
        heard = transcribe_tones(server.requests[0])
        assert [cue[::2] for cue in cues_of(predict.out)] == [(w["start"], w["word"].strip()) for w in heard["words"]]
        assert sorted(tmp_path.iterdir()) == [predict.out, recording]
        assert "it exists" in predict.run(recording).stderr
        assert "one recording" in predict.run(recording, recording).stderr

        frame = quorum_data.predict(recording, endpoint=server.url, model="tiny", out=tmp_path / "talk.vtt")
        assert list(zip(frame["start"], frame["end"], frame["text"], strict=True)) == cues_of(tmp_path / "talk.vtt")


@pytest.mark.slow
def test_predict_writes_no_captions_with_gaps_and_says_what_it_estimates(tmp_path):
    (recording := tmp_path / "talk.wav").write_bytes(TALK)
    reply = {}
    with ModelServer(lambda _: reply) as server:
        predict = Predict(server, tmp_path)
        predict.out = tmp_path / "talk.srt"
        assert predict(recording, "--patience=0", status=1)["stopped"] and not predict.out.exists()
        reply["text"] = TEXT
        assert "estimated" in predict.run(recording).stderr
    assert len(cues_of(predict.out)) > 2


@pytest.mark.slow(release=True)
def test_the_page_downloads_captions(site, talk, new_page):
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{talk.project['id']}/export")
    page.get_by_label("Captions for a video").check()
    with zipfile.ZipFile(download_export(page).path()) as archive:
        [name] = (name for name in archive.namelist() if name.endswith("captions/talk.srt"))
        assert archive.read(name) == talk.export("srt", "--style", "captions").read_bytes()

    choose_format(page, "webvtt")
    page.get_by_text("Export options").click()
    page.get_by_label("Max. lines per cue").fill("1")
    for is_cut, expected in [(True, [["captions"], 1]), (False, [None, None])]:
        page.get_by_label("Cut into short cues").set_checked(is_cut)
        with page.expect_response("**/versions/*/exports") as sent:
            download_export(page)
        assert sent.value.ok and list(map(sent.value.request.post_data_json.get, ["styles", "max_lines"])) == expected
