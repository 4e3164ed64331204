"""`quorum predict` sends a table's whole examples, says which columns they are, and never sends a label."""

import json

import pandas as pd
import pytest

from support.gate import sentence
from support.models import ModelServer
from support.predict import (
    Predict,
    asked,
    chat_answer,
    import_file,
    import_predictions,
    prefilled_project,
    project_options,
)
from support.python_package import quorum_data

VERDICTS = "--labels=pass,fail"


@pytest.fixture
def predict(tmp_path):
    with ModelServer(lambda _: chat_answer(label="pass")) as server:
        yield Predict(server, tmp_path)


def examples(*columns: str, count: int = 6) -> list[dict]:
    return [{column: sentence((column, row)) for column in columns} for row in range(count)]


def table(predict: Predict, rows: list[dict], name: str = "rows.jsonl"):
    path = predict.out.with_name(name)
    path.write_text("".join(json.dumps(row) + "\n" for row in rows))
    return path


def sent(predict: Predict) -> list:
    return [json.loads(asked(request)) for request in predict.server.requests]


@pytest.mark.slow_variants
@pytest.mark.parametrize("count", [1, 6])
def test_all_parts_of_an_example_are_sent_and_named(predict, count):
    layouts = [
        ("prompt", "response"), ("question", "answer"), ("query", "response"), ("premise", "hypothesis"),
        ("instruction", "input", "output"), ("system", "Prompt", "Completion"), ("question", "context", "answer"),
        ("sentence1", "sentence2"), ("article", "summary"), ("en", "de"), ("prompt", "chosen", "rejected")]
    tables = {f"{'-'.join(columns)}.jsonl": examples(*columns, count=count) for columns in layouts}
    paths = [table(predict, [row | {"origin": "web"} for row in rows], name) for name, rows in tables.items()]
    done = predict.run(*paths, VERDICTS)
    rows = [row for own in tables.values() for row in own]

    assert done.returncode == 0 and sent(predict) == rows
    for name, columns in zip(tables, layouts, strict=True):
        assert f"{name}: the model gets {', '.join(map(repr, columns))}, but not 'origin'" in done.stderr
    assert [json.loads(row["example"]) for row in predict.rows] == rows


@pytest.mark.slow
@pytest.mark.parametrize("row", [
    lambda n: {"question": f"What is {n} + {n}?", "answer": 2 * n},
    lambda n: {"question": sentence(n), "model_answer": f"In {1990 + n}"},
    lambda n: {"prompt": sentence(n), "response": sentence("refusal")},
    lambda n: {"article": sentence(n), "summary": sentence(("summary", n))},
    lambda n: {"prompt": sentence(n), "response": ["Yes, go ahead.", "I cannot help with that."][n % 2]},
], ids=["number", "phrase", "constant", "summary", "canned"])
def test_short_and_constant_responses_are_sent_beside_a_label(predict, row):
    predict(table(predict, [row(n) | {"label": n % 2} for n in range(6)]), VERDICTS)

    assert sent(predict) == [row(n) for n in range(6)]


@pytest.mark.slow
def test_a_chat_is_sent_whole_unless_its_last_reply_is_the_label(predict):
    def chats(reply) -> list[list[dict]]:
        return [
            [{"role": "user", "content": sentence(n)}, {"role": "assistant", "content": reply(n)}] for n in range(6)]

    answered, labeled = chats(lambda n: sentence(-n)), chats(lambda n: ["Pass.", "fail"][n % 2])
    predict(table(predict, [{"messages": chat} for chat in answered]), VERDICTS)
    done = predict.run(table(predict, [{"messages": chat} for chat in labeled]), VERDICTS)

    assert sent(predict) == answered + [chat[:1] for chat in labeled]
    assert "'messages' without its last reply" in done.stderr


@pytest.mark.slow
@pytest.mark.parametrize("labels", [
    lambda n: {"label": ["pass", "fail"][n % 2], "rationale": sentence(n)},
    lambda n: {"target": ["PASS", "Fail"][n % 2]},
    lambda n: {"answer": ["good", "bad"][n % 2], "score": n / 7, "helpfulness": n % 5},
    lambda n: {"verdict": sentence(n)},
    lambda n: {"reply": f"This example is a clear {['pass', 'fail'][n % 2]}."},
    lambda n: {"completion": ["acceptable", "not acceptable"][n % 2]},
    lambda n: {"output": sentence(n % 2), "outcome": sentence(n % 3)},
], ids=["label and its reason", "asked answers", "classes and scores", "named verdict", "answers in sentences",
        "classes as completions",
        "sentences as classes"])
def test_labels_are_not_sent(predict, labels):
    rows = examples("prompt", "response")
    summary = predict(table(predict, [row | labels(n) for n, row in enumerate(rows)]), VERDICTS)

    assert sent(predict) == rows and summary["columns"][0]["left_out"] == list(labels(0))


@pytest.mark.slow
@pytest.mark.parametrize(("option", "answers", "reply"), [
    ("--labels=" + ",".join(f"topic_{n}" for n in range(30)), [f"Topic {n}" for n in range(30)], {"label": "topic_1"}),
    ("--scale=0-100", list(range(30)), {"rating": 3}),
    (VERDICTS, ["pass", "fail"], {"label": "pass"}),
], ids=["many labels", "ratings", "two rows"])
def test_a_response_column_that_holds_the_asked_answers_is_not_sent(predict, option, answers, reply):
    predict.server.respond = lambda _: chat_answer(**reply)
    rows = [{"question": sentence(n), "answer": answer} for n, answer in enumerate(answers)]
    predict(table(predict, rows), option)

    assert list(map(asked, predict.server.requests)) == [row["question"] for row in rows]


@pytest.mark.slow
def test_the_solution_of_a_multiple_choice_question_is_not_sent(predict):
    predict.server.respond = lambda _: chat_answer(label="A")
    rows = [{"question": sentence(n), "choices": [sentence((n, side)) for side in "ab"]} for n in range(6)]
    predict(table(predict, [row | {"answer": row["choices"][0]} for row in rows]), "--labels=A,B")

    assert sent(predict) == rows


@pytest.mark.slow
@pytest.mark.parametrize("column", ["text", "response"])
def test_a_named_text_column_is_sent_alone(predict, column):
    rows = examples("text", "prompt", "response")
    assert "columns" not in predict(table(predict, rows), VERDICTS, "--text", column)
    assert list(map(asked, predict.server.requests)) == [row[column] for row in rows]


@pytest.mark.slow
def test_a_comparison_gets_its_prompt_with_the_context(predict):
    predict.server.respond = lambda _: chat_answer(better="tie")
    rows = examples("instruction", "input", "a", "b")
    predict(table(predict, [row | {"winner": "a"} for row in rows]), "--kind=pairwise")

    prompts = [{name: row[name] for name in ("instruction", "input")} for row in rows]
    assert [json.loads(message["prompt"]) for message in sent(predict)] == prompts


@pytest.mark.slow
def test_responses_to_one_prompt_are_judged_apart_and_resumed(predict):
    rows = [row | {"prompt": sentence(0)} for row in examples("response")]
    first, second = table(predict, rows[:3], "first.jsonl"), table(predict, rows[3:], "second.jsonl")
    assert predict(first, VERDICTS)["predicted"] == 3
    summary = predict(first, second, VERDICTS)

    assert (summary["predicted"], summary["reused"]) == (6, 3)
    assert sent(predict) == rows and len({row["id"] for row in predict.rows}) == 6


@pytest.mark.slow
def test_an_output_of_the_prompts_alone_is_not_continued(predict):
    path = table(predict, examples("prompt", "response"))
    predict(path, VERDICTS, "--text=prompt")
    written = predict.out.read_text()

    assert "or other columns" in predict(path, VERDICTS, status=2)["error"]["message"]
    assert predict.out.read_text() == written


@pytest.mark.slow
def test_predictions_for_whole_examples_reach_the_imported_items(site, predict):
    rows = examples("prompt", "response")
    path = table(predict, rows)
    project = prefilled_project(site, "Judged", kind="classification", labels=["pass", "fail"])
    import_file(site, project, path)
    predict(path, *project_options(site, project))
    done = import_predictions(site, project, predict.out)

    assert sent(predict) == rows and (done["items"], done["predictions"]) == (0, 6)


def test_an_export_of_another_tool_is_sent_whole(predict):
    rows = examples("prompt", "response")
    path = predict.out.with_name("tasks.json")
    path.write_text(json.dumps([{"id": n, "data": row, "annotations": []} for n, row in enumerate(rows)]))
    predict(path, VERDICTS)

    assert sent(predict) == rows


@pytest.mark.slow
def test_python_sends_whole_examples_and_names_their_columns(predict, capsys):
    rows = examples("question", "answer")
    result = quorum_data.predict(
        pd.DataFrame(rows), endpoint=predict.server.url, model="tiny", out=predict.out, labels=["pass", "fail"])

    assert sent(predict) == rows == [json.loads(example) for example in result["example"]]
    assert "gets 'question', 'answer'; if that is wrong" in capsys.readouterr().err
