"""What an export for Whisper checks, and the remedies that it offers."""

import random
import zipfile

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.exports import lineage_of, manifest_of
from support.review import refused
from support.transcribed import Transcribed, caveat_rows, tones

WHISPER = {"features": "whisper-80", "dtype": "float16"}
SENTENCES = [
    "ఈ రోజు వాతావరణం చాలా బాగుంది.", "आज मौसम बहुत अच्छा है।", "今天天气很好，我们去公园吧。", "วันนี้อากาศดีมาก",
    "الطقس جميل اليوم ٣٤", "It's 10:30, they'll pay $1,984.50 (I'M sure)... 'sure'", "Grüße ½ 🙂 сегодня ሰላም",
]


def tokens(count: int) -> str:
    return " ".join(["the"] * count)


def test_languages_are_checked_and_spelled_as_whisper_does(site):
    codes = {"French": "fr", "pt_BR": "pt", "nb": "no", "jv": "jw", "fil": "tl", "cmn": "zh", "gn": "gn", None: None}
    project = Transcribed(site).add_clips([{"text": "yes", "language": stated} for stated in codes])
    export = project.exported("parquet", **WHISPER)
    assert [row["whisper_language"] for row in lineage_of(export)] == list(codes.values())
    assert caveat_rows(export, "language is missing") == caveat_rows(export, "does not know the language") == 1
    assert "warnings" not in manifest_of(project.exported("parquet"))


@pytest.mark.slow
def test_long_clips_are_counted_and_left_out_only_on_request(site):
    rows = [{"text": tokens(444) + " [noise]"}, {"text": tokens(445)}, {"text": tokens(445), "audio": tones(17)}]
    project = Transcribed(site).add_clips(rows)
    export = project.exported("parquet", tags="empty", **WHISPER)
    assert [manifest_of(export)[field] for field in ("rows", "too_long", "truncated")] == [3, 2, 1]
    assert caveat_rows(export, "448 tokens") == 1
    manifest = manifest_of(project.exported("parquet", tags="empty", omit_too_long=True, **WHISPER))
    assert manifest["rows"] == 1 and "too_long" not in manifest and "truncated" not in manifest
    assert manifest["skipped"] == [{"reason": each, "rows": 1} for each in ("longer than 30 s", "more than 448 tokens")]
    with refused(422, "Only Whisper"):
        project.exported("parquet", features="wav2vec2", omit_too_long=True)


@pytest.mark.slow(release=True)
def test_tokens_are_counted_as_by_whispers_tokenizer(site):
    tokenizer = pytest.importorskip("tokenizers").Tokenizer.from_pretrained("openai/whisper-tiny")
    draw = random.Random(1)
    jumbles = [" ".join("".join(draw.choices(sentence, k=100)).split()) for sentence in SENTENCES * 3]
    longest = [
        f"{text} {tokens(444 - len(tokenizer.encode(text, add_special_tokens=False)))}" for text in SENTENCES + jumbles]
    project = Transcribed(site).add_clips([{"text": text + more} for text in longest for more in ("", " the")])
    export = project.exported("parquet", omit_too_long=True, **WHISPER)
    assert [row["consensus"]["label"] for row in lineage_of(export)] == longest


@pytest.mark.slow(release=True)
def test_the_pages_offer_the_remedies(site, new_page, tmp_path):
    def set_language(language):
        page.get_by_role("dialog").get_by_label("Language", exact=True).fill(language)
        page.get_by_role("button", name="Save").click()

    project = Transcribed(site).add_clips([{"text": text, "speaker": "ann"} for text in ("yes", tokens(445))])
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project.id}/export")
    expect(page.locator("#no-language")).to_contain_text("2 recordings have no language")
    page.get_by_role("button", name="Set the language").click()
    set_language("hi")
    expect(page.locator("#no-language")).to_be_hidden()
    page.get_by_role("button", name="Check and export").click()
    expect(page.locator("#warnings")).to_contain_text("exceeds Whisper's 448 tokens")
    with page.expect_download() as download:
        page.get_by_role("button", name="Export without the clips that are too long").click()
    expect(page.locator("#warnings")).to_contain_text("left out: 1 (more than 448 tokens)")
    zipfile.ZipFile(download.value.path()).extractall(tmp_path / "download")
    assert [row["whisper_language"] for row in lineage_of(*(tmp_path / "download").iterdir())] == ["hi"]

    page.goto(f"/projects/{project.id}/sources?q=1.wav")
    page.get_by_role("button", name="Set the language").click()
    page.get_by_label("Also change files").check()
    set_language("te")
    expect(page.get_by_text("Files changed: 1")).to_be_visible()
    expect(page.get_by_role("cell", name="te", exact=True)).to_be_visible()
