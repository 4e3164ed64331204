"""A settings file can describe any ordinary folder, and a mistake in it is named with its line."""

import pandas
import pytest

from support.measure import measure, run
from support.settings import outcome, settings_file
from support.subsets import QUICK, clean, folder_of, read, shops, sizes, texts


def described(folder, text):
    return ["--settings", settings_file(folder, text)]


def example(*arguments):
    return next(line for line in run(*arguments, *QUICK).stdout.splitlines() if line.startswith("Example"))


def test_a_subset_overrides_the_roles_and_may_lack_an_input(tmp_path):
    folder_of(
        tmp_path,
        {
            "tasks/choose.jsonl": [
                row | {"passage": f"Passage {n} is short."} for n, row in enumerate(texts(0, 30, "question"))
            ],
            "tasks/fill_sums.jsonl": [
                {"question": f"What is {n} and {n}?", "answer": f"It is {2 * n}."} for n in range(30)
            ],
        },
    )
    settings = 'test: "tasks/{subset}.jsonl"\ninput: [passage, question]\nlabel: label\n'
    settings += 'subsets:\n  "fill_*": {target: answer}\n'
    assert read(*described(tmp_path, settings)) == {"choose": {"test": 30}, "fill_sums": {"test": 30}}
    assert example(*described(tmp_path, settings), "--subset", "fill_sums").endswith('"What is 0 and 0?" → "It is 0."')
    error = run(*described(tmp_path, settings.replace("passage", "pasage")), expect=(2,)).stderr
    assert "'pasage' in any subset" in error


@pytest.mark.slow
def test_placeholders_name_the_subsets_and_keep_two_words_for_validation_apart(tmp_path):
    folder_of(
        tmp_path,
        {
            f"{language}/notes-{split}-{seed}.csv": texts(0, count)
            for language in ("de", "fr")
            for seed in (13, 421)
            for split, count in [("train", 9), ("dev", 3), ("val", 2)]
        },
    )
    found = read(*described(tmp_path, 'data: "{variant}/notes-{split}-{variant2}.csv"\n'))
    assert found == {name: {"train": 9, "dev": 3, "val": 2} for name in ("de/13", "de/421", "fr/13", "fr/421")}


@pytest.mark.slow
def test_a_file_with_fewer_placeholders_belongs_to_every_subset(tmp_path):
    folder_of(tmp_path, {"train-1.csv": texts(0, 8), "train-2.csv": texts(0, 9), "test.csv": texts(50, 4)})
    found = read(*described(tmp_path, 'train: "train-{variant}.csv"\ntest: test.csv\n'))
    assert found == {"1": {"train": 8, "test": 4}, "2": {"train": 9, "test": 4}}


@pytest.mark.slow
def test_a_renamed_column_is_compared_and_a_missing_input_is_not(tmp_path):
    train = [row | {"system": "You help."} for row in texts(0, 40, "user", "assistant")]
    held_out = [{"prompt": row["user"]} for row in train[:7] + texts(100, 13, "user")]
    folder_of(tmp_path, {"train.jsonl": train, "tool_eval.jsonl": held_out, "pairs.jsonl": [{"a": 1}] * 500})
    settings = (
        "train: train.jsonl\nsplits:\n  eval: {path: tool_eval.jsonl, rename: {prompt: user}}\nskip: pairs.jsonl\n"
        "input: [system, user]\ntarget: assistant\n"
    )
    checks, failures = outcome(*described(tmp_path, settings), *QUICK)
    assert list(failures) == ["leakage.exact_overlap"] and "7 of" in checks["leakage.exact_overlap"]["summary"]


def test_a_join_by_id_does_not_depend_on_the_order_of_rows(tmp_path):
    questions = [{"id": f"q{n}", "question": f"What follows {n}?"} for n in range(30)]
    answers = [{"id": f"q{n}", "truth": f"It is {n + 1}."} for n in reversed(range(30))]
    folder_of(tmp_path, {"calls_a.jsonl": questions, "answers/calls_a.jsonl": answers})
    settings = 'test: "calls_{subset}.jsonl"\njoin: {path: "answers/calls_{subset}.jsonl", by: id}\n'
    settings += "input: question\ntarget: truth\n"
    assert example(*described(tmp_path, settings), "--subset", "a").endswith('"What follows 0?" → "It is 1."')
    for damaged, said in [(answers[1:], "no row has id 'q29'"), (answers + answers[:1], "several rows have id 'q29'")]:
        folder_of(tmp_path, {"answers/calls_a.jsonl": damaged})
        error = run(*described(tmp_path, settings), expect=(2,)).stderr
        assert said in error and "line 2: join" in error


@pytest.mark.slow
def test_a_join_without_a_key_goes_line_by_line(tmp_path):
    def lines(rows, column):
        return "".join(row[column] + "\n" for row in rows)

    splits = {"train": texts(0, 30), "test": texts(100, 10), "train_10": texts(0, 3)}
    folder_of(
        tmp_path,
        {
            f"{split}/{file}": lines(rows, column)
            for split, rows in splits.items()
            for file, column in [("lines.in", "text"), ("label", "label")]
        },
    )
    settings = (
        'data: "{split}/lines.in"\njoin: {path: "{split}/label", rename: {text: intent}}\nskip: "train_10/**"\n'
        "input: text\nlabel: intent\n"
    )
    report = measure(*described(tmp_path, settings), *QUICK)
    assert (sizes(report), report["verdict"]) == ({"train": 30, "test": 10}, "pass")
    assert example(*described(tmp_path, settings)).endswith(f"→ {splits['train'][0]['label']}")
    folder_of(tmp_path, {"test/label": "yes\n" * 9})
    assert "it has 9 rows" in run(*described(tmp_path, settings), expect=(2,)).stderr


def test_a_file_that_no_line_covers_fails_until_it_is_skipped(tmp_path):
    folder_of(shops(tmp_path), {"florist/extra.csv": texts(7000, 1), "florist/README.md": "# Flowers\n"})
    settings = 'data: "{subset}/{split}.csv"\n'
    assert "extra.csv" in outcome(*described(tmp_path, settings), *QUICK)[1]["reading.files"]
    assert not outcome(*described(tmp_path, settings + 'skip: "*/extra.csv"\n'), *QUICK)[1]


@pytest.mark.slow
def test_a_subset_overrides_its_files_and_rules(tmp_path):
    folder_of(shops(tmp_path), {"florist/fixed.csv": texts(7000, 5)})
    settings = (
        'data: "{subset}/{split}.csv"\nsubsets:\n  florist: {test: florist/fixed.csv}\n  grocer: {rows: {min: 500}}\n'
    )
    assert read(*described(tmp_path, settings))["florist"] == {"train": 60, "test": 5}
    _, failures = outcome(*described(tmp_path, settings), "--checks", "rules")
    assert [reason.split(":")[0] for reason in failures.values()] == ["grocer"]


@pytest.mark.parametrize(
    "line, said",
    [
        ('test: "{language}/test.csv"', "{language} is no placeholder"),
        ('test: "{language}/{split}.csv"', "{language} is no placeholder"),
        ('test: "{subset}/tset.csv"', "no file matches"),
        ('test: {path: "{subset}/test.csv", renam: {a: b}}', "did you mean 'rename'"),
        ("test: {rename: {a: b}}", "path"),
        ('test: {path: "{subset}/test.csv", rename: [a, b]}', "{old: new}"),
        ('test: {path: "{subset}/test.csv", rename: {txet: body}}', "txet"),
        ('test: {path: "{subset}/test.csv", rename: {text: label}}', "a column 'label' already"),
        ("join: {path: nothing.csv}", "no file matches"),
        ('join: {path: "{subset}/test.csv", by: key}', "'key'"),
        ("subsets: {bakeri: {label: label}}", "did you mean 'bakery'"),
        ("subsets: {bakery: {lable: label}}", "did you mean 'label'"),
        ("subsets: {bakery: {together: true}}", "top of the file"),
        ("subsets: [bakery]", "the settings of each subset"),
        ("together: perhaps", "true"),
    ],
)
def test_a_mistake_is_named_with_its_line(tmp_path, line, said):
    error = run(*described(shops(tmp_path), f'train: "{{subset}}/train.csv"\n\n{line}\n'), *QUICK, expect=(2,)).stderr
    assert "quorum.yaml: line 3" in error and said in error


def test_a_subset_cannot_be_named_after_a_folder_above(tmp_path):
    folder_of(tmp_path, {"a...csv": texts(0, 5), "ab.csv": texts(10, 5)})
    assert "cannot have this name" in run(*described(tmp_path, 'data: "a{subset}.csv"\n'), expect=(2,)).stderr


@pytest.mark.slow
def test_the_name_of_a_file_can_be_the_label_of_its_lines(tmp_path):
    labels = {f"Well, {n} is all that I can say about it": "pos" if n < 30 else "neg" for n in range(70)}
    files = {f"{name}.txt": "".join(f"{text}\n" for text in labels if labels[text] == name) for name in ("pos", "neg")}
    folder_of(tmp_path / "data", files)
    (tmp_path / "data/about.json").write_text('[{"a": 1}, {"a": 2}]')
    assert "write {label}" in run(tmp_path / "data", *QUICK).stdout
    settings = described(tmp_path, 'data: "data/{label}.txt"\nskip: data/about.json\n')
    clean(*settings, "--no-split", "--out", tmp_path / "out")
    cleaned = pandas.read_parquet(next((tmp_path / "out").glob("*.parquet")))
    assert cleaned.set_index("text").label.to_dict() == labels
