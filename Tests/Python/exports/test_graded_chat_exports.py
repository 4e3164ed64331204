"""Exports that keep rows by their labels: the graded chats themselves, and pairs of them."""

import json
import subprocess
from collections import Counter

import datasets
import pytest

from support.desk import Team
from support.exports import LabeledProject, files_of, lineage_of, manifest_of
from support.forms import choice
from support.gate import sentence
from support.graded_chats import CHAT, ONLY_TRAIN, TOOLS, VERDICT, Graded, agent_run, rows_of, telltale_replies, turn
from support.planning import Project
from support.program import quorum_binary
from support.server import wait_for

PASSING = ["--keep", "verdict=pass"]
TWO_TEXTS = [{"name": "prompt"}, {"name": "response"}]


def skipped(folder):
    return {each["reason"]: each["rows"] for each in manifest_of(folder).get("skipped", [])}


def replies(graded, question="verdict"):
    """Rows from triples of a prompt, a response and its answer."""
    return [{"prompt": prompt, "response": response, question: answer} for prompt, response, answer in graded]


@pytest.fixture(scope="module")
def runs(site):
    """Ten orders, each with a passing and a failing run."""
    rows = [
        {"messages": agent_run(order, f"{verdict} {order}", f"{verdict}{order}"), "tools": TOOLS, "verdict": verdict}
        for verdict in ("pass", "fail") for order in range(10)]
    return Graded(site, rows).freeze(ratios={"train": 0.6, "validation": 0.2, "test": 0.2})


def test_chat_writes_the_passing_chats_turn_for_turn(runs, tmp_path):
    out = tmp_path / "sft"
    runs.rows("chat", out, *PASSING)
    rows = datasets.load_dataset(str(out), split="all", cache_dir=str(tmp_path / "cache"))
    chats = sorted((row["messages"] for row in rows), key=lambda chat: chat[-1]["content"])
    assert chats == [agent_run(order, f"pass {order}", f"pass{order}") for order in range(10)]
    assert all(json.loads(row["tools"]) == TOOLS for row in rows)
    manifest = manifest_of(out)
    assert (manifest["options"]["filter"]["keep"], manifest["filtered"]) == (["verdict=pass"], 10)
    assert manifest["gate"]["verdict"] == "pass" and "warnings" not in manifest
    card = (out / "README.md").read_text()
    assert "text-generation" in card and "The chats are those with `verdict=pass`." in card


@pytest.mark.slow
def test_chat_without_keep_teaches_the_verdict_and_warns_outside_its_files(runs, tmp_path):
    implied = runs.export("chat", tmp_path / "implied")
    named = runs.export("chat", tmp_path / "named", "--question", "verdict")
    assert "--keep verdict=pass" in implied.stderr and "warning" not in named.stderr
    assert files_of(tmp_path / "implied") == files_of(tmp_path / "named")
    assert {row["messages"][-1]["content"] for row in rows_of(tmp_path / "named")} == {"pass", "fail"}
    filtered = runs.rows("chat", tmp_path / "filtered", "--question", "verdict", "--keep", "verdict=fail")
    assert [row["messages"][-1]["content"] for row in filtered] == ["fail"] * 10


@pytest.mark.slow
def test_rows_chosen_by_label_get_no_agreement_coefficient(site, tmp_path):
    project = Project(site, kind="form", labels=[], form={"fields": TWO_TEXTS, "questions": [VERDICT]}, policy="2/3")
    rows = [{"id": f"t{n}", "prompt": sentence(n), "response": sentence((n, "reply"))} for n in range(20)]
    project.send(rows, "replies")
    votes = [
        {"id": f"t{n}", "annotator": name, "verdict": "pass" if n % 2 else "fail"}
        for n in range(20) for name in ("first", "second")]
    project.send(votes, "answers", {"as": "annotations"})
    project.call("POST", "versions", {"ratios": ONLY_TRAIN})
    labeled = LabeledProject(site.data, str(project.id), "")
    for name, options in (("all", []), ("kept", PASSING)):
        result = labeled.export("jsonl", tmp_path / name, *options, *site.options)
        assert result.returncode == 0, result.stderr
    assert "alpha, nominal | 1" in (tmp_path / "all/README.md").read_text()
    card = (tmp_path / "kept/README.md").read_text()
    assert "alpha, nominal" not in card and "rows that were chosen by their labels" in card
    assert "labels.agreement" not in (tmp_path / "kept/croissant.json").read_text()


@pytest.mark.slow
def test_style_chats_needs_no_condition(runs, tmp_path):
    assert [len(row["messages"]) for row in runs.rows("chat", tmp_path / "all", "--style", "chats")] == [5] * 20


@pytest.mark.slow
def test_keep_filters_a_general_format(runs, tmp_path):
    assert [row["verdict"] for row in runs.rows("jsonl", tmp_path / "rows", "--keep", "verdict=fail")] == ["fail"] * 10


@pytest.mark.slow
@pytest.mark.parametrize("format, options, advice", [
    ("chat", ["--keep", "verdict=passed"], "choose from pass, fail"),
    ("jsonl", ["--keep", "grade=pass"], "choose one of verdict"),
    ("jsonl", [*PASSING, "--keep", "verdict=fail"], "no example has verdict=fail, verdict=pass"),
    ("chat", ["--style", "chats", "--question", "verdict"], "leave out the style or --question"),
    ("preference", [], "--keep QUESTION=LABEL"),
    ("preference", ["--keep", "verdict=pass|fail"], "(with: 20, without: 0)"),
])
def test_unfit_options_are_explained(runs, tmp_path, format, options, advice):
    result = runs.export(format, tmp_path / "out", *options)
    assert result.returncode != 0 and advice in result.stderr and not (tmp_path / "out").exists()


@pytest.mark.slow
def test_pairs_share_their_turns_whatever_the_call_ids(runs, tmp_path):
    out = tmp_path / "pairs"
    rows = sorted(runs.rows("preference", out, *PASSING), key=lambda row: row["chosen"][0]["content"])
    assert [(row["prompt"], row["chosen"], row["rejected"]) for row in rows] == [
        (agent_run(n, "", f"pass{n}")[:-1], [turn("assistant", f"pass {n}")], [turn("assistant", f"fail {n}")])
        for n in range(10)]
    lines = lineage_of(out)
    assert {(line["id"], line["rejected"]["id"]) for line in lines} == {(row["id"], row["rejected_id"]) for row in rows}
    for line in lines:
        answers = [json.loads(side["annotations"][0]["answer"]) for side in (line, line["rejected"])]
        assert answers == [{"verdict": "pass"}, {"verdict": "fail"}]
    assert skipped(out) == {} and json.loads(rows[0]["tools"]) == TOOLS


@pytest.mark.slow
def test_api_offers_and_exports_kept_chats(runs):
    options = runs.call("lead", "GET", f"{runs.path}/export-options")
    assert [each["name"] for each in options["formats"] if each["writes_chats"]] == ["chat", "preference"]
    assert options["filters"] == [{"question": "verdict", "answers": ["pass", "fail"]}]
    exports = f"{runs.path}/versions/v1/exports"
    job = runs.call("lead", "POST", exports, {"format": "preference", "keep": ["verdict=pass"] * 2})
    assert job["options"]["keep"] == ["verdict=pass"]

    def is_done():
        jobs = runs.call("lead", "GET", f"{runs.path}/version-jobs")["jobs"]
        return any(each["id"] == job["id"] and each["state"] == "done" for each in jobs)

    wait_for(is_done, "the export")
    assert runs.call("lead", "GET", f"{exports}/{job['export_name']}")["rows"] == 10
    assert "notes" not in job and "verdict=pass" in runs.call("lead", "POST", exports, {"format": "chat"})["notes"][0]
    with pytest.raises(AssertionError, match="choose from pass, fail"):
        runs.call("lead", "POST", exports, {"format": "chat", "keep": ["verdict=good"]})


@pytest.mark.slow
def test_chats_stay_whole_and_lose_the_graders_fields(site, tmp_path):
    ends_with_user = [turn("user", "Hi"), turn("assistant", "Hello") | {"weight": 0}, turn("user", "Bye")]
    chats = [ends_with_user, [turn("user", "Anybody there?")], [turn("assistant", "Welcome")]]
    rows = [{"messages": chat, "goal": "Greet.", "verdict": "pass"} for chat in chats]
    graded = Graded(site, rows, [*CHAT, {"name": "goal"}]).freeze()
    [row] = graded.rows("chat", tmp_path / "sft", *PASSING)
    written = [{key: value for key, value in each.items() if value is not None} for each in row["messages"]]
    assert written == ends_with_user
    assert skipped(tmp_path / "sft") == {"no reply": 1, "no prompt": 1}
    warnings = " ".join(manifest_of(tmp_path / "sft")["warnings"])
    assert all(part in warnings for part in ("ends with the user", "weight 0", "without these fields: goal"))


@pytest.mark.slow
def test_prompt_and_reply_in_two_fields_with_a_rating(site, tmp_path):
    rows = replies([("One?", "1", 5), ("Two?", "2", 4), ("Two?", "3", 1)], "score")
    fields = [{"name": "system"}, *TWO_TEXTS, {"name": "reference_answer"}]
    rows = [row | {"system": "Count.", "reference_answer": "Secret"} for row in rows]
    graded = Graded(site, rows, fields, [{"name": "score", "kind": "rating"}]).freeze()
    assert [row["messages"] for row in graded.rows("chat", tmp_path / "sft", "--keep", "score>=4")] == [
        [turn("system", "Count."), turn("user", prompt), turn("assistant", reply)]
        for prompt, reply in [("One?", "1"), ("Two?", "2")]]
    [pair] = graded.rows("preference", tmp_path / "pairs", "--keep", "score>=4")
    assert (pair["chosen"], pair["rejected"]) == ([turn("assistant", "2")], [turn("assistant", "3")])


@pytest.mark.slow
def test_a_condition_chooses_among_several_replies(site, tmp_path):
    fields = [{"name": name} for name in ("prompt", "reply_a", "reply_b")]
    questions = [choice("good_b", about="reply_b"), choice("good_a", about="reply_a"), choice("hard")]
    row = {"prompt": "Hi", "reply_a": "A", "reply_b": "B", "good_a": "no", "good_b": "yes", "hard": "no"}
    graded = Graded(site, [row], fields, questions).freeze()
    [row] = graded.rows("chat", tmp_path / "b", "--keep", "good_b=yes")
    assert row["messages"] == [turn("user", "Hi"), turn("assistant", "B")]
    assert "say which field" in graded.export("chat", tmp_path / "which", "--keep", "hard=no").stderr


@pytest.mark.slow
@pytest.mark.parametrize("about, last_replies", [(None, ["4", "6"]), ("messages", ["4", "5"])])
def test_reply_beside_a_chat_is_not_added_to_a_finished_one(site, tmp_path, about, last_replies):
    chats = [("2+2?", ["4"], "4"), ("2+3?", ["5"], "The right answer is 5."), ("3+3?", [], "6")]
    rows = [
        {"messages": [turn("user", prompt), *(turn("assistant", text) for text in said)], "answer": answer}
        for prompt, said, answer in chats]
    questions = [VERDICT | {"about": about}]
    graded = Graded(site, [row | {"verdict": "pass"} for row in rows], [*CHAT, {"name": "answer"}], questions).freeze()
    rows = graded.rows("chat", tmp_path / "sft", *PASSING)
    assert [[each["content"] for each in row["messages"][1:]] for row in rows] == [[text] for text in last_replies]
    assert sum(skipped(tmp_path / "sft").values()) == 1


@pytest.mark.slow
def test_project_of_one_kind_whose_texts_are_chats(site, tmp_path):
    team = Team(site, ["ann"], 0, labels=["pass", "fail"])
    rows = [{"text": json.dumps(agent_run(1, label)), "label": label} for label in ("pass", "fail")]
    team.import_table("".join(json.dumps(row) + "\n" for row in rows), "filename=a.jsonl&as=annotations&author=ann")
    team.call("lead", "POST", f"{team.path}/versions", {"ratios": ONLY_TRAIN})
    formats = team.call("lead", "GET", f"{team.path}/export-options")["formats"]
    assert [each["name"] for each in formats if each["writes_chats"]] == ["chat", "preference"]
    export = LabeledProject(site.data, str(team.id), "").export
    for name, options in {"chat": [], "preference": [], "grader": ["--question", "label"]}.items():
        result = export(name.replace("grader", "chat"), tmp_path / name, "--keep", "label=pass", *options)
        assert result.returncode == 0, result.stderr
    assert [row["messages"] for row in rows_of(tmp_path / "chat")] == [agent_run(1, "pass")]
    assert [row["rejected"] for row in rows_of(tmp_path / "preference")] == [[turn("assistant", "fail")]]
    assert [len(row["messages"]) for row in rows_of(tmp_path / "grader")] == [3]
    assert "--keep label=pass" in export("chat", tmp_path / "implied").stderr
    exports = f"{team.path}/versions/v1/exports"
    assert "label=pass" in team.call("lead", "POST", exports, {"format": "chat"})["notes"][0]
    assert "notes" not in team.call("lead", "POST", exports, {"format": "chat", "question": "label"})


@pytest.mark.slow
def test_texts_that_are_no_chats_need_no_warning(site, tmp_path):
    team = Team(site, ["ann"], 0, labels=["pass", "fail"])
    team.import_table('{"text": "Hello", "label": "pass"}\n', "filename=a.jsonl&as=annotations&author=ann")
    team.call("lead", "POST", f"{team.path}/versions", {"ratios": ONLY_TRAIN})
    assert "notes" not in team.call("lead", "POST", f"{team.path}/versions/v1/exports", {"format": "chat"})
    result = LabeledProject(site.data, str(team.id), "").export("preference", tmp_path / "p", "--keep", "label=pass")
    assert "none of its examples is a chat" in result.stderr


@pytest.mark.slow
def test_each_reply_is_in_at_most_one_pair(site_on_each_database, tmp_path):
    # More rows than a page has, so that partners come from other pages. One word gives each verdict away, which
    # must not stop the export, because the verdicts are not written.
    many = [("Many?", f"{verdict} {n}", verdict) for n, verdict in enumerate(["pass"] * 250 + ["fail"] * 220)]
    others = [("Alone?", "Yes", "pass"), ("Same?", "Yes", "pass"), ("Same?", "Yes", "fail")]
    graded = Graded(site_on_each_database, replies(many + others), TWO_TEXTS).freeze()
    formats = graded.call("lead", "GET", f"{graded.path}/export-options")["formats"]
    assert any(each["name"] == "preference" for each in formats)
    rows = graded.rows("preference", tmp_path / "pairs", *PASSING)
    assert {(row["prompt"], row["chosen"][:4], row["rejected"][:4]) for row in rows} == {("Many?", "pass", "fail")}
    uses = Counter(row[side] for row in rows for side in ("chosen", "rejected"))
    assert (len(rows), max(uses.values()), skipped(tmp_path / "pairs")) == (220, 1, {"no partner": 33})


@pytest.mark.slow
def test_pairs_first_differ_in_a_reply_and_share_as_much_as_they_can(site, tmp_path):
    def chat(*texts):
        return [turn(("user", "assistant")[number % 2], text) for number, text in enumerate(texts)]

    chats = [
        (chat("Hi", "Go away"), "fail"),
        (chat("Hi", "Hello", "2+2?", "5"), "fail"),
        (chat("Hi", "Hello", "2+2?", "4"), "pass"),
        (chat("Hey", "Hello", "3+3?", "6"), "pass"),
        (chat("Hey", "Hello", "4+4?", "9"), "fail"),
        (chat("Help", "With what?", "Maths", "Sure"), "pass"),
        (chat("Help", "No"), "fail"),
    ]
    graded = Graded(site, [{"messages": turns, "verdict": verdict} for turns, verdict in chats]).freeze()
    rows = graded.rows("preference", tmp_path / "pairs", *PASSING)
    texts = [[[each["content"] for each in row[part]] for part in ("prompt", "chosen", "rejected")] for row in rows]
    assert texts == [[["Hi", "Hello", "2+2?"], ["4"], ["5"]], [["Help"], ["With what?", "Maths", "Sure"], ["No"]]]
    assert skipped(tmp_path / "pairs") == {"no partner": 3}
    assert "In 1 of the rows, the chats go on" in manifest_of(tmp_path / "pairs")["warnings"][0]


def test_pairs_need_one_split_and_two_answers(site, tmp_path):
    rows = replies([("A?", "1", "pass"), ("A?", "2", "fail"), ("B?", "3", "pass"), ("B?", "4", "fail")])
    rows += replies([("B?", "5", None)])
    for row in rows:
        row |= {"split": "test" if row["response"] == "4" else "train", "group": row["response"], "safe": "yes"}
    graded = Graded(site, rows, TWO_TEXTS, [choice("safe"), VERDICT | {"optional": True}]).freeze(keep_splits=True)
    pairs = graded.rows("preference", tmp_path / "p", *PASSING)
    assert [(row["chosen"], row["rejected"]) for row in pairs] == [("1", "2")]
    assert (skipped(tmp_path / "p"), manifest_of(tmp_path / "p")["filtered"]) == ({"partner in another split": 2}, 1)


@pytest.mark.slow
@pytest.mark.parametrize("prompt, split, advice", [
    ("A?", "test", "2 chats could be paired, but each is in another split"),
    ("B?", "train", "must first differ in a turn of the assistant"),
])
def test_export_without_pairs_names_the_cause(site, tmp_path, prompt, split, advice):
    first, second = replies([("A?", "1", "pass"), (prompt, "2", "fail")])
    rows = [first | {"split": "train", "group": "first"}, second | {"split": split, "group": "second"}]
    result = Graded(site, rows, TWO_TEXTS).freeze(keep_splits=True).export("preference", tmp_path / "p", *PASSING)
    assert result.returncode != 0 and advice in result.stderr


@pytest.mark.slow
def test_label_leakage_stops_a_grader_and_is_shown_as_omitted_for_chats(site, tmp_path):
    graded = Graded(site, telltale_replies(60), TWO_TEXTS).freeze()
    assert "leakage.target" in graded.export("chat", tmp_path / "grader", "--question", "verdict").stderr
    named = graded.export("chat", tmp_path / "named", "--style", "chats", "--fail-on", "leakage.target")
    assert "stopped the export: leakage.target" in named.stderr and not (tmp_path / "grader").exists()
    result = graded.export("chat", tmp_path / "chats", "--style", "chats")
    assert result.returncode == 0 and "not run, because the rows hold no labels" in result.stderr
    assert "leakage.target" in manifest_of(tmp_path / "chats")["gate"]["omitted"]
    assert "did not run `leakage.index`" in (tmp_path / "chats/README.md").read_text()


def test_gate_stops_chats_whose_prompt_is_in_two_splits(site, tmp_path):
    rows = [
        {"messages": agent_run(n, sentence((split, n))), "verdict": "pass", "split": split, "group": f"{split}{n}"}
        for n in range(12) for split in ("train", "test")]
    result = Graded(site, rows).freeze(keep_splits=True).export("chat", tmp_path / "sft", *PASSING)
    assert "12 of 12 test prompts are also in train" in result.stderr and not (tmp_path / "sft").exists()


@pytest.mark.slow
def test_gate_checks_only_the_written_rows_and_fields(site, tmp_path):
    def row(split, prompt, reference, verdict):
        texts = {"prompt": prompt, "response": prompt[::-1], "reference": reference}
        return texts | {"split": split, "group": split, "verdict": verdict}

    rows = [row(split, sentence((split, n)), sentence(n), "pass") for split in ("train", "test") for n in range(12)]
    rows += [row(split, sentence("leak"), split, "fail") for split in ("train", "test")]
    graded = Graded(site, rows, [*TWO_TEXTS, {"name": "reference"}]).freeze(keep_splits=True)
    assert len(graded.rows("chat", tmp_path / "passing", *PASSING)) == 24
    assert "quality gate stopped" in graded.export("chat", tmp_path / "failing", "--keep", "verdict=fail").stderr


@pytest.mark.slow
def test_pair_is_a_models_if_either_label_is(site, tmp_path):
    rows = replies([("A?", "1", "pass"), ("A?", "2", "fail"), ("B?", "3", "pass")])
    graded = Graded(site, [*rows, {"prompt": "B?", "response": "4", "judge": "fail"}], TWO_TEXTS).freeze(judge="judge")
    pairs = graded.rows("preference", tmp_path / "pairs", *PASSING)
    assert [(row["rejected"], row["label_source"]) for row in pairs] == [("2", "people"), ("4", "model")]
    assert lineage_of(tmp_path / "pairs")[1]["rejected"]["prediction"]["model"] == "judge"


def test_erasing_the_rejected_task_counts_against_the_export(site, tmp_path):
    rows = replies([("A?", "1", "pass"), ("A?", "2", "fail"), ("B?", "3", "pass"), ("B?", "4", "fail")])
    graded = Graded(site, [row | {"group": f"g{row['response']}"} for row in rows], TWO_TEXTS).freeze()
    graded.rows("preference", tmp_path / "before", *PASSING)
    graded.call("lead", "POST", f"{graded.path}/erasures", {"speaker": "g2", "confirm": True})
    command = [quorum_binary(), "version", "exports", "v1", "--project", str(graded.id), "--data", site.data, "--json"]
    record = json.loads(subprocess.run(command, capture_output=True, check=True).stdout)
    assert (record["examples"], record["erased"]) == (4, 1)
    assert [row["rejected"] for row in graded.rows("preference", tmp_path / "after", *PASSING)] == ["4"]


@pytest.mark.slow
def test_correction_is_paired_with_its_original(site, tmp_path):
    rows = replies([("A?", "Teh cat", "The cat"), ("B?", "A dog\n", "A dog"), ("C?", "a bird", "A bird")], "better")
    graded = Graded(site, rows, TWO_TEXTS, [{"name": "better", "kind": "text", "prefill": "response"}]).freeze()
    pairs = graded.rows("preference", tmp_path / "pairs")
    assert [(row["prompt"], row["chosen"], row["rejected"]) for row in pairs] == [
        ("A?", "The cat", "Teh cat"), ("C?", "A bird", "a bird")]
    assert skipped(tmp_path / "pairs") == {"unchanged text": 1}


@pytest.mark.slow
def test_comparison_stays_the_implied_question_beside_a_correction(site, tmp_path):
    fields = [{"name": name} for name in ("prompt", "first", "second")]
    questions = [
        {"name": "better", "kind": "pairwise", "options": ["first", "second"]},
        {"name": "edited", "kind": "text", "prefill": "first"}]
    row = {"prompt": "Hi", "first": "1", "second": "2", "better": "b", "edited": "One"}
    graded = Graded(site, [row], fields, questions).freeze()
    for name, options in {"implied": [], "kept": ["--keep", "better=b"]}.items():
        assert [row["chosen"] for row in graded.rows("preference", tmp_path / name, *options)] == ["2"]


@pytest.mark.slow
def test_runs_of_a_benchmark_import_with_their_rewards(site, tmp_path):
    """Such a file names no annotator, and its `task_id` is the benchmark's own."""
    runs = [{"task_id": n // 2, "reward": float(n % 2), "traj": agent_run(n // 2, f"Reply {n}")} for n in range(6)]
    (tmp_path / "runs.json").write_text(json.dumps(runs))
    graded = Graded(site, [], [{"name": "traj", "type": "chat"}], [choice("reward", labels=["0", "1"])])
    options = ["--as", "annotations", "--author", "benchmark", "--group", "task_id"]
    where = ["--project", str(graded.id), "--data", site.data]
    subprocess.run([quorum_binary(), "import", tmp_path / "runs.json", *options, *where], check=True)
    rows = graded.freeze().rows("chat", tmp_path / "sft", "--keep", "reward=1")
    assert [row["messages"] for row in rows] == [run["traj"] for run in runs if run["reward"] == 1]
