"""Lists of clips whose columns have no names, and texts in a folder of their own."""

import pytest

from support.corpora import Project, clip, write_folder

CLIPS = {f"wavs/a{n}.wav": clip(0.5 + n / 10) for n in range(3)}
ENGLISH = ['"Yes," she said.', "Not at all.", "We are back before dark."]
CHINESE = ["今天天气很好。", "我们去公园吧。", "明天再说。"]
SPEAKERS = ["Ann Lee", "Ann Lee", "Bo Yu"]
NOBODY = [None] * 3


def listing(line: str, texts: list[str], speakers: list) -> str:
    return "".join(
        line.format(n=n, text=text, who=who, length=len(text), lower=text.lower()) + "\n"
        for n, (text, who) in enumerate(zip(texts, speakers, strict=True)))


def imported(site, folder, files, *options) -> list[tuple]:
    project = Project(site)
    project.load(write_folder(folder, files), "--as=annotations", *options)
    tasks = sorted(project.tasks(), key=lambda task: task["chunk"]["duration"])
    return [((task["consensus"] or {}).get("label"), task["chunk"].get("speaker")) for task in tasks]


@pytest.mark.slow_variants
@pytest.mark.parametrize(("name", "line", "texts", "speakers"), [
    ("metadata.csv", "a{n}|{who}|{text}", CHINESE, ["张三", "李四", "王五"]),
    ("metadata.csv", "a{n}|{who}|{text}", ["yes", "no", "stop"], ["ann", "ann", "bo"]),
    ("metadata.csv", "a{n}|{text}|{length}", ENGLISH, NOBODY),
    ("voice.list", "/home/me/wavs/a{n}.wav|{who}|EN|{text}", ENGLISH, SPEAKERS),
    ("utt_spk_text.tsv", "a{n}\t{who}\t{text}", ["สวัสดีครับ", "ขอบคุณ", "ลาก่อน"], ["7ab05", "7ab05", "c91d2"]),
    ("dev.tsv", "17\ta{n}.wav\t{text}\t{lower}\t{lower} |\t{length}000\tMALE", ENGLISH, NOBODY),
    ("line_index.csv", "{n},a{n},{text}", CHINESE, NOBODY),
    ("etc/txt.done.data", '( a{n} "{text}" )', ENGLISH, NOBODY),
    ("transcript_utf8.txt", "a{n}:{text}", CHINESE, NOBODY),
], ids=range(9))
def test_each_clip_gets_its_text_and_speaker(site, tmp_path, name, line, texts, speakers):
    files = CLIPS | {name: listing(line, texts, speakers)}
    assert imported(site, tmp_path, files) == list(zip(texts, speakers, strict=True))


@pytest.mark.slow
def test_columns_that_look_alike_are_asked_about(site, tmp_path):
    files = CLIPS | {"metadata.csv": "a0|rose|iris\na1|lily|fern\na2|ivy|sage\n"}
    assert 'column_2 ("rose"), column_3 ("iris")' in Project(site).refusal(write_folder(tmp_path, files))
    assert imported(site, tmp_path, files, "--text=column_3")[0] == ("iris", "rose")


@pytest.mark.slow
def test_other_files_that_name_the_clips_are_no_transcripts(site, tmp_path):
    files = CLIPS | {
        "lengths.tsv": listing("a{n}\t{length}", ENGLISH, NOBODY), "voices.tsv": "a0\tann\na1\tann\na2\tbo\n",
        "titles.tsv": "id\ttitle\n" + listing("a{n}\t{text}", ENGLISH, NOBODY),
        "notes.txt": listing("a{n} {text}", ENGLISH, NOBODY)}
    assert imported(site, tmp_path, files) == [(None, None)] * 3


@pytest.mark.slow
def test_texts_in_a_parallel_folder(site, tmp_path):
    files = {
        "wav48/p1/001_mic1.wav": clip(0.5), "wav48/p2/001.wav": clip(0.6), "wav48/p3/001.wav": clip(0.7),
        "txt/p1/001.txt": "One.\n", "txt/p2/001.txt": "Two.\n"}
    assert imported(site, tmp_path, files) == [("One.", "p1"), ("Two.", "p2"), (None, None)]
