"""The quality gate of `quorum export`."""

import json

import pytest

from support.exports import files_of, lineage_of, manifest_of
from support.gate import REASON, Project, items, sentence


@pytest.fixture(scope="module")
def leaky(site):
    return Project(site.lead, site.data).add_items(items(leaks=True)).freeze().frozen


def gate_of(project, out, *options, format="parquet", code=0):
    done = project.export(format, out, "--json", *options)
    assert done.returncode == code, done.stderr
    assert out.exists() == (code == 0)
    return manifest_of(out)["gate"] if code == 0 else json.loads(done.stdout)["error"]["gate"]


def test_a_leak_stops_the_export(leaky, tmp_path):
    done = leaky.export("parquet", tmp_path / "out")
    assert done.returncode == 1
    for part in ("leakage.exact_overlap", "2 of 6 test rows", "for example items-", "--accept", "--fail-on"):
        assert part in done.stderr
    assert list(tmp_path.iterdir()) == []


def test_an_accepted_leak_is_recorded(leaky, tmp_path):
    out = tmp_path / "out"
    gate = gate_of(leaky, out, "--accept", "Known copies", "--threads", "1", format="jsonl")
    assert (gate["verdict"], gate["reason"]) == ("fail", "Known copies")
    assert "Known copies" in (out / "README.md").read_text()
    test_ids = [row["id"] for row in lineage_of(out) if row["split"] == "test"]
    assert gate["failures"][0]["examples"] == test_ids[:2]
    gate_of(leaky, tmp_path / "again", "--accept", "Known copies", "--threads", "3", format="jsonl")
    assert files_of(tmp_path / "again") == files_of(out)


@pytest.mark.slow
def test_a_memory_limit_changes_no_byte(site, tmp_path):
    project = Project(site.lead, site.data).add_items(items(leaks=True)).add_speech(leaks=True).freeze().frozen
    for name, limit in [("free", []), ("limited", ["--memory", "512MB", "--temporary", tmp_path])]:
        done = project.export("parquet", tmp_path / name, "--accept", REASON, *limit)
        assert done.returncode == 0, done.stderr
    assert "MB of memory" in done.stdout
    assert files_of(tmp_path / "limited") == files_of(tmp_path / "free")


def test_fail_on_chooses_the_checks(leaky, tmp_path):
    gate = gate_of(leaky, tmp_path / "group", "--fail-on", "leakage.group", "--accept", REASON)
    assert [check["id"] for check in gate["checks"]] == ["leakage.group"]
    assert gate["verdict"] == "pass" and "reason" not in gate
    [failure] = gate_of(leaky, tmp_path / "audio", "--fail-on", "leakage.audio", code=1)["failures"]
    assert "could not run" in failure["summary"]
    assert gate_of(leaky, tmp_path / "none", "--fail-on", "none")["verdict"] == "not checked"
    assert "not checked" in (tmp_path / "none" / "README.md").read_text()


@pytest.mark.slow
@pytest.mark.parametrize(("options", "message"), [
    (["--fail-on", "leakge"], "did you mean leakage"),
    (["--fail-on", "new"], "no earlier report"),
    (["--accept", " "], "why the findings are acceptable"),
    (["--accept", "Known", "--fail-on", "none"], "nothing to accept"),
])
def test_invalid_options(leaky, tmp_path, options, message):
    done = leaky.export("parquet", tmp_path / "out", *options)
    assert done.returncode == 2 and message in done.stderr


def test_filtered_rows_are_not_measured_and_a_single_split_is_marked_as_not_checked(leaky, tmp_path):
    gate = gate_of(leaky, tmp_path / "out", "--group", "ada")
    assert (gate["failures"], gate["verdict"]) == ([], "skipped")
    assert "not checked for leaks" in (tmp_path / "out" / "README.md").read_text()


@pytest.mark.slow
def test_skipped_ties_and_stock_responses_are_no_leak(site, tmp_path):
    pairs = [
        row | {"a": "I cannot say.", "b": sentence(row["text"]), "label": "tie" if index % 6 < 2 else "ab"[index % 2]}
        for index, row in enumerate(items(leaks=True))
    ]
    project = Project(site.lead, site.data, "pairwise").add_items(pairs).freeze().frozen
    assert "2 of 6" in gate_of(project, tmp_path / "all", code=1)["failures"][0]["summary"]
    assert gate_of(project, tmp_path / "no-ties", format="preference")["verdict"] == "pass"


@pytest.mark.slow
def test_bookkeeping_is_no_label_leakage(site, tmp_path):
    # Both `end` and `group` determine the label.
    rows = [
        row | {"text": row["text"] + "x" * 9 * (row["label"] == "yes"), "group": f"{row['label']}-{index % 9}"}
        for index, row in enumerate(items(leaks=False, count=120))
    ]
    gate = gate_of(Project(site.lead, site.data).add_items(rows).freeze().frozen, tmp_path / "out")
    assert gate["verdict"] == "pass"


@pytest.mark.slow
def test_recordings_among_texts_are_no_duplicates(site, tmp_path):
    project = Project(site.lead, site.data).add_items(items(leaks=False)).add_speech(leaks=False).freeze().frozen
    assert gate_of(project, tmp_path / "out", "--fail-on", "leakage.exact_overlap")["verdict"] == "pass"


def test_recordings_are_compared_by_their_sound(site, tmp_path):
    project = Project(site.lead, site.data, "transcription").add_speech(leaks=False).freeze()
    gate = gate_of(project.frozen, tmp_path / "out", "--fail-on", "leakage")
    assert gate["verdict"] == "pass" and "leakage.audio" in [check["id"] for check in gate["checks"]]

    source = project.call("GET", "sources")["sources"][0]["id"]
    damaged = next((site.data / "media" / str(source)).rglob("*.flac"))
    damaged.write_bytes(b"fLaC" + bytes(100))
    done = project.frozen.export("parquet", tmp_path / "damaged")
    assert done.returncode == 2 and str(damaged) in done.stderr


@pytest.mark.slow
def test_a_pass_mentions_recordings_that_are_too_short_to_compare(site, tmp_path):
    project = Project(site.lead, site.data, "transcription").add_speech(leaks=False, digits=1).freeze()
    done = project.frozen.export("parquet", tmp_path / "out")
    assert done.returncode == 0 and "checked for exact copies only" in done.stderr
