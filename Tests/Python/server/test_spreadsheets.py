"""The labeled table explains its labels, and as a workbook it keeps every text."""

import json
import subprocess

import pytest
from openpyxl.utils.escape import unescape

from support.desk import Team
from support.forms import FormTeam, choice
from support.program import quorum_binary
from support.spreadsheets import accept_suggestions, csv_rows, worksheet

BETTER = {"name": "better", "kind": "pairwise", "options": ["tuned", "base"]}
WHY = {"name": "why", "kind": "text", "match": "none", "optional": True}
PAIR = {"prompt": "Name a tree.", "tuned": "An oak.", "base": "A fern."}
FORMULAS = ["=1+2", "@name", "+1 555", "- item", " =A1"]
ODD_TEXTS = ["'quoted", "007", "</t><f>1</f> &amp;", " a\r\nb\t", "bell\x07", "_x0041_", "مرحبا 😀", "#N/A"]


def test_a_workbook_keeps_texts_as_texts_and_the_summary_counts_what_each_file_changes(site):
    team = FormTeam(site, [choice("safe")], [], [{"name": "text"}])
    notes = [*FORMULAS, *ODD_TEXTS, "😀" * 16_384]
    wide = {f"c{number}": number for number in range(30)} | {"large": 2**60 + 1}
    team.import_rows([{"text": f"Row {n}", "note": note} | wide for n, note in enumerate(notes)], "&keep_table=true")
    header, *rows = worksheet(team).iter_rows()
    assert [cell.value for cell in header] == list(csv_rows(team)[0]) == ["text", "note", *wide, "safe"]
    assert [unescape(row[1].value) for row in rows] == [*notes[:-1], "😀" * 16_383 + "…"]
    assert {row[1].data_type for row in rows} == {"s"}
    assert [row[1].value for row in rows if row[1].quotePrefix] == FORMULAS
    assert [cell.value for cell in rows[0][-3:]] == [29, str(2**60 + 1), None]
    assert [row["note"] for row in csv_rows(team)] == [f"'{note}" if note in FORMULAS else note for note in notes]
    summary = team.call("lead", "GET", f"{team.path}/task-search/table-summary")
    assert summary == {"rows": len(notes), "escaped_texts": len(FORMULAS), "long_texts": 1}


@pytest.mark.slow
def test_a_workbook_has_the_numbers_of_a_delimited_file_as_numbers(site):
    columns = {
        "count": (["3", "-12", "NA"], [3, -12, "NA"]),
        "price": (["0.5", "1.250", ""], [0.5, 1.25, None]),
        "sold": (["TRUE", "false", "True"], [True, False, True]),
        "zip": (["12345", "54321", "01234"], None),
        "account": (["1", "2", "4111111111111111"], None),
        "phone": (["+4930123", "+4930124", "+4930125"], None),
        "weight": (["1", "2", "3 kg"], None),
        "unclear": (['"1,250"', '"2,500"', "7"], ["1,250", "2,500", "7"]),
    }
    team = Team(site, [], 0)
    rows = [[f"Row {row}", *(cells[row] for cells, _ in columns.values())] for row in range(3)]
    table = "".join(",".join(row) + "\n" for row in [["text", *columns], *rows])
    team.import_table(table, "filename=a.csv&keep_table=true")
    team.import_table('{"text": "Typed", "count": "5"}\n', "filename=b.jsonl&keep_table=true")
    found = {name: values for name, *values in zip(*worksheet(team).values, strict=True)}
    for name, (cells, typed) in columns.items():
        assert found[name][:3] == (typed or cells)
    assert found["count"][3] == "5" and csv_rows(team)[1]["price"] == "1.250"


@pytest.mark.slow
def test_a_workbook_reads_decimal_commas(site):
    team = Team(site, [], 0)
    team.import_table("text;price;stock\nOne;0,5;1.250\nTwo;1.234,75;3\n", "filename=a.csv&keep_table=true")
    assert [row[1:3] for row in worksheet(team).values][1:] == [(0.5, 1250), (1234.75, 3)]


@pytest.mark.slow_variants
@pytest.mark.parametrize("count", [0, 1100])
def test_a_workbook_has_every_row(site, count):
    rows = list(worksheet(Team(site, [], count)).values)[1:]
    assert [row[2] for row in rows] == [f"Text {number}" for number in range(count)]


@pytest.mark.both_databases
def test_a_models_labels_are_marked_until_they_are_corrected_erased_or_undone(site_on_each_database):
    team = Team(site_on_each_database, ["ann"], 0)
    team.import_table("id,text,group\n" + "".join(f"{n},Text {n},g{n}\n" for n in range(5)))

    def sources():
        found = [row.get("label_source") for row in csv_rows(team)]
        assert team.call("lead", "GET", f"{team.path}/timeline")["model_labels"] == found.count("model")
        return found

    team.answer("ann", "cat")
    acceptance = accept_suggestions(team, [1, 2, 3], "cat")
    assert sources() == ["people", "model", "model", "model", ""]
    correction = {"action": "label", "label": "dog", "tasks": [team.tasks()[1]["id"]]}
    team.call("lead", "POST", f"{team.path}/task-actions", correction)
    team.call("lead", "POST", f"{team.path}/erasures", {"speaker": "g2", "confirm": True})
    assert sources() == ["people", "expert", "model", ""]
    team.call("lead", "DELETE", f"{team.path}/acceptances/{acceptance['id']}")
    assert sources() == [None] * 4


@pytest.mark.slow
def test_a_plain_comparison_names_the_column_that_won(site_on_each_database):
    team = Team(site_on_each_database, ["ann"], 0, kind="pairwise", labels=[])
    table = "text,tuned,base\n" + "".join(f"Prompt {n},Yes,No\n" for n in range(4))
    team.import_table(table, "filename=t.csv&keep_table=true&a_column=tuned&b_column=base")
    for answer in ("a", "b", "tie"):
        team.answer("ann", answer)
    winners = [(row["label"], row["label_column"]) for row in csv_rows(team)]
    assert winners == [("a", "tuned"), ("b", "base"), ("tie", "tie"), ("", "")]
    names = team.call("lead", "GET", f"{team.path}/task-search/choices")["column_names"]
    assert names == {"text": "text", "a": "tuned", "b": "base"}


@pytest.mark.slow
def test_spans_come_with_their_words(site):
    team = Team(site, ["ann"], 0, kind="span", labels=["person", "place"])
    team.import_table("text\n😀 Ada in Oslo\n")
    spans = [{"start": 2, "end": 5, "label": "person"}, {"start": 9, "end": 13, "label": "place"}]
    team.answer("ann", json.dumps(spans))
    assert csv_rows(team)[0]["label_words"] == "person: Ada\nplace: Oslo"


@pytest.mark.slow
def test_a_comment_is_exported_with_the_order_that_its_author_saw(site, tmp_path):
    team = FormTeam(site, [BETTER, WHY], [PAIR], policy="3/3")
    team.import_rows([PAIR | {"annotator": "zoe", "better": "a", "why": "Left."}], "&as=annotations")
    assert csv_rows(team)[0]["why_with_order"] == "", "the answers to an open task are hidden"
    for name, is_swapped, why in [("ann", False, "The first."), ("bob", True, "The second.")]:
        path = f"/assignments/{team.take(name)[0]['assignment']['id']}/annotation"
        team.call(name, "POST", path, {"answer": {"better": "a", "why": why}, "swapped": is_swapped})
    [row] = csv_rows(team)
    assert (row["better"], row["better_column"], row["why"]) == ("a", "tuned", "Left.\n\nThe first.\n\nThe second.")
    assert row["why_with_order"] == "[?] Left.\n\n[1: tuned, 2: base] The first.\n\n[1: base, 2: tuned] The second."

    team.call("lead", "POST", f"{team.path}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})
    command = [quorum_binary(), "export", "--data", site.data, "--project", team.project["name"], "--version", "v1"]
    for format in ("jsonl", "preference"):
        subprocess.run([*command, "--format", format, "--out", tmp_path / format], check=True)
        exported = json.loads(next((tmp_path / format).rglob("train*.jsonl")).read_text())
        orders = dict(zip(exported["why"], exported["why_shown_order"], strict=True))
        assert orders == {"Left.": "", "The first.": "tuned, base", "The second.": "base, tuned"}


@pytest.mark.slow
def test_a_ranking_and_its_comment_name_the_options(site):
    ranking = {"name": "rank", "kind": "ranking", "options": ["replies"]}
    team = FormTeam(site, [ranking, WHY], [{"prompt": "Count.", "replies": ["x", "y", "z"]}], policy="1/1")
    order = team.answer("ann", {"rank": [[1], [0, 2]], "why": "B."})["task"]["order"]["rank"]
    places = ", ".join(f"{place}: replies {position + 1}" for place, position in enumerate(order, 1))
    [row] = csv_rows(team)
    assert (row["rank_columns"], row["why_with_order"]) == ("replies 2 > replies 1 = replies 3", f"[{places}] B.")
