"""Harmless findings do not warn, the harmful ones beside them still do, and a report leads with the rows."""

import random
import re
import shlex
import subprocess

from support.browser import faults_of
from support.measure import measure, run
from support.program import quorum_binary
from support.shapes import by_id, examples, failures, save, sentence, split_options


def verdict(name, *arguments):
    return by_id(measure(*arguments, "--checks", name))[name]["verdict"]


def texts(*added, count=200):
    return [{"text": row["text"]} for row in examples("text", count, 1)] + [{"text": text} for text in added]


def test_stock_phrases_warn_and_a_distinctive_copy_among_them_fails(tmp_path):
    stock = [{"text": phrase, "label": "a"} for phrase in ("thank you", "ok", "Yes, please.")]
    train, test = examples("text", 100, 1) + stock, examples("text", 30, 2) + stock
    report = measure(*split_options(tmp_path, train, test), "--checks", "leakage")
    assert failures(report) == [] and "stock phrases" in by_id(report)["leakage.exact_overlap"]["summary"]
    assert verdict("leakage.exact_overlap", *split_options(tmp_path, train + test[:1], test)) == "fail"
    names = [{"text": word} for word in sentence(random.Random(1), 60).split()]
    assert verdict("leakage.exact_overlap", *split_options(tmp_path, names[:45], names[40:])) == "fail"


def test_placeholders_are_no_personal_data(tmp_path):
    harmless = ["Write to jo@example.com today.", "Call (202) 555-0143 now.", "Open 192.168.0.1 in a browser."]
    assert verdict("privacy.pii", save(texts(*harmless), tmp_path / "a.jsonl")) == "pass"
    for real in ("Write to jo@example.com or k.berg@fjordpost.no today.", "Call (202) 363-0143 now."):
        assert verdict("privacy.pii", save(texts(*harmless, real), tmp_path / "b.jsonl")) == "warn"


def test_a_few_odd_cells_in_sentences_pass_and_many_warn(tmp_path):
    rows = [row | {"other": row["text"], "tags": ["a", "b"][:number % 3]} for number, row in enumerate(texts())]
    rows[0]["other"], rows[1]["text"] = "210", rows[1]["text"] + " cafÃ©"
    assert verdict("integrity.values", save(rows, tmp_path / "a.jsonl"), "--text", "text") == "pass"
    assert verdict("integrity.values", save(texts(*["cafÃ© au lait"] * 5), tmp_path / "b.jsonl")) == "warn"


def test_a_few_duplicates_are_told_under_a_pass(tmp_path):
    rows = texts(count=300)
    found = by_id(measure(save(rows + rows[:1], tmp_path / "a.jsonl"), "--checks", "duplicates"))
    assert {found[name]["verdict"] for name in ("duplicates.exact", "duplicates.near")} == {"pass"}
    assert found["duplicates.exact"]["summary"] == "1 of 301 rows in data is a duplicate"
    assert verdict("duplicates.exact", save(rows + rows[:3], tmp_path / "b.jsonl")) == "warn"


def test_names_are_no_stereotype_but_occupations_are(tmp_path):
    generator = random.Random(1)

    def said(his, hers):
        return [{"text": f"so {word} says {pronoun} likes {sentence(generator, 3)}"}
                for word, pronoun in ((his, "he"), (hers, "she")) for _ in range(100)] + texts()

    assert verdict("bias.npmi", save(said("John", "Mary"), tmp_path / "a.jsonl")) == "pass"
    assert verdict("bias.npmi", save(said("doctor", "nurse"), tmp_path / "b.jsonl")) == "warn"


def test_one_cause_gives_one_alarm_and_a_command_that_repairs_it(tmp_path):
    train, test, validation = (examples("text", 60, seed) for seed in (1, 2, 3))
    options = [*split_options(tmp_path / "my data", train + test[:5] + validation[:2], test),
               "--validation", save(validation, tmp_path / "validation.jsonl")]
    found = by_id(measure(*options))
    assert found["leakage.exact_overlap"]["summary"].endswith("also in train; also 2 of validation in train")
    assert {found[name]["cause"] for name in ("leakage.near_overlap", "leakage.ngram")} == {"leakage.exact_overlap"}
    run(*options, "--fail-on", "leakage.near_overlap", expect=(1,))
    output = run(*options).stdout
    assert output.count("\nFAIL") == 1 and "stats.columns" not in output and "the examples are texts" in output
    assert "stats.columns" in run(*options, "--all").stdout
    command = shlex.split(output.partition("Repair: quorum")[2].splitlines()[0])
    subprocess.run([quorum_binary(), *command], cwd=tmp_path, capture_output=True, check=False)
    assert failures(measure(tmp_path / "clean")) == []


def test_a_further_near_copy_is_an_alarm_of_its_own(tmp_path):
    train, test = examples("text", 60, 1), examples("text", 60, 2)
    train += test[:5] + [row | {"text": row["text"] + " too"} for row in test[5:8]]
    assert by_id(measure(*split_options(tmp_path, train, test)))["leakage.near_overlap"]["cause"] is None


def test_the_page_shows_both_examples_with_what_they_share(tmp_path, new_page):
    train, test = examples("text", 60, 1), examples("text", 30, 2)
    train += [row | {"text": "<b>Really</b> " + row["text"]} for row in test[:3]]
    run(*split_options(tmp_path, train, test), "--html", tmp_path / "report.html")
    page = new_page(tmp_path.as_uri())
    page.goto((tmp_path / "report.html").as_uri())
    finding = page.locator("article").first
    left, right = finding.locator(".pairs li").first.locator("> div").all()
    assert left.locator("mark").inner_text() == right.locator("mark").inner_text()
    assert "<b>Really</b>" in right.inner_text()
    assert left.bounding_box()["y"] == right.bounding_box()["y"] < finding.locator("table").first.bounding_box()["y"]
    assert not any(page.locator("article .scroll").evaluate_all("all => all.map(e => e.scrollWidth > e.clientWidth)"))
    assert not page.locator("[id='stats.columns']").is_visible()
    assert [fault for fault in faults_of(page) if not re.fullmatch("broken: [0-9a-f]{30}", fault)] == []


def test_a_common_phrase_passes_and_a_longer_passage_warns(tmp_path):
    generator = random.Random(9)
    train, test = ([{"text": sentence(generator, 8)} for _ in range(40)] for _ in range(2))
    for words, expected in ((8, "pass"), (14, "warn")):
        shared = sentence(generator, words)
        added = [[{"text": f"{shared} {sentence(generator, 6)}"}] for _ in range(2)]
        assert verdict("leakage.ngram", *split_options(tmp_path, train + added[0], test + added[1])) == expected


def test_swapped_premises_only_warn_and_copied_ones_fail(tmp_path):
    rows = examples("inference", 60, 1)
    swapped = [row | {"premise": row["hypothesis"], "hypothesis": row["premise"]} for row in rows]
    both = save(rows + swapped, tmp_path / "a.jsonl")
    assert verdict("duplicates.near", both) == "warn"
    assert verdict("duplicates.exact", both) == "pass"
    assert verdict("duplicates.exact", save(rows + rows, tmp_path / "b.jsonl")) == "fail"
