"""Folders as they are downloaded: plain tables, parallel files, CoNLL, folds, class folders and configurations."""

import pandas
import pytest

from support.measure import measure, run, run_clean
from support.shapes import by_id, examples, png, save

TRAIN, TEST = examples("text", 30, 1), examples("text", 10, 2)
SPLITS = {"train": TRAIN + TEST[:3], "test": TEST}


def put(path, content):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content if isinstance(content, bytes) else content.encode())


def overlap(*arguments):
    report = measure(*arguments, "--checks", "leakage.exact_overlap")
    return by_id(report)["leakage.exact_overlap"]["summary"]


def plain_tables(folder, split, rows):
    put(folder / f"{split}.txt", pandas.DataFrame(rows).to_csv(sep="\t", index=False))


def parallel_files(folder, split, rows):
    put(folder / f"{split}_text.txt", "".join(row["text"] + "\n" for row in rows))
    put(folder / f"{split}_labels.txt", "".join(row["label"] + "\n" for row in rows))


def parallel_languages(folder, split, rows):
    put(folder / f"corpus.{split}.en", "".join(row["text"] + "\n" for row in rows))
    put(folder / f"corpus.{split}.de", "".join(row["text"][::-1] + "\n" for row in rows))


def conll(folder, split, rows):
    lines = ["".join(f"{word} {'O' if word < 'p' else 'B-X'}\n" for word in row["text"].split()) for row in rows]
    put(folder / f"{split}.txt", "-DOCSTART- O\n\n" + "\n".join(lines))


def folders_of_texts(folder, split, rows):
    for number, row in enumerate(rows):
        put(folder / split / row["label"] / f"{number}.txt", row["text"])


def folders_of_pictures(folder, split, rows):
    for number, row in enumerate(rows):
        put(folder / split / row["label"] / f"{number}.png", png((TRAIN + TEST).index(row)))


def pictures_with_metadata(folder, split, rows):
    for number, row in enumerate(rows):
        put(folder / split / f"{number}.png", png((TRAIN + TEST).index(row)))
    listed = [{"file_name": f"{number}.png", "label": row["label"]} for number, row in enumerate(rows)]
    save(listed, folder / split / "metadata.csv")


def two_formats(folder, split, rows):
    save(rows, folder / f"{split}.csv")
    save(rows, folder / f"{split}.jsonl")


def masked_copies(folder, split, rows):
    save(rows, folder / f"{split}_tweets.csv")
    save([row | {"label": "a"} for row in rows], folder / f"{split}_tweets_masked_label.csv")


def named_sets(folder, split, rows):
    save(rows, folder / ("Notes-TrainingSet.csv" if split == "train" else "Notes-TestSet-2023.csv"))


@pytest.mark.slow_variants
@pytest.mark.parametrize("layout", [
    plain_tables, parallel_files, parallel_languages, conll, folders_of_texts, folders_of_pictures,
    pictures_with_metadata, two_formats, masked_copies, named_sets,
])
def test_the_copies_are_found_and_cleaned(tmp_path, layout):
    for split, rows in SPLITS.items():
        layout(tmp_path / "data", split, rows)
    put(tmp_path / "data" / "README.txt", "Train and test data.")
    assert overlap(tmp_path / "data").startswith("3 of 10 test rows are also in")
    run_clean(tmp_path / "data", "--clean-format", "standard", "--out", tmp_path / "clean")
    assert overlap(tmp_path / "clean") == "no row appears in more than one split"


def test_parallel_files_of_different_lengths_are_refused(tmp_path):
    parallel_files(tmp_path, "train", TRAIN)
    put(tmp_path / "train_labels.txt", "a\n")
    assert "it has 30 lines, but" in run(tmp_path, expect=(2,)).stderr


def test_folds_with_splits_are_measured_one_at_a_time(tmp_path):
    for fold, train in enumerate([TRAIN, SPLITS["train"]]):
        save(train, tmp_path / f"fold{fold}" / "train.csv")
        save(TEST, tmp_path / f"fold{fold}" / "test.csv")
    assert "--config: fold_1" in measure(tmp_path, "--checks", "none")["notes"][0]
    assert overlap(tmp_path).startswith("no row") and overlap(tmp_path, "--config", "fold_1").startswith("3 of 10")


def test_other_folds_are_splits(tmp_path):
    for fold, rows in enumerate(SPLITS.values(), 1):
        save(rows, tmp_path / "files" / f"fold{fold}.csv")
    assert overlap(tmp_path / "files") == "3 of 10 fold_2 rows are also in fold_1"
    table = [row | {"fold": fold} for fold, rows in enumerate(SPLITS.values()) for row in rows]
    assert overlap(save(table, tmp_path / "column.csv")).startswith("3 of 10")


@pytest.mark.parametrize("text", [
    "district,2021\n" + "".join(f"AK-{row},{row / 7}\n" for row in range(12)),
    "Who are you?\tWhat do you poll, and why?\tHow often do you call?\n"
    + "".join(f"We are firm {row}.\tWe poll voters.\tWe call daily.\n" for row in range(12)),
])
def test_a_year_or_questions_in_the_first_row_are_a_header(tmp_path, text):
    put(tmp_path / "a.txt", text)
    assert measure(tmp_path / "a.txt", "--checks", "none")["inputs"][0]["rows"] == 12
