"""The complete search for altered copies: `leakage.neighbours`, `duplicates.neighbours`, and cleaning."""

import json
import shlex
import subprocess
from random import Random

import numpy
import pandas
import pytest

from support.edited_copies import (
    HAN,
    THAI,
    VOCABULARY,
    edited,
    measurements,
    sentences,
    table_twins,
    text_twins,
    texts,
    with_changed_cells,
    word_pairs,
)
from support.mapreduce import measure_both_ways
from support.measure import measure, run
from support.program import quorum_binary
from support.settings import write_splits
from support.shapes import turns

LEAKS, DUPLICATES = "leakage.neighbours", "duplicates.neighbours"
# More than any sample of training has.
LARGE = 30_000


def result(data, check=LEAKS, *options):
    return measure(data, "--checks", check, *options)["checks"][0]


def listed(data, check=LEAKS, *options):
    """The check's result, and its flagged rows."""
    return result(data, check, "--rows", data.parent / "rows", *options), pandas.read_csv(
        data.parent / f"rows/{check}.csv"
    )


def positions(rows, split):
    return set(rows[rows["split"] == split]["position"])


def said(*arguments):
    return " ".join(run(*arguments).stdout.split())


def clean(*arguments):
    done = subprocess.run([quorum_binary(), "clean", *map(str, arguments)], capture_output=True, text=True, check=True)
    return " ".join(done.stderr.split())


def leaking_texts(folder, size, leaked=30, seed=1):
    """The first test rows have their copies in the last rows of train."""
    random = Random(seed)
    test = sentences(random, 1000)
    train = sentences(random, size) + [edited(random, text) for text in test[:leaked]]
    return write_splits(folder / "data", train=texts(train), test=texts(test))


@pytest.mark.parametrize("size", [1000, LARGE])
def test_a_leak_of_edited_texts_fails_at_any_size(size, tmp_path):
    check, rows = listed(leaking_texts(tmp_path, size))
    assert check["verdict"] == "fail" and check["values"]["is_sample"] is False
    assert check["summary"] == (
        "30 of 1,000 test rows have a close twin in train; the rate within train predicts 0 close twins")
    assert (positions(rows, "test"), positions(rows, "train")) == (set(range(30)), set(range(size, size + 30)))


@pytest.mark.slow_variants("30000-8-2")
@pytest.mark.parametrize("columns, changed", [(4, 1), (8, 2), (16, 3)])
@pytest.mark.parametrize("size", [1000, LARGE])
def test_a_leak_of_edited_table_rows_fails_at_any_size(size, columns, changed, tmp_path):
    test = measurements(1, 1000, columns)
    train = pandas.concat([measurements(2, size, columns), with_changed_cells(test[:30], changed)])
    check, rows = listed(write_splits(tmp_path / "data", train=train, test=test))
    assert check["verdict"] == "fail" and check["values"]["pairs"][0]["uncovered_rows"] == 0
    assert set(range(30)) <= positions(rows, "test") and set(range(size, size + 30)) <= positions(rows, "train")
    assert len(positions(rows, "test")) < 60


@pytest.mark.slow
@pytest.mark.parametrize("size", [1000, LARGE])
def test_noise_on_every_number_hides_no_leak(size, tmp_path):
    test = measurements(1, 1000, 10)
    noisy = test[:40] + numpy.random.default_rng(3).normal(0, 0.8, (40, 10)).round(3)
    check, rows = listed(
        write_splits(tmp_path / "data", train=pandas.concat([measurements(2, size, 10), noisy]), test=test)
    )
    assert check["verdict"] == "fail" and len(positions(rows, "test") & set(range(40))) >= 30


@pytest.mark.slow
@pytest.mark.parametrize("letters", [HAN, THAI], ids=["han", "thai"])
def test_scripts_without_spaces(letters, tmp_path):
    random, script = Random(2), {"vocabulary": letters, "gap": ""}
    test = sentences(random, 300, 40, 80, **script)
    train = sentences(random, 3000, 40, 80, **script) + [edited(random, text, 0.05, **script) for text in test[:20]]
    check, rows = listed(write_splits(tmp_path / "data", train=texts(train), test=texts(test)))
    assert (check["verdict"], positions(rows, "test")) == ("fail", set(range(20)))


@pytest.mark.slow
def test_a_system_prompt_makes_no_twins_and_hides_none(tmp_path):
    random = Random(3)
    system, prompts = sentences(random, 1, 80, 80)[0], sentences(random, 600)
    train = prompts[200:] + [edited(random, prompt) for prompt in prompts[:20]]
    (data := tmp_path / "data").mkdir()
    for name, rows in {"train": train, "test": prompts[:200]}.items():
        chats = [{"messages": turns(f"{system} {row}", sentences(random, 1)[0], system=None)} for row in rows]
        (data / f"{name}.jsonl").write_text("".join(json.dumps(chat) + "\n" for chat in chats))
    check, rows = listed(data)
    assert (check["verdict"], positions(rows, "test")) == ("fail", set(range(20)))


def test_texts_agree_with_brute_force(tmp_path):
    """Training has as many twins as test, at every similarity, so the check passes and counts them all."""
    random = Random(4)
    families = sentences(random, 100, 3, 40)
    rows = [edited(random, text, random.uniform(0, 0.4)) for text in families for _ in range(14)]
    rows += sentences(random, 1400, 3, 40)
    random.shuffle(rows)
    train, test = rows[500:], rows[:500]
    (tmp_path / "limits.yaml").write_text("leakage.neighbours: {rows_warn: 1}")
    data = write_splits(tmp_path / "data", train=texts(train), test=texts(test))
    counts = result(data, LEAKS, "--thresholds", tmp_path / "limits.yaml")["values"]["pairs"][0]
    assert counts["close_rows"] == len(text_twins(train, test)) > 100
    assert counts["uncovered_rows"] == sum(len(word_pairs(text)) < 4 for text in test)


@pytest.mark.parametrize("size, answers", [(500, 8), (40_000, 12)], ids=["exhaustive", "indexed"])
def test_table_rows_agree_with_brute_force(size, answers, tmp_path):
    random = numpy.random.default_rng(5)
    table = pandas.DataFrame(random.integers(0, answers, (size + 1000, 8)), columns=[f"answer_{n}" for n in "abcdefgh"])
    table["answer_a"] = "kind " + table["answer_a"].astype(str)
    train, test = table[1000:], table[:1000]
    check = result(write_splits(tmp_path / "data", train=train, test=test))
    counts = check["values"]["pairs"][0]
    assert (check["verdict"], counts["uncovered_rows"]) == ("pass", 0)
    codes = table.apply(lambda column: column.factorize()[0])
    assert counts["close_rows"] == len(table_twins(codes[1000:], codes[:1000], 2)) > 5


def templated(random, count):
    frames = [text.split() for text in sentences(Random(0), 6, 12, 12)]
    return [
        " ".join(
            f"{word} {random.choice(VOCABULARY[30 * slot : 30 * slot + 30])}" if slot % 2 else word
            for slot, word in enumerate(random.choice(frames))
        )
        for _ in range(count)
    ]


@pytest.mark.slow
def test_templated_texts_pass_and_the_report_shows_their_twins(tmp_path):
    random = Random(6)
    data = write_splits(tmp_path / "data", train=texts(templated(random, 20_000)), test=texts(templated(random, 500)))
    report = measure(data, "--checks", LEAKS)
    check = report["checks"][0]
    counts = check["values"]["pairs"][0]
    assert check["verdict"] == "pass" and counts["close_rows"] > 100
    assert counts["by_chance"] == pytest.approx(counts["close_rows"], rel=0.2)
    sentence = f"{counts['close_rows']} of 500 test rows have a close twin in train; the rate within train predicts"
    assert sentence in report["notes"][-1]


@pytest.mark.slow
def test_rows_outside_the_guarantee_are_counted_in_the_default_report(tmp_path):
    random = Random(7)
    test = sentences(random, 200) + sentences(random, 12, 2, 2)
    data = write_splits(tmp_path / "data", train=texts(sentences(random, 1000)), test=texts(test))
    assert "edited copies may be missed for 12 of 212 test rows" in said(data)


def test_exact_duplicates_in_train_excuse_no_leak(tmp_path):
    data = leaking_texts(tmp_path, 2000)
    train = pandas.read_csv(data / "train.csv")
    pandas.concat([train] * 6).to_csv(data / "train.csv", index=False)
    check, rows = listed(data)
    assert (check["verdict"], len(positions(rows, "test")), len(positions(rows, "train"))) == ("fail", 30, 180)


@pytest.mark.slow
@pytest.mark.parametrize(
    "share, length, leaked, verdict", [(0.12, 20, 30, "warn"), (0.12, 20, 80, "fail"), (0.02, 50, 30, "fail")]
)
def test_edited_duplicates_in_train_excuse_no_leak(share, length, leaked, verdict, tmp_path):
    random = Random(8)
    test, train = sentences(random, 1000, length, length), sentences(random, 3000, length, length)
    train += [edited(random, text, share) for text in train[:600] + test[:leaked]]
    check, rows = listed(write_splits(tmp_path / "data", train=texts(train), test=texts(test)))
    assert (check["verdict"], positions(rows, "test")) == (verdict, set(range(leaked)))
    assert "but only because train is full of such twins itself" in check["summary"]


@pytest.mark.slow
@pytest.mark.parametrize("leaked, verdict", [(12, "warn"), (32, "fail")])
def test_edited_duplicates_in_a_table_excuse_no_leak(leaked, verdict, tmp_path):
    """Many rows also have a twin by chance, which differs in three of the 16 cells."""
    table = measurements(1, 1500, 16)
    table.iloc[900:, 3:] = table.iloc[:600, 3:].to_numpy()
    table = table.sample(frac=1, random_state=0)
    test, train = table[:400], table[400:]
    train = pandas.concat([train, with_changed_cells(pandas.concat([train[:165], test[:leaked]]), 1)])
    check, rows = listed(write_splits(tmp_path / "data", train=train, test=test))
    assert (check["verdict"], positions(rows, "test")) == (verdict, set(range(leaked)))
    assert check["examples"][0]["text"].startswith("gauge_")


@pytest.mark.slow_variants
@pytest.mark.parametrize("kind", ["texts", "table"])
def test_variants_that_were_made_before_the_split_warn_and_get_no_repair(kind, tmp_path):
    random = Random(14)
    if kind == "texts":
        table = texts([edited(random, text, 0.03) for text in sentences(random, 100, 30, 40) * 12])
    else:
        table = pandas.concat([measurements(1, 100, 10)] * 12).assign(
            source=[f"run {row // 100}" for row in range(1200)]
        )
    table = table.sample(frac=1, random_state=0)
    report = measure(write_splits(tmp_path / "data", train=table[170:], test=table[:170]), "--checks", LEAKS)
    assert [(each["severity"], each["rows"], each["repair"]) for each in report["problems"]] == [
        ("warn", 170, "leaves")
    ]


@pytest.mark.slow
@pytest.mark.parametrize("fillers", [40, 80, 160])
def test_a_template_does_not_fail_where_chance_leaves_single_twins(fillers, tmp_path):
    random = Random(15)
    slots = [sentences(random, fillers, 4, 7) for _ in range(4)]
    rows = texts([" and ".join(map(random.choice, slots)) for _ in range(20_500)])
    assert result(write_splits(tmp_path / "data", train=rows[500:], test=rows[:500]))["verdict"] != "fail"


@pytest.mark.slow
@pytest.mark.parametrize("leaked, verdict", [(0, "pass"), (30, "fail")])
def test_the_columns_beside_a_text_are_searched_too(leaked, verdict, tmp_path):
    test = measurements(1, 500)
    splits = {"train": pandas.concat([measurements(2, 600), with_changed_cells(test[:leaked], 1)]), "test": test}
    commented = {name: table.assign(text=sentences(Random(name), len(table))) for name, table in splits.items()}
    assert result(write_splits(tmp_path / "data", **commented))["verdict"] == verdict


@pytest.mark.slow
@pytest.mark.parametrize(
    "size, held_out", [(3000, 1000), (10_000, 4500), (30_000, 1000)], ids=["exhaustive", "indexed", "large"]
)
def test_a_dense_table_passes_however_many_rows_have_a_twin_by_chance(size, held_out, tmp_path):
    """Five columns follow from one size, as the weight, the price and the dimensions of a stone do."""
    random = numpy.random.default_rng(size)
    count = size + held_out
    weights = random.lognormal(0, 0.5, (count, 1))
    table = pandas.DataFrame((weights * random.normal(1, 0.005, (count, 5))).round(4)).add_prefix("extent_")
    table = table.join(pandas.DataFrame(random.integers(0, 8, (count, 4))).add_prefix("grade_"))
    data = write_splits(tmp_path / "data", train=table[held_out:], test=table[:held_out])
    assert [check["verdict"] for check in measure(data, "--checks", f"{LEAKS},{DUPLICATES}")["checks"]] == ["pass"] * 2


@pytest.mark.slow
@pytest.mark.parametrize("in_train, in_test, rows", [(7, 5, 0), (10, 1, 1), (5, 5, 5)])
def test_an_instruction_that_chance_divides_is_no_shared_passage(in_train, in_test, rows, tmp_path):
    random = Random(18)
    instruction = sentences(random, 1, 30, 30)[0]
    splits = {
        name: texts([f"{instruction} {text}" for text in sentences(random, count)] + sentences(random, 100))
        for name, count in {"train": in_train, "test": in_test}.items()
    }
    pairs = result(write_splits(tmp_path / "data", **splits), "leakage.ngram")["values"]["pairs"]
    assert next(pair["rows"] for pair in pairs if pair["from"] == "test") == rows


@pytest.mark.slow_variants
@pytest.mark.parametrize("leaked, verdict", [(0, "pass"), (40, "fail")])
@pytest.mark.parametrize("crowd", ["narrow", "missing"])
def test_a_test_split_with_another_mix_of_rows_is_no_leak_and_hides_none(crowd, leaked, verdict, tmp_path):
    """Rows that lie close together are a fiftieth of train, and half of test."""

    def mixed(seed, usual, crowded):
        rows = measurements(seed + 10, crowded, 10)
        if crowd == "narrow":
            rows = (50 + (rows - 50) / 20).round(3)
        else:
            rows.iloc[:, 4:] = numpy.nan
        return pandas.concat([measurements(seed, usual, 10), rows])

    test = mixed(1, 500, 500)
    train = pandas.concat([mixed(2, 15_000, 300), with_changed_cells(test[:leaked], 1)])
    assert result(write_splits(tmp_path / "data", train=train, test=test))["verdict"] == verdict


def test_a_small_test_split_is_searched(tmp_path):
    random = Random(16)
    test = sentences(random, 12)
    train = sentences(random, 1000) + [edited(random, text) for text in test[:6]]
    assert result(write_splits(tmp_path / "data", train=texts(train), test=texts(test)))["verdict"] == "fail"


def test_a_leak_under_one_percent_warns_unless_the_user_has_set_that_share(tmp_path):
    random = Random(9)
    test = sentences(random, 5000)
    train = sentences(random, 5000) + [edited(random, text) for text in test[:40]]
    data = write_splits(tmp_path / "data", train=texts(train), test=texts(test))
    assert "The leak is small: 40 of 5,000 test rows." in said(data, "--checks", LEAKS)
    (tmp_path / "limits.yaml").write_text("leakage.neighbours: {rows_warn: 0.01}")
    assert result(data, LEAKS, "--thresholds", tmp_path / "limits.yaml")["verdict"] == "pass"


@pytest.mark.slow
def test_the_printed_repair_removes_every_copy(tmp_path):
    """One test row has more copies than the search keeps neighbours."""
    random = Random(10)
    test, sound = sentences(random, 500), sentences(random, 12_000)
    copies = [edited(random, text) for text in test[:30] + test[:1] * 8]
    write_splits(tmp_path / "data", train=texts(sound + copies), test=texts(test))
    measuring = [quorum_binary(), "measure", "data", "--checks", "leakage"]
    report = subprocess.run(measuring, cwd=tmp_path, capture_output=True, text=True, check=False)
    command = shlex.split(next(line for line in report.stdout.splitlines() if line.startswith("Repair: ")))[2:]
    done = subprocess.run([quorum_binary(), *command], cwd=tmp_path, capture_output=True, text=True, check=True)
    assert "remain" not in done.stderr
    cleaned = tmp_path / command[command.index("--out") + 1]
    assert list(pandas.read_csv(cleaned / "train.csv")["text"]) == sound
    assert list(pandas.read_csv(cleaned / "test.csv")["text"]) == test


@pytest.mark.slow
def test_the_warning_about_altered_copies_spells_its_options_for_python(tmp_path, monkeypatch):
    monkeypatch.setenv("QUORUM_SURFACE", "python")
    said = clean(leaking_texts(tmp_path, 200), "--out", tmp_path / "out")
    assert f"add drop='{LEAKS}', and join_similar=True for" in said


@pytest.mark.slow
def test_plain_cleaning_keeps_altered_copies_and_counts_them(tmp_path):
    data = leaking_texts(tmp_path, 2000)
    assert f"altered copies remain across the splits, for 30 held-out rows; to drop them, add --drop {LEAKS}" in clean(
        data, "--out", tmp_path / "out"
    )
    assert len(pandas.read_csv(tmp_path / "out/train.csv")) == 2030

    pandas.concat(pandas.read_csv(data / f"{name}.csv") for name in ("train", "test")).to_csv(
        tmp_path / "all.csv", index=False
    )
    assert "altered copies remain, in 30 pairs of rows" in clean(tmp_path / "all.csv", "--out", tmp_path / "divided")
    assert "remain" not in clean(
        tmp_path / "all.csv", "--no-split", "--drop", DUPLICATES, "--out", tmp_path / "dropped"
    )
    assert len(pandas.read_csv(tmp_path / "dropped/data.csv")) == 3000


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["texts", "table"])
def test_edited_duplicates_only_warn(kind, tmp_path):
    random = Random(11)
    if kind == "texts":
        rows = sentences(random, 12_000)
        table = texts(rows + [edited(random, text) for text in rows[:4000]])
    else:
        table = measurements(1, 12_000, 10)
        table = pandas.concat([table, with_changed_cells(table[:4000], 1)])
    check, rows = listed(write_splits(tmp_path / "data", train=table), DUPLICATES)
    assert (
        check["verdict"] == "warn" and "4,000 of 16,000 rows in train are edited copies of another" in check["summary"]
    )
    assert positions(rows, "train") == set(range(4000)) | set(range(12_000, 16_000))
    assert set(rows[rows["surplus"]]["position"]) == set(range(12_000, 16_000))


def test_a_twin_with_another_label_or_target_is_not_dropped(tmp_path):
    random = Random(17)
    prompts, replies = sentences(random, 300, 40, 40), sentences(random, 330, 10, 10)
    twins = [edited(random, prompt, 0.03) for prompt in prompts[:40]]
    tables = {
        "labeled": pandas.DataFrame({"text": prompts + twins, "label": ["yes"] * 310 + ["no"] * 30}),
        "answered": pandas.DataFrame(
            {
                "prompt": prompts[:40] + sentences(random, 260, 8, 8) + twins,
                "completion": replies[:300] + replies[:10] + replies[300:],
            }
        ),
    }
    for name, table in tables.items():
        table.to_csv(tmp_path / f"{name}.csv", index=False)
        clean(tmp_path / f"{name}.csv", "--no-split", "--drop", DUPLICATES, "--out", tmp_path / name)
        assert list(pandas.read_csv(tmp_path / name / "changes.csv")["row"]) == list(range(300, 310))


@pytest.mark.slow
def test_rows_of_a_template_or_of_few_values_are_no_duplicates(tmp_path):
    survey = pandas.DataFrame(numpy.random.default_rng(1).integers(1, 6, (5000, 9))).add_prefix("question_")
    for name, table in {"templated": texts(templated(Random(12), 20_000)), "survey": survey}.items():
        assert result(write_splits(tmp_path / name, train=table), DUPLICATES)["verdict"] == "pass"


@pytest.mark.slow
def test_a_search_beyond_its_limit_says_so_and_calls_no_leak_small(tmp_path):
    data = leaking_texts(tmp_path, 2000, leaked=200)
    (tmp_path / "limits.yaml").write_text("leakage.neighbours: {max_comparisons: 300000000}")
    limited = (data, "--checks", LEAKS, "--thresholds", tmp_path / "limits.yaml")
    text = said(*limited, "--json", tmp_path / "report.json")
    check = json.loads((tmp_path / "report.json").read_text())["checks"][0]
    searched = check["values"]["pairs"][0]["of_rows"]
    assert check["verdict"] == "fail" and check["values"]["is_sample"] and 200 < searched < 600
    assert f"Not searched, to save time: edited copies across splits in {1000 - searched} of 1,000 rows." in text
    thorough = said(*limited, "--thorough")
    assert "200 of 1,000 test rows" in thorough and "Not searched" not in thorough


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["texts", "table"])
def test_threads_row_order_and_parts_change_nothing(kind, tmp_path):
    """The table's controls are a sample, and it is searched by an index, although each part alone would not be."""
    random = Random(13)
    if kind == "texts":
        test, train = sentences(random, 400), sentences(random, 3000)
        test, train = texts(test), texts(train + [edited(random, text) for text in test[:20] * 2 + train[:100]])
    else:
        test, train = measurements(1, 600, 10), measurements(2, 16_000, 10)
        train = pandas.concat([train, with_changed_cells(pandas.concat([test[:20], test[:20], train[:500]]), 1)])
    both = ("--checks", f"{LEAKS},{DUPLICATES}")
    shuffled = {"train": train.sample(frac=1, random_state=1), "test": test}
    checks, _ = measure_both_ways(tmp_path, shuffled, *both, parts=2, buckets=2, suffix=".csv")
    assert checks[LEAKS]["values"]["pairs"][0]["close_rows"] == 20 and checks[DUPLICATES]["verdict"] == "warn"
    ordered = measure(write_splits(tmp_path / "data", train=train, test=test), *both, "--threads", 1)
    assert {check["id"]: check["values"] for check in ordered["checks"]} == {
        name: checks[name]["values"] for name in checks
    }
