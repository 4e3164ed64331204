"""`quorum consensus` on tables of rankings, and of labels in a tree."""

import csv
import json
import subprocess

import pytest

from support.program import quorum_binary


def cells(**tasks) -> list:
    votes = [(task, f"w{n}", answer) for task, answers in tasks.items() for n, answer in enumerate(answers)]
    return [("task", "worker", "label"), *votes]


def ranks(*votes, names=("option", "rank")) -> list:
    rows = [("t", f"w{n}", option, vote[i]) for i, option in enumerate("abc") for n, vote in enumerate(votes)]
    return [("task", "worker", *names), *rows]


@pytest.fixture
def vote(tmp_path):
    def run(rows, *options, gold=(), status=0):
        for name, table in {"votes.csv": rows, "gold.csv": gold}.items():
            with open(tmp_path / name, "w", newline="") as file:
                csv.writer(file).writerows(table)
        command = [quorum_binary(), "consensus", "votes.csv", "--out", "-", "--json", "report.json", *options]
        command += ["--gold", "gold.csv"] if gold else []
        done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
        assert done.returncode == status, done.stderr
        if status:
            return done.stderr
        labels = {row["task"]: (row["label"], int(row["support"])) for row in csv.DictReader(done.stdout.splitlines())}
        return labels, json.loads((tmp_path / "report.json").read_text())

    return run


def test_rankings_are_combined_pair_by_pair(vote):
    rows = cells(
        new=["B > a > c > d", "a, c, b, d", "['a', 'b', 'd', 'c']"],
        tie=["[[2], [1, 0]]", "2 > 0 = 1", "[0, 1, 2]"],
        cycle=["a>b>c", "b>c>a", "c>a>b"],
    )
    labels, report = vote(rows, "--match", "pair", "--policy", "2/3", gold=[("task", "label"), ("new", "a>b>d>c")])
    assert labels == {
        "new": ('[["a"],["b"],["c"],["d"]]', 2),
        "tie": ("[[2],[0,1]]", 2),
        "cycle": ('[["a","b","c"]]', 0),
    }
    assert (report["settled"], report["contested_tasks"], report["ties"]) == (2, ["cycle"], 1)
    assert report["gold"]["similarity"] == pytest.approx(5 / 6)
    assert vote(rows, "--method", "copeland", "--policy", "2/3", "--match", "answer")[1]["settled"] == 1


@pytest.mark.slow
def test_a_row_for_each_option(vote):
    votes = [(2, 2, 1), (2.5, 2.5, 1), (1, 2, 10)]
    labels, report = vote(ranks(*votes), "--policy", "2/3", gold=ranks((2, 2, 1)))
    assert labels == {"t": ('[["c"],["a","b"]]', 2)}
    assert (report["method"], report["votes"], report["gold"]["settled"]["accuracy"]) == ("copeland", 3, 1)
    assert [worker["reliability"] for worker in report["workers"]] == [1, 1, 0]
    assert vote(ranks(*votes, names=("Wein", "Platz")), "--option", "Wein", "--rank", "Platz")[0] == labels


def test_a_rank_beside_labels_is_no_ranking(vote):
    rows = [("task", "worker", "label", "rank"), ("t", "w0", "good", 3), ("t", "w1", "good", 3)]
    assert vote(rows)[0] == {"t": ("good", 2)}
    assert vote(rows[:2])[0] == {"t": ("good", 1)}


def test_arrows_separate_levels_too(vote):
    rows = cells(t=["A > B > C", "A > B", "A/B/D"], slash=["A > I/O", "A > I/P"])
    assert vote(rows, "--match", "path")[0] == {"t": ("A/B", 3), "slash": ("A", 2)}


def test_the_deepest_nodes_with_a_majority_win(vote):
    rows = cells(up=["Style/Odd", "style / Long", "Sense"], leaf=["A/B/C", "A/B/C", "A"], none=["Z/B", "Y/B", "X/B"])
    labels, report = vote(rows + [("case", "w0", "Style")], "--match", "path", "--policy", "2/3")
    assert labels == {"up": ("Style", 2), "leaf": ("A/B/C", 2), "none": ("X", 1), "case": ("Style", 1)}
    assert (report["settled"], report["contested_tasks"], report["ties"]) == (2, ["none"], 1)
    assert vote(cells(t=['["A/B", "C/D"]', '["A/E"]', "C/D"]), "--match", "path")[0] == {"t": ('["A","C/D"]', 2)}


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("rows", "options", "words"),
    [
        (cells(t=["a>b", "a>b>a"]), ["--match", "pair"], "'w1' on task 't'"),
        (cells(t=["a>b", "a<b"]), ["--match", "pair"], "the best first"),
        (cells(t=["a>b", "a>b>c"]), ["--match", "pair"], "ranks 'c'"),
        (ranks((1, 2, "last")), [], "row 3 has the rank 'last'"),
        (ranks((1, 2, 3)), ["--rank", "Platz"], "no column 'Platz'"),
        (cells(t=["A//B"]), ["--match", "path"], "each level"),
        (cells(t=["A/B"]), ["--match", "path", "--method", "mace"], "leave out --method"),
    ],
)
def test_refusals(vote, rows, options, words):
    assert words in vote(rows, *options, status=2)


RANKER = {"from_name": "order", "type": "ranker", "value": {"ranker": {"order": ["b", "a"]}}}


@pytest.mark.slow_variants
@pytest.mark.parametrize("record", [
    {"data": {"text": "Hi"}, "annotations": [{"completed_by": 1, "result": [RANKER]}]},
    *({"fields": {"text": "Hi"}, "responses": {"order": [{"user_id": "ann", "value": value}]}}
      for value in (["b", "a"], {"value": ["a", "b"], "rank": [2, 1]})),
])
def test_rankings_of_label_studio_and_argilla(record, tmp_path):
    (tmp_path / "export.json").write_text(json.dumps([record | {"id": 1}]))
    command = [quorum_binary(), "consensus", tmp_path / "export.json", "--out", "-", "--method", "copeland"]
    [row] = csv.DictReader(subprocess.check_output(command, text=True).splitlines())
    assert json.loads(row["label"]) == [["b"], ["a"]]
