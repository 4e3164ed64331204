"""Work from elsewhere, dropped on the start page and on a project's files."""

import csv
import io
import json
import re
import zipfile
from urllib.parse import urlencode

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.documents import pdf, printed, zipped
from support.recordings import recording
from support.server import wait_for

CUTTING = 60_000


def file(name, content):
    data = content if isinstance(content, bytes) else content.encode()
    return {"name": name, "mimeType": "application/octet-stream", "buffer": data}


def table(name, rows):
    text = io.StringIO()
    csv.writer(text).writerows(rows)
    return file(name, text.getvalue())


def choice(control, label):
    return {"from_name": control, "to_name": "text", "type": "choices", "value": {"choices": [label]}}


@pytest.fixture
def start(site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/new")
    return page


def drop(page, *files):
    page.locator("input[type=file]").set_input_files(list(files))


def project_of(site, page):
    """The project that the start page has created."""
    link = page.locator("#outcome").get_by_role("link")
    expect(link).to_be_visible(timeout=CUTTING)
    return site.lead.call("GET", "/api/v1/projects/" + re.search(r"\d+", link.get_attribute("href"))[0])


def tasks_of(site, project):
    return site.lead.call("GET", f"/api/v1/projects/{project['id']}/tasks")["tasks"]


def test_an_export_proposes_its_project_and_accounts_for_the_other_question(site, start):
    answers = {"Fine.": ("good", "food"), "Awful.": ("bad", "staff")}
    export = [
        {"id": number, "data": {"text": text}, "annotations": [
            {"completed_by": person, "result": [choice("mood", mood), choice("topic", topic)]} for person in (1, 2)]}
        for number, (text, (mood, topic)) in enumerate(answers.items())
    ]
    drop(start, file("studio.json", json.dumps(export)))
    expect(start.get_by_role("radio", name="A team")).to_be_checked()
    start.locator(".form-parts summary", has_text="mood").click()
    start.get_by_role("button", name="Remove").click()
    expect(start.get_by_label("Labels, one per line")).to_have_value("food\nstaff")
    expect(start.locator("#first-task")).to_contain_text("Fine.")
    start.get_by_role("button", name="Create the project").click()
    expect(start.locator("#outcome")).to_contain_text("A Label Studio export, with 2 records.")
    expect(start.locator("#outcome")).to_contain_text("“topic” as answers")
    expect(start.locator("#outcome")).to_contain_text('"mood" left out')
    expect(start.locator("#outcome")).not_to_contain_text("--")
    assert [task["consensus"]["label"] for task in tasks_of(site, project_of(site, start))] == ["food", "staff"]


@pytest.mark.slow(release=True)
def test_a_table_of_votes_settles_by_the_majority_of_all_its_answers(site, start):
    votes = [["Hm.", f"voter{index}", label] for index, label in enumerate(["no", "no", "yes", "yes", "yes"])]
    drop(start, table("votes.csv", [["text", "annotator", "label"], *votes]))
    start.get_by_role("button", name="Create the project").click()
    project = project_of(site, start)
    assert (project["policy"], tasks_of(site, project)[0]["consensus"]["label"]) == ("3/5", "yes")


@pytest.mark.slow
def test_a_folder_of_clips_arrives_with_its_paths(site, start, tmp_path):
    long_name = "größer " * 16 + ".wav"
    for seed, (label, name) in enumerate([("four", "a.wav"), ("seven", long_name)]):
        (tmp_path / "digits" / label).mkdir(parents=True)
        (tmp_path / "digits" / label / name).write_bytes(recording(["digits/4" if seed == 0 else "digits/7"], seed))
    with start.expect_file_chooser() as chooser:
        start.get_by_role("button", name="Choose a folder").click()
    chooser.value.set_files(tmp_path / "digits")
    expect(start.get_by_label("Labels, one per line")).to_have_value("four\nseven")
    start.get_by_role("button", name="Create the project").click()
    names = [task["chunk"]["filename"] for task in tasks_of(site, project_of(site, start))]
    assert [name.split("/")[-1] for name in names] == ["a.wav", long_name]


@pytest.mark.slow
def test_an_export_without_its_recordings_asks_for_them(start):
    export = [{"id": 1, "data": {"audio": "/data/upload/1/a.wav"}, "annotations": [{"result": [choice("q", "x")]}]}]
    drop(start, file("clips.json", json.dumps(export)))
    expect(start.get_by_role("alert")).to_contain_text("clips.json is about recordings")


@pytest.mark.slow
def test_a_transcript_dropped_with_its_recording_is_suggested(site, start):
    whisper = {"text": " Four, seven.", "segments": [{"id": 0, "start": 0, "end": 2, "text": " Four, seven."}]}
    drop(start, file("count.json", json.dumps(whisper)), file("count.wav", recording(["digits/4", "digits/7"], 3)))
    start.get_by_role("button", name="Start labeling").click()
    expect(start.locator("#outcome")).to_contain_text("Belongs to count.wav.", timeout=CUTTING)
    start.get_by_role("link", name="Start labeling").click()
    expect(start.locator("#answer textarea")).to_have_value("Four, seven.")


@pytest.mark.slow(release=True)
def test_a_transcript_says_that_it_waits_until_its_recording_arrives(site, start):
    project = site.create_project("Waiting")
    start.goto(f"/projects/{project['id']}/sources")
    start.get_by_label("Cut into tasks").select_option("segments")
    drop(start, file("talk.srt", "1\n00:00:00,000 --> 00:00:01,000\nFour\n\n2\n00:00:01,300 --> 00:00:02,300\nSeven\n"))
    expect(start.locator("#source-table")).to_contain_text("This file waits for its recording.")
    drop(start, file("talk.wav", recording(["digits/4", "digits/7"], 4)))
    expect(start.locator("#source-table")).to_contain_text("Belongs to talk.wav.", timeout=CUTTING)
    wait_for(lambda: len(tasks_of(site, project)) > 1, "the recording to be cut")
    assert [round(task["chunk"]["start"], 1) for task in tasks_of(site, project)] == [0, 1.3]


@pytest.mark.slow(release=True)
def test_a_corpus_is_downloaded_with_its_splits_and_without_tags(site, start):
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as corpus:
        clips = [("train", "digits/1", "One [noise]"), ("test", "digits/9", "Nine")]
        for seed, (split, word, text) in enumerate(clips):
            corpus.writestr(f"{split}/{seed}.wav", recording([word], seed + 10))
            corpus.writestr(f"{split}/metadata.csv", f"file_name,transcription,language\n{seed}.wav,{text},en\n")
    project = site.create_project("Corpus", policy="1/1")
    start.goto(f"/projects/{project['id']}/sources")
    drop(start, file("corpus.zip", archive.getvalue()))
    start.get_by_label("Each row is").select_option("annotations")
    start.get_by_role("button", name="Import", exact=True).click()
    expect(start.locator("#import-outcome")).to_contain_text("2 tasks were settled.", timeout=CUTTING)
    start.goto(f"/projects/{project['id']}/export")
    start.get_by_role("radio", name="NeMo").check()
    with start.expect_download(timeout=CUTTING) as download:
        start.get_by_role("button", name="Check and export").click()
    with zipfile.ZipFile(download.value.path()) as export:
        manifests = {split: name for name in export.namelist() for split in ("train", "test") if re.search(
            rf"{split}[^/]*\.jsonl?$", name)}
        assert {split: json.loads(export.read(name))["text"] for split, name in manifests.items()} == {
            "train": "One", "test": "Nine"}
    start.goto(f"/projects/{project['id']}/export")
    start.get_by_role("button", name="Change").click()
    expect(start.get_by_label("Keep the imported splits")).to_be_checked()


@pytest.mark.slow
def test_a_server_without_a_bucket_for_imports_says_so(site, start):
    start.expected.append("422")
    start.goto(f"/projects/{site.create_project('Bucket')['id']}/sources")
    start.get_by_role("button", name="Import from S3").click()
    start.get_by_label("Location").fill("s3://corpora/speech")
    start.get_by_role("dialog").get_by_role("button", name="Import").click()
    expect(start.get_by_role("dialog")).to_contain_text("This server does not import from S3")


CAPTIONS = "1\n00:00:00,000 --> 00:00:02,300\nFour, seven.\n"
DETAILS = {"group": "Ann", "language": "de", "licence": "CC0-1.0", "consent": "Form 7"}


def talk(name="talk.wav"):
    return file(name, recording(["digits/4", "digits/7"], 4))


def sources_of(site, project):
    sources = site.lead.call("GET", f"/api/v1/projects/{project['id']}/sources")["sources"]
    return {source["filename"]: source for source in sources}


def describe(page):
    for name, value in DETAILS.items():
        page.locator(f"input[name={name}]").fill(value)


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("is_new", [True, False])
def test_an_archive_gets_what_the_form_says(site, start, is_new):
    archive = file("talks.zip", zipped({"talk.wav": talk()["buffer"], "talk.srt": CAPTIONS}))
    if is_new:
        drop(start, archive)
        start.get_by_text("Group, licence and consent").click()
    else:
        project = site.create_project("Described", policy="1/1")
        start.goto(f"/projects/{project['id']}/sources")
    describe(start)
    start.get_by_label("Each channel").check()
    start.get_by_label("Timed transcripts are").select_option("annotations")
    if is_new:
        start.get_by_role("button", name="Create the project").click()
        project = project_of(site, start)
        expect(start.locator("#outcome").get_by_role("link")).to_have_text("Export")
    else:
        drop(start, archive)
        start.get_by_role("button", name="Import", exact=True).click()
        expect(start.locator("#import-outcome")).to_contain_text("settled", timeout=CUTTING)
    assert sources_of(site, project)["talk.wav"].items() >= (DETAILS | {"channels": "split"}).items()


@pytest.mark.slow(release=True)
def test_tables_and_uploaded_archives_get_their_details(site, start):
    project = site.create_project("Lines", kind="classification", labels=["a", "b"])
    start.goto(f"/projects/{project['id']}/sources")
    describe(start)
    drop(start, table("rows.csv", [["text"], ["Fine."]]))
    start.get_by_role("button", name="Import", exact=True).click()
    expect(start.locator("#import-outcome")).to_contain_text("1 item")
    archive = zipped({"notes.md": "One\ntwo\n", "talk.wav": talk()["buffer"]})
    query = urlencode(DETAILS | {"filename": "all.zip", "cut": "lines", "channels": "split"})
    site.lead.call("POST", f"/api/v1/projects/{project['id']}/sources?{query}", archive, "application/octet-stream")
    wait_for(lambda: sources_of(site, project)["all.zip"]["state"] == "ready", "the archive")
    sources = sources_of(site, project)
    assert sources["rows.csv"]["consent"] == DETAILS["consent"]
    assert site.lead.call("GET", f"/api/v1/projects/{project['id']}/task-search?group=Ann&q=Fine")["tasks"]
    for name in ("notes.md", "talk.wav"):
        assert {key: sources[name][key] for key in DETAILS} == DETAILS, name
    assert (sources["talk.wav"]["channels"], len(tasks_of(site, project))) == ("split", 4)


def french(name):
    return file(name, json.dumps({"language": "fr", "segments": [{"id": 0, "start": 0, "end": 2, "text": " Quatre."}]}))


@pytest.mark.slow(release=True)
def test_one_transcript_of_any_name_gives_one_recording_its_language(site, start):
    drop(start, talk(), talk("other.wav"), file("captions.srt", CAPTIONS), file("talk.en.srt", CAPTIONS))
    expect(start.locator("#notice")).to_contain_text("No recording is named like captions.srt.")
    drop(start, talk(), french("output.json"))
    expect(start.locator("#notice")).to_contain_text("output.json is taken as the transcript of talk.wav")
    start.get_by_role("button", name="Start labeling").click()
    assert sources_of(site, project_of(site, start))["talk.wav"]["language"] == "fr"
    expect(start.locator("#outcome")).not_to_contain_text(re.compile("draft|prediction|--"))


@pytest.mark.slow(release=True)
def test_a_refused_language_and_hidden_suggestions_have_a_way_out(site, start):
    project = site.create_project("Ways out")
    start.set_viewport_size({"width": 360, "height": 800})
    start.goto(f"/projects/{project['id']}/sources")
    describe(start)
    drop(start, talk(), french("talk.wav.words.json"))
    failure = start.locator("#source-table .failure")
    expect(failure).to_contain_text("tick “Also take transcripts in another language”", timeout=CUTTING)
    assert failure.evaluate("(reason) => reason.getBoundingClientRect().right") <= 360
    start.get_by_label("Also take transcripts in another language").check()
    drop(start, french("talk.wav.words.json"))
    start.get_by_role("button", name="Import", exact=True).click()
    start.get_by_role("button", name="Show the suggestions").click()
    expect(start.get_by_text("Annotators now see the suggestions.")).to_be_visible()
    start.get_by_role("link", name="Start labeling").click()
    expect(start.locator("#answer textarea")).to_have_value("Quatre.")


@pytest.mark.slow
def test_the_first_task_of_documents_and_captions_is_previewed(start):
    for each, text in [(file("a.pdf", pdf([printed(["The mill."])])), "The mill."), (file("a.srt", CAPTIONS), "Four")]:
        drop(start, each)
        expect(start.locator("#first-task")).to_contain_text(text)
