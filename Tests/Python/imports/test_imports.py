"""Tables brought into a project: by the command, over HTTP and on the page."""

import http.client
import json
import re
import subprocess

import datasets
import pyarrow
import pyarrow.parquet
import pytest
from playwright.sync_api import expect

from support.api_imports import send, tasks_of
from support.browser import log_in
from support.program import REPOSITORY, quorum_binary
from support.recordings import recording
from support.server import PATIENCE_SECONDS

LABEL_STUDIO = REPOSITORY / "Tests/Swift/imports/ImporterTests/Fixtures"


@pytest.fixture
def reviews(site, request):
    return site.create_project(f"Reviews of {request.node.name}", kind="classification", labels=["good", "bad"])


def test_parquet_of_items_and_predictions(site, reviews, tmp_path):
    table = pyarrow.table({
        "id": pyarrow.array(range(300)),
        "text": [f"Review {number}, née 日本." for number in range(300)],
        "prediction": ["good", None] * 150,
        "score": pyarrow.array([0.9, None] * 150, pyarrow.float32()),
        "group": ["a", "b", "c"] * 100,
    })
    pyarrow.parquet.write_table(table, tmp_path / "rows.parquet", row_group_size=64)
    content = (tmp_path / "rows.parquet").read_bytes()
    done = send(site, reviews, "rows.parquet", content, model="m")
    assert (done["items"], done["predictions"]) == (300, 150)
    assert send(site, reviews, "rows.parquet", content, model="m")["items_present"] == 300
    tasks = tasks_of(site, reviews)
    assert [task["chunk"]["text"] for task in tasks] == table["text"].to_pylist()
    sources = site.lead.call("GET", f"/api/v1/projects/{reviews['id']}/sources")["sources"]
    assert [(source["filename"], source["state"]) for source in sources] == [("rows.parquet", "ready")]


def test_a_wrong_row_is_named_and_nothing_is_imported(site, reviews):
    with pytest.raises(AssertionError) as refusal:
        send(site, reviews, "votes.csv", b"text,label,annotator\nA,good,ann\nB,fine,ann\n", **{"as": "annotations"})
    told = json.loads(str(refusal.value).split(": ", 1)[1].split(" ", 1)[1])
    assert told["status"] == 422
    assert told["field"] == "label"
    assert told["detail"].startswith("votes.csv: row 2, label: \"fine\" is not a label")
    assert tasks_of(site, reviews) == []


def test_rows_go_to_the_project_they_were_sent_to(site, reviews):
    """A project can take any name, another's number too, while the body of an import is on its way."""
    other = site.create_project("Of somebody else", kind="classification", labels=["good", "bad"])
    path = f"/api/v1/projects/{reviews['id']}"

    def rename(name: str) -> None:
        tag = call(site, "GET", path).headers["ETag"]
        patch = {"If-Match": tag, "Content-Type": "application/merge-patch+json"}
        assert call(site, "PATCH", path, json.dumps({"name": name}), patch).status == 200

    rename(str(other["id"]))
    body = b"id,text\n1,planted\n"
    connection = http.client.HTTPConnection(site.lead.base.removeprefix("http://"), timeout=PATIENCE_SECONDS)
    connection.putrequest("POST", f"{path}/imports?filename=rows.csv")
    connection.putheader("Authorization", f"Bearer {site.lead.token}")
    connection.putheader("Content-Length", str(len(body)))
    connection.endheaders(body[:4])
    rename(reviews["name"])
    connection.send(body[4:])
    assert connection.getresponse().status == 201
    assert [task["chunk"]["text"] for task in tasks_of(site, reviews)] == ["planted"]
    assert tasks_of(site, other) == []


def call(site, method: str, path: str, body: str | None = None, headers: dict | None = None):
    connection = http.client.HTTPConnection(site.lead.base.removeprefix("http://"), timeout=PATIENCE_SECONDS)
    connection.request(method, path, body, {"Authorization": f"Bearer {site.lead.token}"} | (headers or {}))
    return connection.getresponse()


def test_a_damaged_table_is_refused(site, reviews):
    for name, content in (("x.parquet", b"PAR1 nothing PAR1"), ("x.docx", b"?"), ("x.json", b"{}")):
        with pytest.raises(AssertionError, match="422"):
            send(site, reviews, name, content)


def test_people_of_past_answers_cannot_log_in(site, reviews):
    rows = b"text,label,annotator,at\nA,good,ghost one,2024-05-06\nA,good,ghost two,2024-05-07\n"
    done = send(site, reviews, "votes.csv", rows, **{"as": "annotations"})
    assert done.items() >= {
        "items": 1, "items_present": 1, "predictions": 0, "predictions_present": 0, "annotations": 2,
        "annotations_present": 0, "gold": 0, "gold_present": 0, "people": 2, "settled": 1,
        "left_out": [],
    }.items()
    task = tasks_of(site, reviews)[0]
    assert task["consensus"]["label"] == "good"
    assert [answer["submitted_at"][:10] for answer in task["annotations"]] == ["2024-05-06", "2024-05-07"]
    for password in ("", "ghost one"):
        with pytest.raises(AssertionError, match="40[13]|422"):
            site.visitor.call("POST", "/api/v1/session", {"name": "ghost one", "password": password})


def test_the_command_reads_what_label_studio_exported(site, reviews):
    project = site.create_project("Label Studio", kind="classification", labels=["positive", "negative"])
    command = [quorum_binary(), "import", str(LABEL_STUDIO / "label_studio_choices.json"), "--data", str(site.data)]
    command += ["--project", "Label Studio"]
    check = subprocess.run(command + ["--dry-run"], capture_output=True, text=True, timeout=120, check=True)
    assert "3 rows" in check.stdout and tasks_of(site, project) == []
    done = subprocess.run(command + ["--json"], capture_output=True, text=True, timeout=120, check=True)
    counts = json.loads(done.stdout)
    assert (counts["items"], counts["annotations"], counts["gold"]) == (3, 4, 1)
    assert counts["left_out"] == [
        "3 predictions left out: the export has only its ID; export a snapshot with predictions (row 1 first)",
        "1 answer left out: skipped (row 3)",
    ]
    wrong = subprocess.run(command + ["--text", "body"], capture_output=True, text=True, timeout=120, check=False)
    assert wrong.returncode == 2
    assert "row 1, body" in wrong.stderr and "its fields are: text" in wrong.stderr


@pytest.mark.slow
def test_transcripts_of_label_studio_go_to_the_recordings_of_their_name(site):
    project = site.create_project("Calls")
    site.upload_speech(project, "digits one.wav")
    site.upload(project, "short.wav", recording(["digits/4"], 3))
    tasks = tasks_of(site, project)
    assert len(tasks) > 3

    def region(text, **times):
        return {"type": "textarea", "from_name": "transcription", "value": {"text": [text]} | times}

    parts = [region(f"part {place}", start=task["chunk"]["start"] + 0.1, end=task["chunk"]["end"] - 0.1)
             for place, task in enumerate(tasks[:-1])]
    labels = [{"type": "labels", "from_name": "who", "value": {"start": 0.1, "end": 0.5, "labels": ["A"]}}]
    export = [
        {"id": 1, "data": {"audio": "/data/upload/7/5f2c1a9b-digits%20one.wav"}, "annotations": [
            {"completed_by": {"email": "ann@example.com"}, "result": labels + parts[::-1]}]},
        {"id": 2, "data": {"audio": "s3://bucket/calls/short.wav", "page": 3}, "annotations": [
            {"completed_by": None, "result": [region("four")]}]},
        {"id": 3, "data": {"audio": "/data/local-files/?d=calls/other.wav"}, "annotations": [
            {"completed_by": 1, "result": [region("x")]}]},
    ]
    done = send(site, project, "export.json", json.dumps(export).encode())
    assert (done["items"], done["annotations"]) == (0, len(tasks))
    assert [[answer["answer"] for answer in task["annotations"]] for task in tasks_of(site, project)] == [
        *([f"part {place}"] for place in range(len(parts))), ["four"]]
    assert [line.split(":")[0] for line in done["left_out"]] == ['"who" left out', "1 record left out"]
    assert "no recording of that name" in done["left_out"][1]


@pytest.mark.slow
def test_a_transcript_without_times_makes_a_short_recording_one_task(site):
    project = site.create_project("Whole calls")
    site.upload_speech(project, "digits.wav")
    result = {"type": "textarea", "from_name": "transcription", "value": {"text": ["all of it"]}}
    export = [{"id": 1, "data": {"audio": "digits.wav"}, "annotations": [{"completed_by": 1, "result": [result]}]}]
    send(site, project, "export.json", json.dumps(export).encode())
    assert [[answer["answer"] for answer in task["annotations"]] for task in tasks_of(site, project)] == [["all of it"]]


@pytest.mark.slow
def test_other_columns_stay_with_their_item(site, new_page, tmp_path):
    project = site.create_project("Letters", kind="classification", labels=["good", "bad", "odd"])
    rows = "id,text,year,place,label,annotator\n"
    rows += "".join(f"1,Dear all,1897,Oslo,good,reader {name}\n" for name in "ab")
    rows += "".join(f"2,Dear me,,<b>Rome</b>,{label},reader {label}\n" for label in ("good", "bad", "odd"))
    send(site, project, "letters.csv", rows.encode(), **{"as": "annotations"})
    first, second = tasks_of(site, project)
    assert first["chunk"]["metadata"] == {"year": "1897", "place": "Oslo"}
    assert (first["state"], second["state"]) == ("settled", "contested")
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{project['id']}/review?show=contested")
    expect(page.locator("#metadata")).to_have_text("letters.csv · place: <b>Rome</b>")
    site.lead.call("POST", f"/api/v1/projects/{project['id']}/versions",
                   {"ratios": {"train": 1, "validation": 0, "test": 0}, "seed": 1})
    for format, ending in (("parquet", "*.parquet"), ("jsonl", "*.jsonl")):
        command = [quorum_binary(), "export", "--data", site.data, "--project", "Letters", "--version", "v1",
                   "--format", format, "--out", tmp_path / format]
        subprocess.run(command, capture_output=True, timeout=120, check=True)
        files = {"train": str(next((tmp_path / format / "data").glob(ending)))}
        loaded = datasets.load_dataset(ending.split(".")[1].replace("jsonl", "json"), data_files=files,
                                       cache_dir=str(tmp_path / "cache"))["train"]
        assert [json.loads(row["metadata"]) for row in loaded] == [{"year": "1897", "place": "Oslo"}]
        assert "the other columns of the imported table" in (tmp_path / format / "README.md").read_text()


@pytest.mark.slow(release=True)
def test_the_page_takes_the_output_of_predict_for_predictions(site, reviews, new_page, tmp_path):
    table = tmp_path / "predictions.jsonl"
    row = {"id": "r1", "source": "a.csv", "source_sha256": "ab" * 32, "text": "Dull.", "model": "m", "label": "bad"}
    table.write_text(json.dumps(row) + "\n")
    page = new_page(site.base)
    log_in(page, "lead", f"/projects/{reviews['id']}/sources")
    with page.expect_file_chooser() as chooser:
        page.get_by_role("button", name="Choose files").click()
    chooser.value.set_files(table)
    page.get_by_role("button", name="Import", exact=True).click()
    expect(page.locator("#import-outcome")).to_contain_text("1 suggestion")


@pytest.mark.slow
def test_a_lead_chooses_the_columns_of_a_table_on_the_page(site, reviews, new_page, tmp_path):
    table = tmp_path / "items.csv"
    table.write_text("id,text,body,shop\n1,Title,<b>First</b>,north\n1,Title,Second,south\n")
    page = new_page(site.base)
    page.expected += ["422", "404"]
    uploads = []
    page.on("request", lambda request: uploads.extend(re.findall(r"/(imports|import-previews)\?", request.url)))
    log_in(page, "lead", f"/projects/{reviews['id']}/sources")

    def choose_table():
        with page.expect_file_chooser() as chooser:
            page.get_by_role("button", name="Choose files").click()
        chooser.value.set_files(table)
        expect(page.get_by_role("cell", name="<b>First</b>")).to_be_visible()

    submit = page.get_by_role("button", name="Import", exact=True)
    choose_table()
    expect(page.get_by_label("Text", exact=True)).to_have_value("text")
    page.get_by_label("Text", exact=True).select_option("body")
    page.get_by_label("Group for splits").select_option("shop")
    submit.click()
    expect(page.locator("#import-form [role=alert]")).to_contain_text("row 2, id")
    page.get_by_label("Item ID").select_option(label="No column")
    submit.click()
    expect(page.locator("#import-outcome")).to_contain_text("items.csv: 2 items added.")
    assert uploads == ["import-previews"]
    chunks = [task["chunk"] for task in tasks_of(site, reviews)]
    assert [(chunk["text"], chunk["metadata"]["text"]) for chunk in chunks] == [
        ("<b>First</b>", "Title"), ("Second", "Title")]
    expect(page.get_by_role("link", name="items.csv")).to_have_attribute("href", re.compile(r"/tasks\?source=\d+$"))

    # Another preview replaces the file on the server, so the page sends its own again.
    choose_table()
    site.lead.call("POST", f"/api/v1/projects/{reviews['id']}/import-previews?filename=b.csv", b"text\nB\n", "text/csv")
    page.get_by_label("Text", exact=True).select_option("body")
    page.get_by_label("Item ID").select_option(label="No column")
    submit.click()
    expect(page.locator("#import-outcome")).to_contain_text("Already present: 2 items.")
    assert uploads[-1] == "imports"


def open_agreement(page):
    """With one answer per task, Quality leads there only once the page has learned that there is a team."""
    page.get_by_role("link", name="Quality").and_(page.locator("[href$='/quality']")).click()


@pytest.mark.slow(release=True)
def test_a_model_suggests_and_its_confident_predictions_become_labels(site, new_page):
    project = site.create_project(
        "Suggested", kind="classification", labels=["good", "bad"], policy="1/1",
        dispatch={"order": "entropy", "prefill": True})
    rows = "id,text,prediction,score\n" + "".join(
        f"{number},Text {number},good,{0.55 if number == 7 else 0.99}\n" for number in range(20))
    send(site, project, "items.csv", rows.encode(), model="m")
    site.add_annotator("hand of suggestions")
    page = new_page(site.base)
    log_in(page, "hand of suggestions", f"/annotate/{project['id']}")
    expect(page.locator(".passage")).to_have_text("Text 7")
    expect(page.locator("#suggested")).to_be_visible()
    with page.expect_response("**/annotation") as submission:
        page.keyboard.press("2")
    # Predictions are not accepted for the answered task or for those that the desk holds.
    unserved = 20 - 2 - len(submission.value.json()["served"]["upcoming"])
    expect(page.locator("#counter")).to_have_text("1 answer today")
    lead = new_page(site.base)
    log_in(lead, "lead", f"/projects/{project['id']}")
    open_agreement(lead)
    expect(lead.locator("#models")).to_contain_text("0 of 1")
    lead.locator("#accept-threshold").fill("0.9")
    lead.locator("#accept-share").fill("0")
    lead.get_by_role("button", name="Accept").click()
    expect(lead.locator(".toast")).to_contain_text(f"{unserved} tasks have a label now")
    tasks = tasks_of(site, project)
    assert [answer["suggestion"] for task in tasks for answer in task["annotations"]] == ["changed"]
    methods = [task["consensus"]["method"] for task in tasks if task["consensus"]]
    assert methods.count("prediction") == unserved
    lead.locator("#acceptances").get_by_role("button", name="Undo").click()
    expect(lead.locator("#acceptances")).to_contain_text("Undone")
    assert [task["state"] for task in tasks_of(site, project)].count("open") == 19


@pytest.mark.slow(release=True)
def test_gold_is_told_and_who_gets_it_wrong_is_paused_and_let_go_on(site, new_page):
    gold = {"rate": 1, "feedback": True, "min_accuracy": 0.5, "min_answers": 2}
    project = site.create_project("Gold", kind="classification", labels=["good", "bad"], policy="1/1", gold=gold)
    rows = "id,text,label\n" + "".join(f"{number},Gold {number},good\n" for number in range(3))
    done = send(site, project, "gold.csv", rows.encode(), **{"as": "gold"})
    assert (done["items"], done["gold"]) == (3, 3)
    site.add_annotator("hand of gold")
    page = new_page(site.base)
    page.expected.append("403")
    log_in(page, "hand of gold", f"/annotate/{project['id']}")
    for key, told in (("1", "it is right"), ("2", "The correct answer was: good"), ("2", "The correct answer was")):
        expect(page.locator(".passage")).to_contain_text("Gold")
        with page.expect_response("**/annotation"):
            page.keyboard.press(key)
        expect(page.locator("#feedback")).to_contain_text(told)
    lead = new_page(site.base)
    log_in(lead, "lead", f"/projects/{project['id']}")
    open_agreement(lead)
    expect(lead.locator("#people")).to_contain_text("Has been paused since")
    lead.get_by_text("All figures").click()
    expect(lead.locator("#reliability")).to_contain_text("1 of 3")
    lead.get_by_role("button", name="Resume: hand of gold").click()
    expect(lead.get_by_role("button", name="Pause: hand of gold")).to_be_visible()
    events = site.lead.call("GET", "/api/v1/audit")["events"]
    assert {"annotator.paused", "pause.lifted"} <= {event["action"] for event in events}


def test_metadata_that_only_resembles_json_stays_text(site):
    project = site.create_project("Codes", kind="classification", labels=["good", "bad"])
    send(site, project, "codes.csv", b"text,p,q,r,s,t\nDear all,[01],[+1],[.5],[1.],[-0.5e1]\n")
    [task] = tasks_of(site, project)
    assert task["chunk"]["metadata"] == {"p": "[01]", "q": "[+1]", "r": "[.5]", "s": "[1.]", "t": [-5]}


def test_a_kept_table_has_a_task_for_each_repetition_of_a_text(site):
    project = site.create_project("Repeated", kind="classification", labels=["good", "bad"])
    for _ in ("once", "again"):
        send(site, project, "rows.csv", b"text,day\nFine.,1\nDull.,2\nFine.,3\n", keep_table="true")
        assert [task["chunk"]["text"] for task in tasks_of(site, project)] == ["Fine.", "Dull.", "Fine."]
