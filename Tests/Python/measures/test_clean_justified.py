"""Cleaning drops a row as a duplicate only if a row that it keeps justifies that."""

import csv
import json
import subprocess
from itertools import product
from random import Random

import pyarrow
import pyarrow.parquet
import pytest

from support.measure import measure, normalised
from support.program import quorum_binary
from support.run_size import quick_or_whole
from support.shapes import by_id, sentence

SAME = "the same row is kept elsewhere"
FOLDED = SAME + ", apart from case and spaces in its sentences"


def save(rows, path):
    """Writes strings as strings, whatever they look like."""
    path.parent.mkdir(exist_ok=True)
    if path.suffix == ".parquet":
        pyarrow.parquet.write_table(pyarrow.Table.from_pylist(rows), path)
    elif path.suffix == ".jsonl":
        path.write_text("".join(json.dumps(row) + "\n" for row in rows))
    else:
        with path.open("w", newline="") as file:
            writer = csv.DictWriter(file, list(rows[0]), delimiter="\t" if path.suffix == ".tsv" else ",")
            writer.writeheader()
            writer.writerows(rows)


def clean(folder, splits, *options, suffix=".csv"):
    """Returns the lines of changes.csv, and the finished process."""
    for name, rows in splits.items():
        save(rows, folder / "data" / f"{name}{suffix}")
    undivided = ["--no-split"] if len(splits) == 1 else []
    done = subprocess.run(
        [quorum_binary(), "clean", "data", *undivided, *map(str, options)],
        cwd=folder,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    with (folder / "clean/changes.csv").open(newline="") as file:
        return list(csv.DictReader(file)), done


AWKWARD = {
    "molecule": ["c1ccccc1O", "C1CCCCC1O", "c1ccncc1", "C1CCNCC1"],
    "position": ["4k3/8/8/8/8/8/4P3/4K3 w - - 0 1", "4K3/8/8/8/8/8/4p3/4k3 w - - 0 1"],
    "genotype": ["Aa Bb cc Dd Ee ff Gg", "aa bb CC dd ee FF gg", "AA BB CC DD EE FF GG"],
    "release": ["3.1", "3.10", "250.0", "250.00", "10e1", "1e2"],
    "level": ["<LOD", ">ULOQ", "0.5", "1.5", "2.5", "3.5", "4.5", "5.5", "0.50"],
}


@pytest.mark.parametrize("seed", range(quick_or_whole(8, 80)))
def test_every_dropped_duplicate_equals_a_kept_row(tmp_path, seed):
    random = Random(seed)
    suffix = [".csv", ".tsv", ".jsonl", ".parquet"][seed % 4]
    columns = random.sample(sorted(AWKWARD), random.randint(1, 3))
    rows = [
        {
            "note": sentence(random),
            **{name: random.choice(AWKWARD[name]) for name in columns},
            "label": random.choice("ab"),
        }
        for _ in range(150)
    ]
    for row in random.choices(rows, k=120):
        name = random.choice([*columns, "note", "label", None])
        changed = {"note": row["note"].upper().replace(" ", "  "), "label": random.choice("ab")}
        rows.append(row | ({} if name is None else {name: changed.get(name) or random.choice(AWKWARD[name])}))
    random.shuffle(rows)
    rows = [{"id": number, **row} for number, row in enumerate(rows)]
    splits = {"train": rows[:200], "test": rows[200:]} if seed % 3 else {"train": rows}
    if seed % 5 == 4 and "test" in splits:
        splits["test"] = [{name: row[name] for name in row if name != "label"} for row in splits["test"]]
    keep = ["--keep", "test"] if seed % 3 == 2 else []
    changes, done = clean(tmp_path, splits, "--max-loss", 1, *keep, suffix=suffix)

    dropped = {(line["split"], int(line["row"])) for line in changes if line["change"] == "dropped"}
    duplicates = [line for line in changes if line["reason"] in (SAME, FOLDED)]
    assert duplicates
    for line in duplicates:
        assert (line["kept_split"], int(line["kept_row"])) not in dropped
        row, kept = splits[line["split"]][int(line["row"])], splits[line["kept_split"]][int(line["kept_row"])]
        assert all(row[name] == kept[name] for name in row if name not in ("id", "note"))
        assert normalised(row["note"]) == normalised(kept["note"])
        assert (row["note"] == kept["note"]) == (line["reason"] == SAME)
    folded = sum(line["reason"] == FOLDED for line in duplicates)
    assert (f"\n{folded} of the dropped rows" in done.stdout) == (folded > 0)
    left = [
        (normalised(row["note"]), *(row[name] for name in [*columns, "label"]))
        for number, row in enumerate(splits["train"])
        if ("train", number) not in dropped
    ]
    assert len(left) == len(set(left))


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "options", [[], ["--text", "structure"], ["--input", "structure"], ["--drop", "duplicates.exact"]]
)
def test_codes_that_differ_in_case_stay_whatever_their_role(tmp_path, options):
    rows = [
        {"structure": "N" * size + "OC(=O)" + ring, "label": size % 2}
        for size in range(1, 40)
        for ring in ("c1ccccc1", "C1CCCCC1")
    ]
    changes, done = clean(tmp_path, {"train": [*rows, rows[5]]}, *options)
    assert [(line["row"], line["kept_row"]) for line in changes] == [("78", "5")]
    assert "kept 39 rows" in done.stderr and "'structure'" in done.stderr


@pytest.mark.slow
def test_no_warning_is_given_for_unequal_duplicates_that_were_dropped_on_request(tmp_path):
    changes, done = clean(tmp_path, {"train": calls()}, "--drop", "duplicates.near", suffix=".jsonl")
    assert len(changes) == 7 and "kept" not in done.stderr


def test_a_kept_split_costs_train_no_string_that_only_looks_like_its_number(tmp_path):
    def releases(minor):
        return [{"package": f"package number {number}", "release": f"{number}.{minor}"} for number in range(60)]

    splits = {"train": releases(1), "test": [*releases(10), releases(1)[7]]}
    changes, _ = clean(tmp_path, splits, "--keep", "test", "--text", "none", suffix=".parquet")
    assert [(line["split"], line["row"]) for line in changes] == [("train", "7")]


def test_numbers_that_two_files_spell_differently_still_end_in_one_split(tmp_path):
    random = Random(1)
    train = [{"width": random.randrange(10**6), "depth": random.randrange(10**6)} for _ in range(200)]
    test = [{name: f"{cell}.0" for name, cell in row.items()} for row in train[:5]]
    test += [{"width": f"{random.randrange(10**6)}.0", "depth": f"{random.randrange(10**6)}.0"} for _ in range(40)]
    changes, _ = clean(tmp_path, {"train": train, "test": test})
    assert [(line["split"], line["to"]) for line in changes] == [("test", "train")] * 5


def queries():
    random = Random(1)
    return [{"query": sentence(random, 2).lower(), "label": number % 2} for number in range(200)]


def capitals(rows):
    return [row | {"query": row["query"].upper()} for row in rows]


@pytest.mark.slow_variants
@pytest.mark.parametrize("divides", [True, False])
def test_rows_that_only_the_checks_call_equal_end_in_one_split(tmp_path, divides):
    rows = list({row["query"]: row for row in queries()}.values())
    splits = (
        {"train": rows + capitals(rows)} if divides else {"train": rows[:140], "test": rows[140:] + capitals(rows[:20])}
    )
    for name, own in splits.items():
        save(own, tmp_path / "data" / f"{name}.csv")
    subprocess.run([quorum_binary(), "clean", "data"], cwd=tmp_path, check=True, capture_output=True)
    written = [
        [row["query"].lower() for row in csv.DictReader(path.read_text().splitlines())]
        for path in (tmp_path / "clean").glob("*.csv")
        if path.name != "changes.csv"
    ]
    assert sum(map(len, written)) == sum(map(len, splits.values()))
    assert len(written) > 1 and sum(len(set(own)) for own in written) == len(rows)


@pytest.mark.slow
def test_a_table_of_genotypes_is_divided_although_the_checks_call_all_its_rows_equal(tmp_path):
    save(
        [dict(zip("vwxyz", row, strict=True)) for row in product(["AA", "Aa", "aa"], repeat=5)], tmp_path / "genes.csv"
    )
    done = subprocess.run(
        [quorum_binary(), "clean", "genes.csv", "--label", "none"],
        cwd=tmp_path,
        capture_output=True,
        text=True,
        check=True,
    )
    assert "train 193, validation 25, test 25; 0 rows dropped" in done.stdout


def test_copies_of_a_kept_split_that_differ_as_stored_go_only_on_request(tmp_path):
    rows = list({row["query"]: row for row in queries()}.values())
    splits = {"train": rows[:140], "test": rows[140:] + capitals(rows[:20])}
    for name in ("kept", "dropped"):
        (tmp_path / name).mkdir()
    changes, done = clean(tmp_path / "kept", splits, "--keep", "test")
    assert not changes and "kept 20 rows of train" in done.stderr and "--drop leakage.exact_overlap" in done.stderr
    changes, done = clean(tmp_path / "dropped", splits, "--keep", "test", "--drop", "leakage.exact_overlap")
    assert [line["split"] for line in changes] == ["train"] * 20 and "kept 20 rows" not in done.stderr


@pytest.mark.slow
@pytest.mark.parametrize(
    "options, dropped, is_noted", [([], 30, True), (["--id", "image_id"], 30, False), (["--id", "none"], 0, False)]
)
def test_the_summary_says_what_a_guessed_identifier_has_cost(tmp_path, options, dropped, is_noted):
    rows = [{"image_id": f"IMG_{number:05}", "caption": sentence(Random(number % 70))} for number in range(100)]
    changes, done = clean(tmp_path, {"train": rows}, *options)
    assert len(changes) == dropped
    assert ("30 of the dropped rows differ from a kept row in 'image_id'" in done.stdout + done.stderr) == is_noted


def calls():
    random = Random(1)
    rows = [
        {"question": sentence(random), "answer": sentence(random), "tools": [{"name": sentence(random, 1)}]}
        for _ in range(40)
    ]
    return [*rows, rows[0], *(row | {"tools": [{"name": "other"}]} for row in rows[1:7])]


@pytest.mark.slow
@pytest.mark.parametrize(
    "options, dropped", [([], 1), (["--input", "question", "--target", "answer"], 7), (["--ignore", "tools"], 7)]
)
def test_only_the_user_can_rule_a_column_out(tmp_path, options, dropped):
    changes, _ = clean(tmp_path, {"train": calls()}, *options, suffix=".jsonl")
    assert len(changes) == dropped


@pytest.mark.slow
def test_a_repair_that_keeps_some_duplicates_only_promises_to_reduce_them(tmp_path):
    save(calls(), tmp_path / "calls.jsonl")
    assert [
        problem["repair"] for problem in measure(tmp_path / "calls.jsonl", "--checks", "duplicates.exact")["problems"]
    ] == ["reduces"]


def test_a_key_that_only_one_row_has_does_not_tell_the_others_apart(tmp_path):
    rows = [{"text": sentence(Random(number % 20)), "label": 1} for number in range(21)]
    rows[5]["source"] = {"page": 1}
    changes, _ = clean(tmp_path, {"train": rows}, suffix=".jsonl")
    assert [(line["row"], line["kept_row"]) for line in changes] == [("20", "0")]


@pytest.mark.slow
def test_rows_with_two_labels_stay_although_test_has_no_labels(tmp_path):
    random = Random(1)
    train = [{"text": sentence(random), "label": "a"} for _ in range(30)]
    train += [train[0] | {"label": "b"}, train[1]]
    changes, _ = clean(tmp_path, {"train": train, "test": [{"text": sentence(random)} for _ in range(10)]})
    assert [(line["row"], line["kept_row"]) for line in changes] == [("31", "1")]


def shingles(text):
    words = text.split()
    return {tuple(words[start : start + 5]) for start in range(len(words) - 4)}


@pytest.mark.parametrize("also", [[], ["privacy.pii"]])
def test_a_near_duplicate_is_dropped_only_for_a_near_row_that_stays(tmp_path, also):
    random = Random(1)
    words = sentence(random, 600).split()
    words[0] = "maria.lopez@fastmail.com"
    texts = [" ".join(words[start : start + 100]) for start in range(0, 500, 5)]
    texts += [sentence(random, 20) for _ in range(900)]
    changes, _ = clean(
        tmp_path, {"train": [{"text": text} for text in texts]}, "--drop", ",".join(["duplicates.near", *also])
    )
    dropped = {int(line["row"]) for line in changes}
    assert 50 < len(dropped) < 80 and (0 in dropped) == bool(also)
    for line in changes[len(also) :]:
        assert int(line["kept_row"]) not in dropped
        own, kept = shingles(texts[int(line["row"])]), shingles(texts[int(line["kept_row"])])
        assert len(own & kept) >= 0.8 * len(own | kept)


def samples(random, count, genes=5):
    return [
        {
            "probe": "".join(random.choices("ACGT", k=24)),
            "gene": f"gene {random.randrange(genes)}",
            "tissue": random.choice(["skin", "bone", "lung"]),
            "label": random.randrange(2),
        }
        for _ in range(count)
    ]


EXACT = ["--checks", "duplicates.exact,leakage.exact_overlap,labels.conflicts"]


@pytest.mark.slow
@pytest.mark.parametrize("genes", [5, 1500])
def test_chance_does_not_excuse_rows_with_the_same_guessed_identifier(tmp_path, genes):
    random = Random(genes)
    train = samples(random, 900, genes)
    changes, _ = clean(
        tmp_path, {"train": [*train, *train[200:208]], "test": [*samples(random, 200, genes), *train[:150]]}
    )
    assert sorted((line["split"], int(line["row"])) for line in changes) == [
        *(("test", row) for row in range(200, 350)),
        *(("train", row) for row in range(900, 908)),
    ]
    assert by_id(measure(tmp_path / "data", *EXACT))["leakage.exact_overlap"]["verdict"] == "fail"
    assert by_id(measure(tmp_path / "clean", *EXACT))["leakage.exact_overlap"]["verdict"] == "pass"


@pytest.mark.slow
def test_only_the_repeated_records_are_reported_among_matches_by_chance(tmp_path):
    random = Random(1)
    train = samples(random, 1200)
    relabeled = train[300] | {"label": 1 - train[300]["label"]}
    save([*train, *train[200:208], relabeled], tmp_path / "data/train.csv")
    save([*samples(random, 200), *train[:3]], tmp_path / "data/test.csv")
    checks = by_id(measure(tmp_path / "data", *EXACT, "--rows", tmp_path / "rows"))
    assert checks["leakage.exact_overlap"]["summary"].startswith(
        "3 of 203 test rows are also in train, with the same 'probe'"
    )
    assert checks["duplicates.exact"]["summary"].startswith("8 of 1,209 rows in train are duplicates, with the same")
    assert checks["labels.conflicts"]["verdict"] == "warn"
    assert len((tmp_path / "rows/leakage.exact_overlap.csv").read_text().splitlines()) == 1 + 2 * 3


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", [str, "S{:05}".format])
def test_splits_that_each_number_their_rows_match_only_by_chance(tmp_path, name):
    random = Random(1)
    splits = {
        split: [{**row, "probe": name(number)} for number, row in enumerate(samples(random, count))]
        for split, count in (("train", 900), ("test", 300))
    }
    assert clean(tmp_path, splits)[0] == []
    assert measure(tmp_path / "data", *EXACT)["verdict"] == "pass"


def test_a_leak_does_not_cost_train_the_rows_that_are_equal_by_chance(tmp_path):
    random = Random(1)
    rows = [{name: random.randrange(6) for name in "abcde"} for _ in range(1500)]
    changes, _ = clean(tmp_path, {"train": rows[:1200], "test": rows[1200:] + rows[:150]}, "--max-loss", 1)
    assert len(changes) >= 150 and {line["split"] for line in changes} == {"test"}


def accepting(folder, *entries):
    lines = "".join(f"  - {{{entry}, reason: It is meant to be so.}}\n" for entry in entries)
    (folder / "quorum.yaml").write_text("accept:\n" + lines)
    return ["--settings", "quorum.yaml"]


def tickets():
    """Train repeats rows 0 to 9. Test has copies of rows 20 to 24, and validation of rows 30 to 32."""
    random = Random(1)
    rows = [{"text": sentence(random), "label": random.choice("ab")} for _ in range(160)]
    return {
        "train": rows[:100] + rows[:10],
        "validation": rows[100:130] + rows[30:33],
        "test": rows[130:] + rows[20:25],
    }


REPEATS = "problem: duplicates.rows, splits: [train]"
LEAK = "problem: leakage.copies, splits: [test, train], size: 5"


@pytest.mark.slow
@pytest.mark.parametrize(
    "entries, options, dropped",
    [
        ([REPEATS], [], {"validation": 3, "test": 5}),
        (["check: duplicates.exact"], [], {"validation": 3, "test": 5}),
        ([LEAK], [], {"train": 10, "validation": 3}),
        ([LEAK, REPEATS], ["--keep", "test", "--keep", "validation"], {"train": 3}),
        ([REPEATS], ["--drop", "duplicates.exact"], {"train": 10, "validation": 3, "test": 5}),
        ([REPEATS + ", size: 9", LEAK + ", until: 2020-01-01"], [], {"train": 10, "validation": 3, "test": 5}),
    ],
)
def test_the_rows_of_an_accepted_problem_stay(tmp_path, entries, options, dropped):
    changes, _ = clean(tmp_path, tickets(), *accepting(tmp_path, *entries), *options)
    assert [line["split"] for line in changes] == [split for split, count in dropped.items() for _ in range(count)]


def test_an_accepted_group_leak_moves_no_rows_but_copies_still_go(tmp_path):
    splits = {
        name: [row | {"author": sum(row["text"].encode()) % 12} for row in rows] for name, rows in tickets().items()
    }
    options = accepting(tmp_path, "check: leakage.group, column: author, size: 100%")
    changes, done = clean(tmp_path, splits, "--group", "author", *options)
    assert [line["reason"] for line in changes] == [SAME] * 18
    assert "accepted problems stay: leakage.group" in done.stdout
