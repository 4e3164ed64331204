"""Filtering, sorting, downloading and freezing tasks, and looking for copies, on both databases."""

import csv
import io
import json
import os
import urllib.request

import pytest
import soundfile

from support.recordings import recording
from support.task_search import ROWS, Tasks, create, create_messages

pytestmark = pytest.mark.both_databases

TEXTS = {item: text for item, text, *_ in ROWS}
HALVES = {"train": 0.5, "validation": 0, "test": 0.5}


@pytest.fixture(scope="module")
def service(site_on_each_database):
    return site_on_each_database


@pytest.fixture(scope="module")
def tasks(service) -> Tasks:
    """The tests that share this project never open an unsettled task's answers."""
    return create_messages(service.lead, "shared")


def column(name: str, **comparison) -> dict:
    return {"columns": [{"name": name} | comparison]}


FILTERS = [
    ({}, "abcdefg"),
    ({"q": "FOX"}, "dg"),
    ({"q": "lazy quick"}, "d"),
    ({"q": '"lazy quick"'}, ""),
    ({"q": "äPFEL GRÖß"}, "a"),
    ({"q": '"привет, мир [1*]"'}, "c"),
    ({"q": "ми?"}, ""),
    ({"q": "%"}, "b"),
    ({"q": "e_t"}, "b"),
    ({"q": "(a1)"}, "d"),
    ({"q": "#c"}, "c"),
    ({"label": "spam"}, "bc"),
    ({"state": "open"}, "fg"),
    ({"state": "settled", "group": "lee"}, "c"),
    ({"max_agreement": 66}, "b"),
    ({"min_agreement": 67}, "acd"),
    ({"since": "2024-03-02", "before": "2024-03-04"}, "bc"),
    (column("site", equals="Oslo"), "ad"),
    (column("site", contains="BERG"), "b"),
    (column("site", min="P"), "b"),
    (column("site", max="5"), ""),
    (column("year", equals="2021"), "bf"),
    (column("year", min="1000", max="2020.5"), "ac"),
    (column("ok", equals="false"), "e"),
    (column('say "hi"', contains="X"), "c"),
]


@pytest.mark.slow
def test_each_filter_selects_its_tasks(tasks):
    assert [(query, tasks.items(**query)) for query, _ in FILTERS] == FILTERS


@pytest.mark.slow
def test_tasks_are_found_by_number_source_person_and_flag(tasks):
    choices = tasks.get("/choices")
    assert choices["columns"] == ["ok", 'say "hi"', "site", "year"]
    sources, people = ({each["name"]: each["id"] for each in choices[name]} for name in ("sources", "annotators"))
    assert tasks.items(source=sources["newer.jsonl"]) == "efg"
    assert tasks.items(annotator=people["cem-shared"]) == "be"
    assert tasks.items(annotator=people["cem-shared"], since="2024-03-03") == "e"
    task = tasks.row("g")["id"]
    assert tasks.items(q=task) == "g"

    served = tasks.client.call("POST", f"{tasks.root}/assignments")["task"]["id"]
    tasks.client.call("POST", f"/api/v1/tasks/{served}/flags", {"reason": "language"})
    assert [(row["id"], row["flags"]) for row in tasks.get(flagged=True)["tasks"]] == [(served, 1)]
    assert len(tasks.items(flagged=False)) == 6


def test_counts_cover_every_state_of_the_matches(tasks):
    counts = tasks.get("/counts", group="lee", state="open")["counts"]
    assert counts == {"settled": 1, "contested": 1, "open": 0, "discarded": 0}


ORDERS = [
    ({}, "abcdefg", "gfedcba"),
    ({"sort": "text"}, "bdgaefc", "cfeagdb"),
    ({"sort": "label"}, "adbcefg", "bcadefg"),
    ({"sort": "state"}, "fgeabcd", "abcdefg"),
    ({"sort": "source"}, "efgabcd", "abcdefg"),
    ({"sort": "group"}, "abcedfg", "gdfceab"),
    ({"sort": "agreement"}, "bacdefg", "acdbefg"),
    ({"sort": "annotator"}, "abcdefg", "abcdefg"),
    ({"sort": "answered"}, "abcdefg", "fedcbag"),
    ({"sort_column": "year"}, "eacbfdg", "bfcaedg"),
]


@pytest.mark.slow
def test_every_order_pages_through_all_tasks_with_missing_values_last(tasks):
    def walk(**query) -> str:
        items, after = "", ""
        while after is not None:
            page = tasks.get(**query, limit=2, after=after)
            items, after = items + "".join(task["item"] for task in page["tasks"]), page["next"]
        return items

    assert [(query, walk(**query), walk(**query, order="desc")) for query, *_ in ORDERS] == ORDERS


@pytest.mark.slow
def test_a_label_is_found_among_several_and_ratings_sort_as_numbers(service):
    def settled(kind: str, answers: list, **settings) -> Tasks:
        project = create(service.lead, kind, kind=kind, policy="1/1", **settings)
        project.add("annotations", [{"id": item, "text": "some text", "annotator": f"ann-{kind}", "label": answer}
                                    for item, answer in zip("abc", answers, strict=True)])
        return project

    labels = settled("multilabel", [["ham", "spam"], ['x"ham'], ["spam"]], labels=["ham", "spam", 'x"ham'])
    assert [labels.items(label=label) for label in ("ham", "spam", 'x"ham')] == ["a", "ac", "b"]
    spans = settled("span", [[{"start": 0, "end": 4, "label": label}] for label in ("ham", "spam", "ham")])
    assert spans.items(label="ham") == "ac"
    ratings = settled("rating", [10, 9, 2], labels=[], scale={"lowest": 1, "highest": 10})
    assert ratings.items(sort="label") == "cba"


@pytest.mark.slow
def test_huge_numbers_and_column_names_are_imported(service):
    tasks = create(service.lead, "extremes")
    content = f"id,text,code,{os.urandom(4000).hex()}\na,Dear all,[12e456789],1\n".encode()
    service.lead.call("POST", f"{tasks.root}/imports?filename=rows.csv", content, "application/octet-stream")
    assert tasks.get("/choices")["columns"] == ["code"]
    assert tasks.items(**column("code", equals="[12e456789]")) == "a"


def test_bad_filters_are_explained(tasks):
    for query, message in [
        ({"since": "yesterday"}, "must be a date or time"),
        ({"columns": "year=3"}, "must be a JSON list"),
        ({"q": "x" * 201}, "use at most 200"),
        ({"q": "a\0"}, "NUL"),
        ({"min_agreement": 101}, "from 0 to 100"),
        ({"sort": "column"}, "sort_column"),
        ({"after": "x"}, "must be a cursor"),
        ({"sort": "answered", "after": "1.tx"}, "search again"),
    ]:
        with pytest.raises(AssertionError, match=f": 4.*{message}"):
            tasks.get(**query)


def test_browsing_reveals_nothing_of_unsettled_tasks_and_costs_none(service):
    tasks = create_messages(service.lead, "browsed")
    rows = tasks.get()["tasks"]
    assert [row["item"] for row in rows if row["hidden"]] == ["e", "f"]
    assert rows[1]["consensus"]["label"] == "spam"
    for shown in (json.dumps(rows), tasks.download(), tasks.download(format="jsonl")):
        assert "secret" not in shown
    assert tasks.items(q="secret") == tasks.items(label="secret") == tasks.items(max_agreement=50) == ""

    service.lead.call("POST", f"/api/v1/tasks/{rows[4]['id']}/adjudication", {"action": "more_votes", "votes": 1})
    assert tasks.items(state="open") == "efg"
    assert tasks.served_texts() == {TEXTS[item] for item in "efg"}


@pytest.mark.parametrize("reveal", [False, True])
def test_a_gold_label_is_hidden_until_it_is_asked_for(service, reveal):
    tasks = create(service.lead, f"gold-{reveal}", gold={"rate": 1})
    tasks.add("items", [{"id": "a", "text": "plain"}])
    tasks.add("gold", [{"id": "b", "text": "golden", "label": "secret"}])
    row = tasks.row("b")
    assert (row["hidden"], row["consensus"]) == (True, None)
    assert "secret" not in tasks.download()
    assert (tasks.items(label="secret"), tasks.items(sort="label")) == ("", "ab")
    assert [sum(tasks.get("/counts", **query)["counts"].values()) for query in ({}, {"label": "secret"})] == [1, 0]
    if reveal:
        assert tasks.row("b", reveal=True)["consensus"]["label"] == "secret"
    assert tasks.served_texts() == ({"plain"} if reveal else {"plain", "golden"})


@pytest.mark.parametrize("way", ["task", "list", "download"])
def test_whoever_opens_the_answers_is_not_asked_the_task(service, way):
    tasks = create_messages(service.lead, f"opened-{way}")
    if way == "task":
        task = service.lead.call("GET", f"/api/v1/tasks/{tasks.row('f')['id']}")
        assert [each["answer"] for each in task["annotations"]] == ["secret"]
    elif way == "list":
        tasks.get(reveal=True)
    else:
        assert "secret" in tasks.download(reveal=True)
    assert tasks.row("f")["leading"] == {"answer": "secret", "support": 1}
    assert tasks.served_texts() == {TEXTS["g"]}


def test_a_download_has_the_matches_and_is_safe_in_a_spreadsheet(tasks):
    rows = list(csv.DictReader(io.StringIO(tasks.download(label="ham"))))
    assert [(row["item"], row["text"], row["year"], row["site"]) for row in rows] == [
        ("a", TEXTS["a"], "2019", "Oslo"), ("d", "'" + TEXTS["d"], "", "Oslo")]
    assert [answer["answer"] for answer in json.loads(rows[0]["answers"])] == ["ham", "ham"]
    (row,) = map(json.loads, tasks.download(format="jsonl", q="lazy").splitlines())
    assert (row["text"], row["label"], row["metadata"]) == (TEXTS["d"], "ham", {"site": "Oslo"})


@pytest.mark.slow
def test_a_download_spans_pages(service):
    tasks = create(service.lead, "long")
    tasks.add("items", [{"id": number, "text": f"text {number}"} for number in range(1100)])
    assert [json.loads(line)["item"] for line in tasks.download(format="jsonl").splitlines()] == [
        str(number) for number in range(1100)]


def look_up(tasks: Tasks, text: str, query: str = "") -> list[dict]:
    return tasks.client.call("POST", f"{tasks.root}/lookups/text?{query}", {"text": text})["matches"]


def test_a_filtered_version_keeps_the_splits_and_the_history_of_the_full_ones(service):
    tasks = create(service.lead, "frozen", policy="1/1")

    def settle(numbers: range) -> None:
        tasks.add("annotations", [
            {"id": n, "text": f"the same words in every task {n}", "group": f"g{n}", "n": n, "annotator": "ann-frozen",
             "label": "ham"} for n in numbers])

    def freeze(**options) -> dict:
        return service.lead.call("POST", f"{tasks.root}/versions", {"ratios": HALVES, "seed": 3} | options)

    settle(range(12))
    freeze()
    settle(range(12, 24))
    only = column("n", min="9", max="15")
    part, full = freeze(filter=only), freeze()
    assert [(each["examples"], each["filter"], each["parent"]) for each in (part, full)] == [
        (7, only, "v1"), (24, None, "v1")]
    placements = [match["versions"] for match in look_up(tasks, "the same words in every task")]
    assert sorted(map(len, placements)) == [1] * 8 + [2] * 13 + [3] * 3
    assert all(len({place["split"] for place in places}) == 1 for places in placements)
    with pytest.raises(AssertionError, match="409.*No settled task matches"):
        freeze(filter={"label": "spam"})


def test_erasing_a_speaker_removes_their_name_from_a_filter(service):
    tasks = create_messages(service.lead, "erased")
    service.lead.call("POST", f"{tasks.root}/versions", {"filter": {"group": "kim"}})
    service.lead.call("POST", f"{tasks.root}/erasures", {"speaker": "kim", "confirm": True})
    assert [version["filter"] for version in service.lead.call("GET", f"{tasks.root}/versions")["versions"]] == [{}]
    assert tasks.items() == "cdefg"


@pytest.mark.slow
def test_a_text_is_found_exactly_or_nearly(tasks):
    (exact,) = look_up(tasks, "die größe der äpfel")
    assert (exact["task"]["item"], exact["similarity"], exact["versions"]) == ("a", 1, [])
    (near,) = look_up(tasks, "The quick brown fox jumps over the lazy cat")
    assert near["task"]["item"] == "d" and 0.5 < near["containment"] < 1
    assert look_up(tasks, "nothing like this was ever written") == []
    assert look_up(tasks, TEXTS["a"], "group=lee") == []


@pytest.mark.slow
def test_a_cut_and_reencoded_recording_is_found_with_its_split(service):
    project = service.create_project("speech", policy="1/1", chunking={"min": 2, "max": 4, "pause": 0.2})
    service.upload_speech(project)
    tasks = Tasks(service.lead, project["id"])
    service.people["lead"] = service.lead
    for _ in range(2):
        service.answer("lead", project, "Vier ZWÖLF")
    assert len(tasks.get(q="zwölf")["tasks"]) == 2
    service.lead.call("POST", f"{tasks.root}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})

    def find(content: bytes) -> list[dict]:
        return service.lead.call("POST", f"{tasks.root}/lookups/recording", content, "audio/ogg")["matches"]

    task = tasks.get(state="settled")["tasks"][1]["id"]
    request = urllib.request.Request(
        f"{service.base}/api/v1/tasks/{task}/audio", headers={"Authorization": f"Bearer {service.lead.token}"})
    with urllib.request.urlopen(request) as response:
        samples, rate = soundfile.read(io.BytesIO(response.read()))
    copy = io.BytesIO()
    soundfile.write(copy, samples[rate // 7:] * 0.5, rate, format="OGG")
    assert [(match["task"]["id"], match["versions"]) for match in find(copy.getvalue())] == [
        (task, [{"version": "v1", "split": "train"}])]
    assert find(recording(["digits/11", "digits/12", "digits/13"], seed=2)) == []
    with pytest.raises(AssertionError, match="422.*no audio that can be read"):
        find(b"not a recording")
