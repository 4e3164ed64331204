"""Broken tool calls, contradicting targets, renamed columns and repeated ratings."""

import json
from random import Random

import pandas
import pytest

from support.measure import measure, run, run_clean
from support.planted import completions, dataset, only_problem, problems
from support.settings import orders, write_splits
from support.shapes import turns
from support.sound_datasets import WORDS, words

ONLY = ("--checks", "integrity.examples")


def call(name, arguments='{"city": "Oslo"}'):
    return {"id": name, "type": "function", "function": {"name": "weather", "arguments": arguments}}


def chat(row, calls, results):
    asked, answered = turns(*row.values(), system=None)
    tools = [{"role": "tool", "tool_call_id": name, "content": "rain"} for name in results]
    return {"messages": [asked, {"role": "assistant", "tool_calls": calls}, *tools, answered]}


@pytest.mark.parametrize("calls, results, phrase", [
    ([call("a", '{"city": "Os')], "a", "not valid JSON"),
    ([call("a", "{'city': 'Oslo'}")], "a", "not valid JSON"),
    ([call("a")], "", "without a result"),
    ([call("a"), call("b")], "a", "without a result"),
])
def test_broken_tool_calls_are_found(calls, results, phrase, tmp_path):
    texts = completions(60)
    rows = [chat(row, [call("a", {"city": "Oslo"}), call("b", "print(1)")], "ba") for row in texts]
    del rows[0]["messages"][2:]
    rows[7] = chat(texts[7], calls, results)
    assert phrase in only_problem(dataset(tmp_path, train=rows), "integrity.examples", [7], *ONLY)["statement"]


def test_one_sentence_with_two_taggings(tmp_path):
    rows = [{"tokens": row["prompt"].split()[:9], "ner_tags": ["O"] * 8 + ["B-X"]} for row in completions(50)]
    rows += [rows[0], rows[1] | {"ner_tags": ["O"] * 8 + ["B-Y"]}]
    only_problem(dataset(tmp_path, train=rows), "integrity.examples", [1, 51], *ONLY)


def test_choices_are_compared_without_their_letters_and_order(tmp_path):
    rows = [{"question": row["prompt"], "options": ["A) 1", "B) 2", "C) 3"], "answer": "ABC"[n % 3]}
            for n, row in enumerate(completions(50))]
    turned = {"options": ["A) 3", "B) 2", "C) 1"]}
    rows += [rows[0] | turned | {"answer": "C"}, rows[3] | turned]
    rows[9]["options"] = ["A) 1", "B) 2", "C) 1"]
    only_problem(dataset(tmp_path, train=rows), "integrity.examples", [3, 9, 51], *ONLY)


@pytest.mark.slow
def test_a_renamed_label_is_not_taken_for_a_withheld_one(tmp_path):
    train, test = orders(1, 200), orders(2, 80, 1000)
    options = ["--label", "churn", "--checks", "stats.columns"]
    [problem] = problems(write_splits(tmp_path, train=train, test=test.rename(columns={"churn": "left"})), *options)
    assert "test has 'left' where train has 'churn'" in problem["statement"]
    assert not problems(write_splits(tmp_path, train=train, test=test.drop(columns="churn")), *options)


def test_a_user_rates_an_item_in_one_split_only(tmp_path):
    random = Random(1)

    def ratings(train, test):
        rows = [[{"userId": pair // 100, "movieId": pair % 100, "rating": random.randint(1, 5)} for pair in split]
                for split in (train, test)]
        return dataset(tmp_path, train=rows[0], test=rows[1])

    pairs, only = random.sample(range(9000), 2500), ("--checks", "leakage.interactions")
    only_problem(ratings(pairs[:2000], pairs[1960:]), "leakage.interactions", range(40), *only)
    purchases = random.choices(range(9000), k=2500)
    assert not problems(ratings(purchases[:2000], purchases[2000:]), *only)


@pytest.mark.slow
def test_chats_have_the_same_findings_in_csv_and_json_lines(tmp_path):
    rows = completions(2600)
    for row in rows[::20]:
        row["completion"] += " cafÃ© \u200b"
    rows += [row | {"prompt": row["prompt"] + " Please."} for row in rows[:60]]
    chats = [turns(*row.values()) for row in rows]
    found = []
    for suffix in ("csv", "jsonl"):
        (tmp_path / suffix).mkdir()
        for name, part in (("train", chats[:300]), ("test", chats[300:])):
            lines = "".join(json.dumps({"messages": each}, ensure_ascii=False) + "\n" for each in part)
            table = pandas.DataFrame({"messages": map(json.dumps, part)}).to_csv(index=False)
            (tmp_path / suffix / f"{name}.{suffix}").write_text(table if suffix == "csv" else lines)
        report = measure(tmp_path / suffix, "--checks", "integrity.values,leakage.neighbours")
        found.append([check["findings"] for check in report["checks"]])
    assert found[0] == found[1]
    assert all(found[0])


@pytest.mark.slow
@pytest.mark.parametrize("varies, verdict", [(True, "warn"), (False, "fail")])
def test_a_sentence_may_recur_with_another_rated_word(varies, verdict, tmp_path):
    rows = [{"sentence": row["prompt"], "token": row["prompt"].split()[word], "score": n / 7 + word * varies}
            for n, row in enumerate(completions(100)) for word in range(2)]
    (tmp_path / "limit.yaml").write_text("duplicates.near: {surplus_fail: 0.1}")
    options = ["--label", "score", "--checks", "duplicates.near", "--thresholds", tmp_path / "limit.yaml"]
    report = measure(dataset(tmp_path, train=rows), *options)
    assert report["verdict"] == verdict


def test_one_error_as_the_result_of_many_calls(tmp_path):
    rows = [chat(row, [call("a")], "a") for row in completions(400)]
    for index, other in enumerate(completions(400, seed=1)):
        rows[index]["messages"][2]["content"] = other["completion"] if index % 20 else "Error 500"
    only_problem(dataset(tmp_path, train=rows), "integrity.minority", range(0, 400, 20), "--checks", "integrity")


def test_a_table_of_constants_is_a_defect(tmp_path):
    assert problems(dataset(tmp_path, train=[{"a": 1, "b": 2}] * 300))


@pytest.mark.slow
def test_a_run_of_one_label_is_no_shift(tmp_path):
    """Elsewhere, topic 0 stands three rows below a `b`, which makes the last rows look shifted."""
    random = Random(1)

    def row(topic, label):
        own = WORDS[300 + 12 * topic:312 + 12 * topic]
        return {"text": " ".join(words(random, 3, 5) + random.sample(own, 5)), "label": label}

    rows = []
    for _ in range(60):
        rows += [row(1, "b"), row(2, "a"), row(2, "a"), row(0, "a")]
        rows += [row(topic, "ab"[topic == 1]) for topic in random.choices([1, 2, 3, 4], k=random.randint(8, 20))]
    rows += [row(0, "b") for _ in range(40)]
    assert measure(dataset(tmp_path, train=rows), "--checks", "labels.alignment")["verdict"] == "pass"
    shifted = [own | {"label": other["label"]} for own, other in zip(rows, rows[1:], strict=False)]
    assert measure(dataset(tmp_path, train=shifted), "--checks", "labels.alignment")["verdict"] == "fail"


@pytest.mark.slow
@pytest.mark.parametrize("copies, verdict, dropped_ids", [
    (0, "pass", ["leakage.neighbours"]), (25, "fail", ["leakage.neighbours", "leakage.copies"]),
])
def test_copies_that_differ_in_one_column_are_found(copies, verdict, dropped_ids, tmp_path):
    chance = Random(4)
    rows = pandas.DataFrame({f"amount{n}": [chance.random() for _ in range(800)] for n in range(6)})
    rows["origin"] = "crm"
    train = pandas.concat([rows[:640], rows[640:640 + copies].assign(origin="backfill")])
    data = write_splits(tmp_path / "data", train=train, test=rows[640:])
    assert measure(data, "--checks", "leakage.neighbours")["checks"][0]["verdict"] == verdict

    for dropped in dropped_ids:
        run_clean(data, "--out", tmp_path / dropped, "--keep", "test", "--drop", dropped)
        assert list(pandas.read_csv(tmp_path / dropped / "train.csv")["origin"]) == ["crm"] * 640, dropped
        assert len(pandas.read_csv(tmp_path / dropped / "test.csv")) == 160, dropped


@pytest.mark.slow
def test_copies_that_differ_in_one_column_name_it(tmp_path):
    chance = Random(5)
    rows = pandas.DataFrame({name: [round(chance.random(), 4) for _ in range(800)] for name in "abcdefg"})
    copies = rows[:30].assign(g=rows["g"] + 0.001)
    data = write_splits(tmp_path / "data", train=rows[:650], test=pandas.concat([rows[650:], copies]))
    only = ("--checks", "leakage.neighbours")
    said = " ".join(run(data, *only, "--rows", tmp_path / "rows").stdout.split())
    assert "differ only in 'g'" in said and "--ignore for that column" in said
    listed = pandas.read_csv(tmp_path / "rows/leakage.neighbours.csv")
    assert set(listed[listed["surplus"]]["position"]) >= set(range(150, 180))

    run_clean(data, "--out", tmp_path / "clean", "--ignore", "g")
    train, test = (pandas.read_csv(tmp_path / f"clean/{split}.csv") for split in ("train", "test"))
    assert (len(train), len(test), list(test)) == (650, 150, list(rows))
    assert measure(tmp_path / "clean", *only)["checks"][0]["verdict"] == "pass"
