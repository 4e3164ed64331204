"""Optional export columns and filters, on small projects whose results can be worked out by hand."""

import json
import math

import pyarrow.parquet
import pytest

from support.export_columns import freeze, send, span, votes
from support.exports import lineage_of, manifest_of
from support.text_projects import exported


def table_of(project, out, *options):
    return pyarrow.parquet.read_table(exported(project, "parquet", out, *options) / "data")


def weight(*answers):
    """The manual's formula, for pairs of reliability and similarity."""
    agreement = sum(r * s for r, s in answers) / sum(r for r, _ in answers)
    return pytest.approx(agreement * (1 - math.prod(1 - r * s for r, s in answers)))


@pytest.fixture(scope="module")
def reviews(site):
    project = site.create_project("Reviews", kind="classification", labels=["good", "bad", "odd"])
    items = [("clear", "g1", "en-US"), ("disputed", "g1", "German"), ("overruled", "g2", "eng"), ("gold", "g3", None)]
    send(site, project, "items", [{"id": i, "text": f"Text of {i}", "group": g, "lang": tag} for i, g, tag in items])
    send(site, project, "gold", [{"id": "gold", "label": "odd"}])
    answers = votes("clear", ada="good", bob="good") + votes("disputed", cem="good", ada="bad", bob="bad")
    send(site, project, "annotations", answers + votes("overruled", ada="odd", bob="bad", cem="good"))
    [contested] = site.lead.call("GET", f"/api/v1/projects/{project['id']}/tasks?state=contested")["tasks"]
    site.lead.call("POST", f"/api/v1/tasks/{contested['id']}/adjudication", {"action": "decide", "label": "odd"})
    frozen = freeze(site, project, include_gold=True)
    send(site, project, "annotations", votes("after freezing", ada="odd", bob="bad", cem="bad"))
    return frozen


def test_soft_labels_weights_and_pseudonyms(reviews, tmp_path):
    columns = table_of(reviews, tmp_path, "--columns", "all").to_pydict()
    assert columns["imported_id"] == ["clear", "disputed", "overruled", "gold"]
    assert manifest_of(tmp_path)["project"]["classes"] == ["good", "bad", "odd"]
    assert columns["vote_counts"] == [[2, 0, 0], [1, 2, 0], [1, 1, 1], [0, 0, 0]]
    assert columns["soft_label"] == [[1, 0, 0], [1 / 3, 2 / 3, 0], [1 / 3] * 3, [0, 0, 1]]
    ada, bob, cem = 4 / 5, 3 / 5, 1 / 4
    assert columns["weight"] == [weight((ada, 1), (bob, 1)), weight((cem, 0), (ada, 1), (bob, 1)), 1, 1]
    assert columns["answers"][1] == ["good", "bad", "bad"]
    assert columns["annotators"] == [[a["annotator"] for a in line["annotations"]] for line in lineage_of(tmp_path)]


def test_a_filter_changes_no_values(reviews, tmp_path):
    everything = table_of(reviews, tmp_path / "all", "--columns", "all").to_pylist()
    assert table_of(reviews, tmp_path / "de", "--columns", "all", "--language", "de").to_pylist() == everything[1:2]


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "minority", "majority", "counts", "similarity"), [
    ("multilabel", ["x", "y"], ["y"], [3, 1], 2 / 3),
    ("rating", 1, 4, [1, 0, 0, 2, 0], 1 / 4),
    ("pairwise", "tie", "b", [0, 2, 1], 0),
    ("span", [span(0, 3), span(5, 7)], [span(0, 4)], [1, 2, 1], 2 / 3),
])
def test_every_answer_shape(site, tmp_path, kind, minority, majority, counts, similarity):
    project = site.create_project(kind, kind=kind, labels=["y", "x"] if kind in ("multilabel", "span") else [])
    answers = votes("one", **{f"{kind}-{n}": answer for n, answer in enumerate([minority, majority, majority])})
    send(site, project, "annotations", [row | {"a": "A", "b": "B"} for row in answers])
    [row] = table_of(freeze(site, project), tmp_path, "--columns", "soft-labels,weight").to_pylist()
    assert row["vote_counts"] == counts
    assert row["soft_label"] == [count / 3 for count in counts]
    assert row["weight"] == weight(((similarity + 1) / 3, similarity), (2 / 3, 1), (2 / 3, 1))
    assert row.get("candidates") == ([span(0, 3), span(0, 4), span(5, 7)] if kind == "span" else None)


@pytest.mark.slow
def test_transcripts(speech, tmp_path):
    weights = {2: [], 3: []}
    for row in table_of(speech, tmp_path, "--columns", "all").to_pylist():
        assert row["text"].lower() == row["normalized_text"] + "."
        assert row["speaker"] == row["group"]
        counts = dict(zip(row["candidates"], row["vote_counts"], strict=True))
        assert counts == {row["text"]: 2} | ({"something else": 1} if row["votes"] == 3 else {})
        weights[row["votes"]].append(row["weight"])
    assert 0 < max(weights[3]) < min(weights[2]) < 1


def test_imported_columns_are_typed_from_all_rows(site, tmp_path):
    project = site.create_project("Typed", kind="classification", labels=["x", "y"], policy="1/1")
    first = {"n": 1, "mixed": 1, "big": 2**53 + 1, "tags": [], "digits": "12", "Source": "web", 'a."b" c': 1, "?": 1}
    second = {"n": 1.5, "mixed": "two", "big": 0.5, "tags": ["t"], "nested": {"k": [1]}, "größe": 2, "weight": 70}
    for item, fields in (("first", first), ("second", second)):
        send(site, project, "annotations", [votes(item, dee="x")[0] | fields])
    send(site, project, "annotations", "text,annotator,label,n,year,zip,seen\nThird,dee,y,3,1897,007,True\n", "a.csv")
    columns = table_of(freeze(site, project), tmp_path, "--columns", "weight", "--columns", "imported").to_pydict()
    expected = {
        "imported_id": ["first", "second", None], "n": [1.0, 1.5, 3.0], "mixed": ["1", "two", None],
        "big": [str(2**53 + 1), "0.5", None], "tags": [[], ["t"], None], "digits": ["12", None, None],
        "Source_2": ["web", None, None], "a_b_c": [1, None, None], "column": [1, None, None],
        "nested": [None, '{"k":[1]}', None], "größe": [None, 2, None], "weight_2": [None, 70, None],
        "year": [None, None, 1897], "zip": [None, None, "007"], "seen": [None, None, True], "weight": [0.5] * 3,
    }
    # Unlike equality, `repr` tells 1, 1.0 and True apart.
    assert {name: repr(columns.get(name)) for name in expected} == {name: repr(v) for name, v in expected.items()}


@pytest.mark.slow
@pytest.mark.parametrize(("options", "kept"), [
    ("--min-support 2", ["clear", "disputed"]),
    ("--min-agreement 1", ["clear"]),
    ("--language English", ["clear", "overruled"]),
    ("--language en_us --language deu", ["clear", "disputed"]),
    ("--group g2 --group g3 --min-support 1", ["overruled"]),
])
def test_filters(reviews, tmp_path, options, kept):
    assert table_of(reviews, tmp_path, *options.split())["text"].to_pylist() == [f"Text of {item}" for item in kept]
    assert len(lineage_of(tmp_path)) == len(kept)
    assert f"{4 - len(kept)} examples were removed by a filter" in (tmp_path / "README.md").read_text()


@pytest.mark.slow_variants
@pytest.mark.parametrize(("options", "message"), [
    ("--min-support 3", "lower the minimum support to 2"),
    ("--min-support=-1", "-1 is negative"),
    ("--min-agreement 80", "a fraction from 0 to 1"),
    ("--min-agreement nan", "a fraction from 0 to 1"),
    ("--group g1 --group g9", 'group "g9": no example in the version has it; choose one of its groups, such as "g1"'),
    ("--language fr", '"German", "en-US", "eng"'),
    ("--language de --group g2", 'no example has language "de", group "g2"'),
    ("--columns weights", "choose from soft-labels, weight"),
    ("--columns normalized", "has no transcripts"),
    ("--columns speaker", "has no recordings"),
    ("--url nowhere", "is not a URL"),
])
def test_bad_options_are_explained(reviews, tmp_path, options, message):
    done = reviews.export("parquet", tmp_path / "out", *options.split())
    assert done.returncode == 2 and message in done.stderr, done.stderr
    assert not list(tmp_path.iterdir())


@pytest.mark.slow
@pytest.mark.parametrize("format", ["mds", "webdataset"])
def test_the_shard_size_counts_the_optional_columns(site, tmp_path, format):
    project = site.create_project(f"Long notes as {format}", kind="classification", labels=["good", "bad"])
    send(site, project, "items", [{"id": f"{n}", "text": f"Text of {n}", "note": "x" * 2000} for n in range(40)])
    send(site, project, "annotations", [vote for n in range(40) for vote in votes(f"{n}", ada="good", bob="good")])
    out = exported(freeze(site, project), format, tmp_path / "out", "--columns", "imported", "--shard-size", "50000")
    sizes = [shard["bytes"] for shard in manifest_of(out)["shards"]]
    assert len(sizes) > 2 and all(40_000 < size < 52_000 for size in sizes[:-1])


@pytest.mark.slow
def test_imported_columns_do_not_take_the_names_that_trl_reads(site, tmp_path):
    project = site.create_project("Margins", kind="classification", labels=["x", "y"], policy="1/1")
    fields = {"margin": 3, "tools": "a hammer", "chat_template_kwargs": "none"}
    send(site, project, "annotations", [votes("first", dee="x")[0] | fields])
    out = exported(freeze(site, project), "chat", tmp_path, "--columns", "imported")
    row = json.loads((out / "data/train.jsonl").read_text())
    assert not row.keys() & fields.keys() and {name: row[f"imported_{name}"] for name in fields} == fields
