"""Votes as other tools export them and people keep them give the same labels."""

import csv
import json

import pandas
import pytest

from support.consensus import run, simulate

VOTES, _ = simulate(71, tasks=40, workers=5, answers=(3, 5))
NUMBERS = {task: place for place, task in enumerate(sorted(VOTES.task.unique()), 1)}
PEOPLE = {worker: place for place, worker in enumerate(sorted(VOTES.worker.unique()), 1)}
LABELS = sorted(VOTES.label.unique())
RATINGS = VOTES.assign(label=VOTES.label.map(LABELS.index) + 1)


def rows():
    """What each answer says: task, its number, worker, their number, label."""
    for vote in VOTES.itertuples():
        yield vote.task, NUMBERS[vote.task], vote.worker, PEOPLE[vote.worker], vote.label


def save(path, table, **options):
    pandas.DataFrame(table).to_csv(path, index=False, **options)


def toloka(path):
    save(path, [
        {"INPUT:image": f"https://example.com/{task}", "OUTPUT:result": label, "GOLDEN:result": None, "HINT:text": None,
         "ASSIGNMENT:link": "", "ASSIGNMENT:task_id": task, "ASSIGNMENT:assignment_id": f"{number}-{who}",
         "ASSIGNMENT:worker_id": worker, "ASSIGNMENT:status": "APPROVED", "ASSIGNMENT:started": "2026-01-01T10:00:00"}
        for task, number, worker, who, label in rows()] + [
        {"ASSIGNMENT:task_id": next(iter(NUMBERS)), "ASSIGNMENT:worker_id": f"cheat {place}", "OUTPUT:result": "x",
         "ASSIGNMENT:status": "REJECTED"} for place in range(9)], sep="\t")
    return "9 answers are left out: rejected"


def mechanical_turk(path):
    save(path, [
        {"HITId": task, "HITTypeId": "T", "Title": "Mood", "AssignmentId": f"{number}-{who}", "WorkerId": worker,
         "AssignmentStatus": "Approved", "WorkTimeInSeconds": 12, "Input.text": f"Text {number}"}
        | {f"Answer.mood.{choice}": str(choice == label).lower() for choice in LABELS}
        for task, number, worker, who, label in rows()], quoting=csv.QUOTE_ALL)


def mechanical_turk_forms(path):
    save(path, [
        {"HITId": task, "WorkerId": worker, "AssignmentStatus": "Approved", "Input.text": f"Text {number}",
         "Answer.taskAnswers": json.dumps([{"mood": {"label": label}}])}
        for task, number, worker, who, label in rows()], quoting=csv.QUOTE_ALL)


def appen(path):
    save(path, [
        {"_unit_id": task, "_created_at": "1/2/2026 10:00:00", "_golden": "false", "_id": f"{number}{who}",
         "_tainted": "false", "_trust": 0.9, "_worker_id": worker, "_country": "NLD", "mood": label,
         "mood_gold": None, "text": f"Text {number}"} for task, number, worker, who, label in rows()] + [
        {"_unit_id": next(iter(NUMBERS)), "_tainted": "true", "_worker_id": f"cheat {place}", "mood": "x"}
        for place in range(9)])
    return "9 answers are left out: from workers"


def label_studio(path):
    def annotation(worker, label, **more):
        return {"id": 1, "completed_by": {"email": worker}, "was_cancelled": False, "lead_time": 3.5, "result": [
            {"from_name": "mood", "to_name": "text", "type": "choices", "value": {"choices": [label]}}]} | more

    tasks = []
    for task, votes in VOTES.groupby("task", sort=False):
        answers = [annotation(vote.worker, vote.label) for vote in votes.itertuples()]
        answers.append(annotation("somebody", "x", was_cancelled=True))
        answers.append(annotation("somebody else", "x", result=[]))
        tasks.append({"id": NUMBERS[task], "data": {"text": f"Text {task}"}, "annotations": answers, "predictions": []})
    path.write_text(json.dumps(tasks))
    return "40 answers are left out: skipped"


def label_studio_rows(path):
    save(path, [
        {"annotation_id": f"{number}{who}", "annotator": worker, "created_at": "2026-01-01T10:00:00Z", "id": number,
         "lead_time": 3.5, "mood": label, "text": f"Text {number}", "updated_at": "2026-01-01T10:00:00Z",
         "was_cancelled": "False"} for task, number, worker, who, label in rows()], quoting=csv.QUOTE_NONNUMERIC)


def prodigy(path):
    lines = []
    for _task, number, worker, _, label in rows():
        lines.append({"text": f"Text {number}", "_input_hash": number, "_task_hash": -number, "accept": [label],
                      "options": [{"id": choice, "text": choice} for choice in LABELS], "answer": "accept",
                      "_view_id": "choice", "_annotator_id": worker, "_session_id": worker})
    lines += [lines[0] | {"_annotator_id": f"{answer} {place}", "accept": ["x"], "answer": answer}
              for answer in ("reject", "ignore") for place in range(9)]
    path.write_text("".join(json.dumps(line) + "\n" for line in lines))
    return "9 answers are left out: rejected"


def a_column_a_worker(path):
    wide = VOTES.pivot(index="task", columns="worker", values="label")
    wide.columns = [f"rater_{place}" for place in range(1, 6)]
    wide.reset_index().to_csv(path, index=False)


TOOLS = {"toloka.tsv": toloka, "mturk.csv": mechanical_turk, "forms.csv": mechanical_turk_forms, "appen.csv": appen,
         "studio.json": label_studio, "studio.csv": label_studio_rows, "prodigy.jsonl": prodigy,
         "wide.csv": a_column_a_worker}


def labels(path, *options):
    """Each task's label and votes, by the tasks' order."""
    done = run(path, "--out", path.with_suffix(".labels.csv"), *options)
    table = pandas.read_csv(path.with_suffix(".labels.csv"), dtype=str, keep_default_na=False)
    names = {str(number): task for task, number in NUMBERS.items()}
    keys = [names.get(task.removeprefix("prodigy-"), task) for task in table.task]
    return dict(zip(keys, zip(table.label, table.votes, strict=True), strict=True)), done.stdout


def plain_labels(votes, folder):
    save(folder / "plain.csv", votes)
    return labels(folder / "plain.csv")[0]


@pytest.fixture(scope="module")
def expected(tmp_path_factory):
    return plain_labels(VOTES, tmp_path_factory.mktemp("votes"))


@pytest.fixture(scope="module")
def expected_ratings(tmp_path_factory):
    return plain_labels(RATINGS, tmp_path_factory.mktemp("ratings"))


@pytest.mark.parametrize("name", TOOLS)
def test_exports_give_the_labels_of_their_votes(tmp_path, expected, name):
    note = TOOLS[name](tmp_path / name)
    found, said = labels(tmp_path / name)
    assert found == expected and (note or "") in said


@pytest.mark.slow
def test_options_name_columns_of_any_name(tmp_path, expected):
    save(tmp_path / "odd.csv", VOTES.set_axis(["aufgabe", "person", "urteil"], axis=1))
    assert "--task COLUMN" in run(tmp_path / "odd.csv", "--out", tmp_path / "o.csv", expect=2).stderr
    named = ["--task", "aufgabe", "--worker", "person", "--label", "urteil"]
    assert labels(tmp_path / "odd.csv", *named)[0] == expected
    wide = VOTES.pivot(index="task", columns="worker", values="label").set_axis(list("vwxyz"), axis=1)
    wide.reset_index().to_csv(tmp_path / "wide.csv", index=False)
    assert labels(tmp_path / "wide.csv", "--worker", "v,w,x,y,z")[0] == expected


@pytest.mark.slow
@pytest.mark.parametrize("change", [
    lambda table: table.to_csv(index=False, sep=";", decimal=","),
    lambda table: table.rename(columns=str.upper).to_csv(index=False, sep="\t"),
    lambda table: "﻿" + table.to_csv(index=False, lineterminator="\r\n"),
    lambda table: table.assign(label=[f"{label:.{place % 3}f}" for place, label in enumerate(table.label)]).to_csv(),
    lambda table: table.to_csv(),
])
def test_ratings_saved_in_other_ways_give_the_same_labels(tmp_path, expected_ratings, change):
    (tmp_path / "again.csv").write_text(change(RATINGS.astype({"label": float})))
    assert labels(tmp_path / "again.csv")[0] == expected_ratings


@pytest.mark.slow_variants
@pytest.mark.parametrize(("numbers", "tasks"), [
    (["1.0", "2.0", "10.0"], ["1", "2", "10"]), (["1.0E+00", "2.0E+00", "1.0E+01"], ["1", "2", "10"]),
    (["１", "2", "10"], ["1", "2", "10"]), (["001", "002", "010"], ["001", "002", "010"]),
    (["12e4", "7", "8"], ["12e4", "7", "8"]), (["1.5", "2", "3"], ["1.5", "2", "3"]),
])
def test_numbers_of_tasks_are_whole_but_codes_are_codes(tmp_path, numbers, tasks):
    rows = "".join(f"{number},{who},x\n" for number in numbers for who in "ab")
    (tmp_path / "votes.csv").write_text("task,worker,label\n" + rows)
    run(tmp_path / "votes.csv", "--out", tmp_path / "labels.csv")
    assert sorted(pandas.read_csv(tmp_path / "labels.csv", dtype=str).task) == sorted(tasks)


@pytest.mark.slow
def test_a_question_among_several_is_named(tmp_path):
    def chosen(control, label):
        return {"from_name": control, "type": "choices", "value": {"choices": [label]}}

    tasks = [{"id": 1, "data": {"text": "x"}, "annotations": [
        {"completed_by": who, "result": [chosen("mood", "good"), chosen("topic", "news")]} for who in (1, 2)]}]
    (tmp_path / "two.json").write_text(json.dumps(tasks))
    assert "choose the control with --label" in run(tmp_path / "two.json", "--out", "-", expect=2).stderr
    assert "1,news,2,2" in run(tmp_path / "two.json", "--out", "-", "--label", "topic").stdout


def test_rows_without_an_answer_are_no_votes(tmp_path):
    (tmp_path / "votes.csv").write_text("task,worker,label\nt,a,x\nt,b,\nt,c,x\n")
    found, said = labels(tmp_path / "votes.csv")
    assert found == {"t": ("x", "2")} and "1 row without an answer left out" in said
