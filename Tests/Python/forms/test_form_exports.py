"""Exporting, checking and scoring the frozen version of a form."""

import json
import subprocess

import datasets
import mlcroissant
import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.export_page import choose_format
from support.exports import LabeledProject, lineage_of, manifest_of
from support.forms import FormTeam, choice
from support.frozen_forms import Frozen, alarms
from support.gate import sentence
from support.measure import measure, values
from support.pictures import encoded, scene
from support.program import quorum_binary
from support.recordings import recording
from support.rewordings import TEST, TRAIN, reworded, texts

SYSTEM = " ".join(sentence(("system", line)) for line in range(8))
CALL = {"id": "1", "type": "function", "function": {"name": "look", "arguments": "{}"}}
CHAT = [{"name": "dialog", "type": "chat"}, {"name": "replies", "list": True}]
BETTER = {"name": "better", "kind": "pairwise"}


def chat(prompt, replies):
    dialog = [
        {"role": "system", "content": SYSTEM}, {"role": "user", "content": sentence(prompt)},
        {"role": "assistant", "content": "", "tool_calls": [CALL]}, {"role": "tool", "content": "4"},
    ]
    return {"dialog": dialog, "replies": [sentence((replies, side)) for side in "ab"], "origin": "web"}


@pytest.fixture(scope="module")
def replies(site):
    questions = [
        choice("safe"), BETTER | {"when": {"safe": ["yes"]}},
        {"name": "clarity", "kind": "rating", "each": "replies", "tolerance": 1}, {"name": "best", "kind": "text"},
        {"name": "note", "kind": "text", "match": "none", "optional": True},
    ]

    def answer(row, person):
        given = {"clarity": [4, 1 + person], "best": f"Reply {row}", "note": f"By {person}"}
        return given | ({"safe": "no"} if row % 2 else {"safe": "yes", "better": "b"})

    return Frozen(site, questions, [chat(n, n) for n in range(8)], answer, CHAT, people=2)


@pytest.mark.slow
@pytest.mark.parametrize("format", ["parquet", "jsonl"])
def test_each_field_and_question_is_a_typed_column(replies, format, tmp_path):
    out = tmp_path / "out"
    first, second, *_ = replies.load(format, out, "--columns", "all")
    assert first["dialog"][2] == {"role": "assistant", "content": "", "tool_calls": [CALL]}
    expected = {
        "replies": chat(0, 0)["replies"], "safe": "yes", "safe_support": 2, "better": "b", "clarity_votes": [2, 2],
        "clarity_mean": [4, 1.5], "note": ["By 0", "By 1"], "safe_soft_label": [1, 0], "origin": "web",
    }
    assert {name: first[name] for name in expected} == expected
    assert (second["better"], second["better_votes"]) == (None, None)
    assert "dialog" not in first["metadata"]
    card = (out / "README.md").read_text()
    assert "`best` were not written blind" in card and "safe: Krippendorff" in card and "best: Kripp" not in card
    assert "ratings that match `clarity`, from which they may differ by up to 1" in card
    assert "Quality gate: passed (it ran only `leakage` checks)" in card
    assert [each["name"] for each in lineage_of(out)[1]["questions"]] == ["safe", "clarity", "clarity", "best"]
    assert len(list(mlcroissant.Dataset(out / "croissant.json").records("train"))) == 4
    assert manifest_of(out)["gate"]["verdict"] == "pass"
    assert alarms(out) == {}


@pytest.mark.slow
@pytest.mark.parametrize("format", ["csv", "arrow", "webdataset"])
def test_other_general_formats_load_and_are_measured_by_question(replies, format, tmp_path):
    assert len(replies.load(format, tmp_path / "out", "--fail-on", "none")) == 4
    report = measure(tmp_path / "out", "--checks", "stats.labels")
    assert list(values(report, "stats.labels")["questions"]) == ["safe", "better", "clarity"]


def test_formats_of_one_label_take_a_question(replies, tmp_path):
    pair = replies.load("preference", tmp_path / "pairs")[0]
    assert [turn["role"] for turn in pair["prompt"]] == ["system", "user", "assistant", "tool"]
    assert [pair[side][0]["content"] for side in ("rejected", "chosen")] == chat(0, 0)["replies"]
    assert manifest_of(tmp_path / "pairs")["skipped"] == [{"reason": "question not asked", "rows": 4}]
    messages = replies.load("chat", tmp_path / "chat", "--question", "best")[0]["messages"]
    assert messages[:-1] == pair["prompt"] and messages[-1]["content"] == "Reply 0"
    assert replies.load("sklearn", tmp_path / "table", "--question", "safe")["target"] == [0, 1, 0, 1]
    assert "--question: safe, better, best" in replies.export("chat", tmp_path / "no").stderr
    assert "several labels" in replies.export("csv", tmp_path / "no", "--question", "clarity").stderr


@pytest.mark.slow
def test_replies_keep_their_tools_and_a_finished_chat_keeps_its_turns(site, tmp_path):
    tools = [{"type": "function", "function": {"name": "look"}}]
    rows = [chat(n, n) | {"tools": tools} for n in range(4)]
    rows[1]["dialog"].append({"role": "assistant", "content": "Four"})
    questions = [BETTER, {"name": "best", "kind": "text"}]
    frozen = Frozen(site, questions, rows, lambda *_: {"better": "a", "best": "4"}, CHAT)
    assert json.loads(frozen.load("preference", tmp_path / "pairs", "--fail-on", "none")[0]["tools"]) == tools
    assert "warnings" not in manifest_of(tmp_path / "pairs")
    done = frozen.export("chat", tmp_path / "chat", "--question", "best", "--fail-on", "none")
    assert "warning: In 1 of the rows, the chat already ends" in done.stderr
    reply, finished = map(json.loads, (tmp_path / "chat/data/train.jsonl").read_text().splitlines())
    assert json.loads(reply["tools"]) == json.loads(finished["tools"]) == tools
    turns = [(turn["role"], turn["content"]) for turn in finished["messages"]]
    guidelines = frozen.call("lead", "GET", frozen.path)["guidelines"]
    assert turns[3:] == [("tool", "4"), ("assistant", "Four"), ("user", guidelines), ("assistant", "4")]


@pytest.mark.slow
@pytest.mark.parametrize("kind, row", [
    ("chat", lambda ask, n: {"chosen": ["Hi", "Hello", ask, f"Yes {n}"], "rejected": ["Hi", "Hello", ask, "No"]}),
    ("text", lambda ask, n: {"system": "Be kind.", "ask": ask, "reply": n}),
    ("text", lambda ask, n: {"instruction": "Translate.", "input": ask, "output": n}),
    ("text", lambda ask, n: {"instruction": ask, "input": "", "output": n}),
])
def test_rows_are_grouped_by_their_prompt(site, kind, row, tmp_path):
    rows = [row(ask, n) for n, ask in enumerate("aabcde")]
    fields = [{"name": name, "type": kind} for name in rows[0]]
    frozen = Frozen(site, [choice("safe")], rows, lambda *_: {"safe": "yes"}, fields)
    first, second, other = frozen.load("jsonl", tmp_path / "out", "--fail-on", "none")["group"]
    assert first == second != other


@pytest.mark.slow
def test_squad_keeps_unanswerable_questions_and_a_shared_instruction_is_no_leak(site, tmp_path):
    rules = texts(3, "rules", words=60)
    rows = [{"context": f"😀 Oslo {sentence(n)}", "question": sentence(~n), "rules": rules[n % 3]} for n in range(18)]
    questions = [choice("clear"), {"name": "found", "kind": "span", "labels": ["answer"], "when": {"clear": ["yes"]}}]
    answers = [{"clear": "yes", "found": found} for found in ([{"start": 2, "end": 6, "label": "answer"}], [])]
    frozen = Frozen(site, questions, rows, lambda row, _: [*answers, {"clear": "no"}][row % 3])
    data = frozen.load("squad", tmp_path / "squad")
    assert data["answers"][:3] == [{"text": ["Oslo"], "answer_start": [2]}] + 2 * [{"text": [], "answer_start": []}]
    assert (data[0]["question"], data[0]["context"]) == (rows[0]["question"], rows[0]["context"])
    assert frozen.load("conll", tmp_path / "conll")[0]["ner_tags"][:2] == ["O", "B-answer"]
    assert alarms(*frozen.where) == {}


@pytest.mark.parametrize("fields, row", [
    (CHAT, chat),
    (None, lambda seed, n: {"asked": sentence(seed), "rules": SYSTEM, "x": sentence((n, 1)), "y": sentence((n, 2))}),
])
def test_the_same_prompt_with_other_replies_stops_the_export(site, fields, row, tmp_path):
    frozen = Frozen(site, [BETTER], [row(n % 7, n) for n in range(8)], lambda n, _: {"better": "ab"[n % 2]}, fields)
    assert "leakage.exact_overlap: 1 of 4 test prompts" in frozen.export("preference", tmp_path / "no").stderr
    frozen.export("parquet", tmp_path / "out", "--fail-on", "none")
    assert alarms(tmp_path / "out")["leakage.exact_overlap"] == "fail"


@pytest.mark.slow
@pytest.mark.parametrize("leaks", [False, True])
def test_pictures_are_embedded_and_compared_by_content(site, leaks, tmp_path):
    files = {f"{n}.png": encoded(scene(n % 5 if leaks else n)) for n in range(6)}
    rows = [{"id": name, "group": name, "text": "Is there a cloud in this picture?", "photo": name} for name in files]
    fields = [{"name": "text"}, {"name": "photo", "type": "image"}]
    frozen = Frozen(site, [choice("cloud")], rows, lambda *_: {"cloud": "yes"}, fields, files=files)
    assert frozen.load("parquet", tmp_path / "out", "--accept", "A test")[1]["photo"].tobytes() == scene(1).tobytes()
    assert manifest_of(tmp_path / "out")["gate"]["verdict"] == ("fail" if leaks else "pass")
    path = frozen.load("jsonl", tmp_path / "lines", "--fail-on", "none")[1]["photo"]
    assert (tmp_path / "lines" / path).read_bytes() == files["1.png"]
    assert bool(alarms(tmp_path / "out")) == bool(alarms(tmp_path / "lines")) == leaks
    assert "needs a pairwise or ranking question" in frozen.export("preference", tmp_path / "no").stderr
    assert "neither this form" in frozen.export("sklearn", tmp_path / "no").stderr


@pytest.mark.slow_variants
@pytest.mark.parametrize("leaks", [False, True])
def test_a_recording_leaks_from_any_field(site, leaks, tmp_path):
    seeds = [0, 1, 2, 3, 4, 0 if leaks else 5]
    files = {f"{n}.wav": recording([f"digits/{seed}"], seed) for n, seed in enumerate(seeds)}
    rows = [{"clip": f"{n}.wav", "takes": [f"{n + 1}.wav", f"{n + 2}.wav"], "script": SYSTEM} for n in (0, 3)]
    fields = [{"name": "clip", "type": "audio"}, {"name": "takes", "type": "audio", "list": True}, {"name": "script"}]
    frozen = Frozen(site, [choice("same")], rows, lambda *_: {"same": "yes"}, fields, files=files)
    data = frozen.load("parquet", tmp_path / "out", "--accept", "A test")
    assert isinstance(data.features["clip"], datasets.Audio) and data.features["takes"].feature == datasets.Audio()
    assert [take["bytes"] for take in data.data["takes"][0].as_py()] == [files["1.wav"], files["2.wav"]]
    assert [each["check"] for each in manifest_of(tmp_path / "out")["gate"]["failures"]] == ["leakage.audio"] * leaks
    assert ("leakage.audio" in alarms(tmp_path / "out")) == leaks


@pytest.mark.slow
def test_agreement_and_scores_are_by_question(replies, tmp_path):
    report = measure(*replies.where, "--checks", "labels.agreement")
    agreement = values(report, "labels.agreement")["questions"]
    assert agreement["safe"]["values"]["krippendorff_alpha"]["nominal"] == 1
    assert agreement["clarity"]["values"]["krippendorff_alpha"]["nominal"] < 0.5 and "best" not in agreement
    replies.export("jsonl", tmp_path / "out", "--fail-on", "none")
    answer = {"safe": "yes", "better": "b"}
    for prediction in (json.dumps(answer), answer):
        lines = [json.dumps({"id": line["id"], "prediction": prediction}) for line in lineage_of(tmp_path / "out")]
        (tmp_path / "model.jsonl").write_text("\n".join(lines))
        command = [quorum_binary(), "evaluate", *replies.where, tmp_path / "model.jsonl", "--json", "-"]
        for question, accuracy in (("safe", 0.5), ("better", 1)):
            result = json.loads(subprocess.check_output([*command, "--question", question]))
            assert result["scores"][0]["value"] == accuracy
    assert (
        b"--question: safe, better, clarity, best" in subprocess.run(command, capture_output=True, check=False).stdout
    )


def test_freezing_ties_rewordings_in_any_field(site):
    posts = [reworded(text) for text in TEST[:5]] + TRAIN[:50] + TEST
    team = FormTeam(site, [choice("safe")], (), [{"name": "rules"}, {"name": "post"}], "1/1")
    team.import_rows([{"id": n, "group": n, "rules": SYSTEM, "post": text} for n, text in enumerate(posts)])
    team.import_rows([{"id": n, "annotator": "old", "safe": "yes"} for n in range(len(posts))], "&as=annotations")
    team.call("lead", "POST", f"{team.path}/versions", {"tie_rewordings": True})
    assert [tie["tasks"] for tie in team.call("lead", "GET", f"{team.path}/split-ties")["ties"]] == [10]


@pytest.mark.slow(release=True)
def test_the_pages_offer_what_fits(site, replies, new_page):
    page = new_page(site.base)
    log_in(page, "lead", f"{replies.path}/export")
    expect(page.get_by_label("The whole dataset")).to_be_checked()
    page.get_by_label("Preference tuning: better").check()
    with page.expect_download():
        page.get_by_role("button", name="Check and export").click()
    expect(page.locator("#warnings")).to_contain_text("4 (question not asked)")
    choose_format(page, "sklearn")
    expect(page.locator("[name=question] option:enabled")).to_have_text(["safe", "better"])
    page.goto(f"{site.base}{replies.path}/export?show=report&version=v1")
    expect(page.get_by_text("Question: clarity").first).to_be_attached()


def test_support_follows_a_raised_quorum(site, tmp_path):
    team = FormTeam(site, [choice("safe"), choice("kind", agree=2)], policy="1/2")
    answer = {"safe": "yes", "kind": "no"}
    task = team.vote(answer, answer)
    team.call("lead", "POST", f"{team.path}/task-actions", {"action": "more_votes", "tasks": [task["id"]]})
    team.vote(answer)
    team.call("lead", "POST", f"{team.path}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}})
    LabeledProject(site.data, str(team.id), "").export("jsonl", tmp_path / "out", "--fail-on", "none")
    [row] = datasets.load_dataset(str(tmp_path / "out"), split="train", cache_dir=str(tmp_path / "cache"))
    assert (row["safe_support"], row["kind_support"]) == (2, 3)
