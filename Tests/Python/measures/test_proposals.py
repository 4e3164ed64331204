"""Quorum proposes how to read a folder. A doubtful reading comes first, and `quorum init` confirms it."""

import pandas
import pytest
import yaml

from support.measure import measure, run
from support.settings import init
from support.shapes import png
from support.subsets import QUICK, clean, folder_of, read, sizes, texts

TRAIN, TEST = texts(0, 60), texts(100, 20)
TABLES = [("cars", 500), ("loans", 400), ("seeds", 300), ("trees", 30), ("wines", 200)]
SPLITS = {"train": 60, "test": 20}


def lines(rows, column):
    return "".join(row[column] + "\n" for row in rows)


def numbered(rows, *columns):
    return [{"id": f"r{n}"} | {column: row[column] for column in columns} for n, row in enumerate(rows)]


# The files of a folder, what must be read from them, and the topics of the questions.
FOLDERS = {
    "splits": ({"train.csv": TRAIN, "test.csv": TEST, "README.md": "# Data\n", "vocab.txt": "a\nb\n"}, SPLITS, []),
    "shards from 0": ({"train_0.csv": TRAIN[:30], "train_1.csv": TRAIN[30:], "test.csv": TEST}, SPLITS, []),
    "shards from 1": ({"train-1.csv": TRAIN[:30], "train-2.csv": TRAIN[30:], "test.csv": TEST}, SPLITS, []),
    "years": ({"train-2019.csv": TRAIN[:30], "train-2023.csv": TRAIN[30:], "test.csv": TEST}, SPLITS, ["parts"]),
    "seeds": (
        {"train-1.csv": TRAIN, "test-1.csv": TEST, "train-2.csv": TEST + TRAIN[20:], "test-2.csv": TRAIN[:20]},
        {"1": SPLITS, "2": SPLITS},
        ["variants"],
    ),
    "three labelings": (
        {
            f"{name}/{split}{suffix}.csv": rows
            for name, suffix in [("coarse", ""), ("fine", ""), ("multi", "_list")]
            for split, rows in [("train", TRAIN), ("test", TEST)]
        },
        {"coarse": SPLITS, "fine": SPLITS},
        ["variants", "versions"],
    ),
    "unlike tables": (
        {f"{name}.csv": [{name: n * n, f"{name}_age": n % 7} for n in range(count)] for name, count in TABLES},
        {name: {"data": count} for name, count in TABLES},
        ["subsets"],
    ),
    "tasks": (
        {f"{name}.jsonl": texts(100 * n, 30) for n, name in enumerate(["dates", "knots", "sums"])},
        {name: {"data": 30} for name in ["dates", "knots", "sums"]},
        [],
    ),
    "two files": ({"old.csv": TRAIN, "new.csv": TEST}, {"new": {"data": 20}, "old": {"data": 60}}, ["subsets"]),
    "subjects": (
        {
            f"{split}/{name}.csv": texts(1000 * n + first, 25)
            for n, name in enumerate(["art", "law"])
            for split, first in [("dev", 0), ("test", 100)]
        },
        {name: {"dev": 25, "test": 25} for name in ["art", "law"]},
        [],
    ),
    "two test sets with row numbers": (
        {
            f"{name}.csv": [{"ID": n} | row for n, row in enumerate(rows)]
            for name, rows in [("train", TRAIN), ("test", TEST), ("test_hard", texts(200, 20))]
        },
        SPLITS | {"test_hard": 20},
        [],
    ),
    "a copy without labels": (
        {"train.csv": TRAIN, "test.csv": [{"text": row["text"]} for row in TEST], "test_labeled.csv": TEST},
        SPLITS,
        [],
    ),
    "another name": ({"train.csv": TRAIN, "test.csv": texts(55, 20, "prompt")}, SPLITS, ["renamed"]),
    "answers by id": (
        {"test.jsonl": numbered(TRAIN, "text"), "test_answers.jsonl": numbered(TRAIN, "label")[::-1]},
        {"test": 60},
        ["join"],
    ),
    "answers without a header": (
        {
            "test_data.csv": [{"id": n, "text": row["text"]} for n, row in enumerate(TRAIN)],
            "test_gold.csv": "".join(f"{n},{n % 2}\n" for n in range(60)),
        },
        {"test": 60},
        ["join"],
    ),
    "labels by line": (
        {"train.jsonl": numbered(TRAIN, "text"), "train-labels.lst": lines(TRAIN, "label")},
        {"train": 60},
        ["join"],
    ),
    "unnamed training data": ({"data.csv": TRAIN, "test.csv": TEST}, SPLITS, ["training"]),
    "a side file": (
        {"train.csv": TRAIN, "test.csv": TEST, "train_towns.csv": [{"town": f"T{n}", "size": n} for n in range(9)]},
        SPLITS,
        ["left_out"],
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("files, expected, topics", FOLDERS.values(), ids=FOLDERS)
def test_a_folder_is_read_with_its_questions_and_init_confirms_that_reading(tmp_path, files, expected, topics):
    data = folder_of(tmp_path / "data", files)
    report = measure(data, *QUICK)
    assert (sizes(report), [doubt["topic"] for doubt in report.get("doubts", [])]) == (expected, topics)
    init("data", cwd=tmp_path)
    confirmed = measure("--settings", tmp_path / "quorum.yaml", *QUICK)
    assert "doubts" not in confirmed and not [
        check for check in confirmed["checks"] if check["id"].startswith("reading")
    ]
    assert [each["sha256"] for each in confirmed["inputs"]] == [each["sha256"] for each in report["inputs"]]
    assert sizes(confirmed) == expected


def test_a_plain_folder_gets_a_verdict_and_one_example(tmp_path):
    text = run(folder_of(tmp_path, FOLDERS["splits"][0]), *QUICK, expect=(0,)).stdout
    assert text.startswith("No check found a problem")
    assert any(
        line.startswith(f'Example   "{TRAIN[0]["text"][:30]}') and line.endswith("→ " + TRAIN[0]["label"])
        for line in text.splitlines()
    )


def test_a_doubtful_reading_comes_first_without_a_repair_but_a_leak_still_fails(tmp_path):
    data = folder_of(tmp_path / "data", FOLDERS["another name"][0])
    text = run(data, "--html", tmp_path / "r.html", "--markdown", tmp_path / "r.md", expect=(1,)).stdout
    for shown in (text, (tmp_path / "r.html").read_text(), (tmp_path / "r.md").read_text()):
        order = [
            shown.index(said)
            for said in (
                "Check the reading first",
                "rename: {prompt: text}",
                "would be this example",
                "what the training data calls",
                "If that is right",
                "Copies across splits",
            )
        ]
        assert order == sorted(order) and "Do not train" not in shown and "quorum clean" not in shown
    init("data", cwd=tmp_path)
    confirmed = run("--settings", tmp_path / "quorum.yaml", expect=(1,)).stdout
    assert confirmed.startswith("Do not train") and "Repair" in confirmed


@pytest.mark.parametrize("name", ["years", "answers by id", "labels by line"])
def test_cleaning_joins_no_files_on_a_guess(tmp_path, name):
    data = folder_of(tmp_path / "data", FOLDERS[name][0])
    assert "quorum init" in clean(data, "--out", tmp_path / "out", expect=2).stderr and not (tmp_path / "out").exists()
    init("data", cwd=tmp_path)
    clean("--settings", tmp_path / "quorum.yaml", "--out", tmp_path / "out")
    assert sum(read(tmp_path / "out").values()) == sum(FOLDERS[name][1].values())
    assert measure(tmp_path / "out", *QUICK)["settings"]["columns"]["label"]["column"] == "label"


@pytest.mark.slow
def test_init_describes_a_folder_that_cannot_be_measured_yet(tmp_path):
    folder_of(tmp_path / "data", {"train.csv": TRAIN, "test.csv": [{"a": n, "b": n * n} for n in range(20)]})
    run(tmp_path / "data", expect=(2,))
    assert "cannot be read like this" in init("data", cwd=tmp_path).stdout
    text = (tmp_path / "quorum.yaml").read_text()
    assert "data/{split}.csv" in text and "# This cannot be read yet" in text


@pytest.mark.slow
def test_naming_the_described_folder_again_keeps_the_description(tmp_path):
    data = folder_of(tmp_path / "data", FOLDERS["another name"][0])
    assert "No checks were run" in run(data, "--checks", "none").stdout
    init("data", cwd=tmp_path)
    assert "doubts" not in measure(data, "--settings", tmp_path / "quorum.yaml", *QUICK)


@pytest.mark.slow
def test_a_figure_beside_tables_is_not_the_dataset(tmp_path):
    data = folder_of(tmp_path, {name.removesuffix("l"): rows for name, rows in FOLDERS["tasks"][0].items()})
    (data / "overview.png").write_bytes(png(1))
    assert read(data) == FOLDERS["tasks"][1]


@pytest.mark.slow
def test_sentences_with_an_unknown_name_raise_a_question_that_an_option_answers(tmp_path):
    rows = [
        {"setting": texts(500 + n, 1)[0]["text"], "question": row["text"], "answer": texts(900 + n, 1)[0]["text"]}
        for n, row in enumerate(TRAIN)
    ]
    data = folder_of(tmp_path, {"train.csv": rows})
    assert [(doubt["topic"], doubt["columns"]) for doubt in measure(data, *QUICK)["doubts"]] == [("input", ["setting"])]
    assert "doubts" not in measure(data, *QUICK, "--input", "setting,question")


@pytest.mark.slow
def test_lists_of_sentences_are_texts_and_no_labels(tmp_path):
    rows = [
        {column: [row["text"] for row in texts(first + 3 * n, 3)] for column, first in [("source", 0), ("target", 900)]}
        for n in range(40)
    ]
    roles = measure(folder_of(tmp_path, {"train.jsonl": rows}), *QUICK)["reading"]["roles"]
    assert {each["role"]: each["column"] for each in roles} == {"input": "source", "target": "target"}


def column(first):
    return [row["text"] for row in texts(first, 60)]


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "columns, expected",
    [
        ({"tweet": column(0), "sentiment": ["good", "bad", "mixed"] * 20, "irony": [0, 1] * 30}, ["target"]),
        ({"tweet": column(0), "label": ["good", "bad", "mixed"] * 20, "verified": [0, 1] * 30}, []),
        ({"instruction": ["Judge this."] * 60, "input": column(0), "output": column(100)[:3] * 20}, ["target"]),
        (
            {"context": column(0), "question": column(100), "ans0": [f"the {n}" for n in range(60)]}
            | {"ans1": [f"a {n}" for n in range(60)], "label": [0, 1] * 30},
            ["input"],
        ),
    ],
    ids=["two labels", "one is called the label", "few outputs", "numbered texts"],
)
def test_roles_that_could_be_otherwise_raise_a_question(tmp_path, columns, expected):
    data = folder_of(tmp_path, {"train.csv": pandas.DataFrame(columns).to_dict("records")})
    assert [doubt["topic"] for doubt in measure(data, *QUICK).get("doubts", [])] == expected


def test_subsets_with_the_same_columns_but_other_roles_raise_a_question(tmp_path):
    outcomes = {"a": ["won", "lost"] * 30, "b": ["won", "lost"] * 30, "c": [f"code {n}" for n in range(60)]}
    files = {
        f"{name}.csv": [{"text": text, "outcome": values[n]} for n, text in enumerate(column(100 * ord(name)))]
        for name, values in outcomes.items()
    }
    doubts = measure(folder_of(tmp_path, files), *QUICK)["doubts"]
    assert [(doubt["topic"], doubt["columns"]) for doubt in doubts] == [("target", ["outcome"])]


@pytest.mark.slow
def test_the_answer_to_a_question_with_choices_is_its_label_and_its_category_is_not(tmp_path):
    rows = [
        {"question": text, "choices": [f"a{n}", f"b{n}"], "category": "xyz"[n % 3], "answer": "AB"[n % 2]}
        for n, text in enumerate(column(0))
    ]
    report = measure(folder_of(tmp_path, {"test.jsonl": rows}), *QUICK)
    assert report["settings"]["columns"]["label"]["column"] == "answer"


def test_an_index_whose_numbers_repeat_hides_no_copies(tmp_path):
    for split, rows, first in [("train", TRAIN, 0), ("test", TRAIN[:5] + TEST, 500)]:
        pandas.DataFrame(rows, index=[first + n // 2 for n in range(len(rows))]).to_csv(tmp_path / f"{split}.csv")
    assert measure(tmp_path, "--checks", "leakage.exact_overlap")["verdict"] == "fail"


@pytest.mark.slow
def test_rules_from_files_that_may_be_wrong_start_as_comments(tmp_path):
    for name, has_rules in [("splits", True), ("years", False)]:
        text = init(folder_of(tmp_path / name, FOLDERS[name][0]), "--out", "-", cwd=tmp_path).stdout
        assert ("columns" in yaml.safe_load(text)) == has_rules and "columns:" in text
