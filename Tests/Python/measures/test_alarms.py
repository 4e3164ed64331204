"""Harmless findings do not warn, the harmful ones beside them still do, and a report leads with the rows."""

import json
import random
import re
import shlex
import subprocess

import pytest
from playwright.sync_api import expect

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


@pytest.mark.slow
def test_placeholders_are_no_personal_data(tmp_path):
    harmless = ["Write to jo@example.com today.", "Call (202) 555-0143 now.", "Open 192.168.0.1 in a browser."]
    assert verdict("privacy.pii", save(texts(*harmless), tmp_path / "a.jsonl")) == "pass"
    for real in ("Write to jo@example.com or k.berg@fjordpost.no today.", "Call (202) 363-0143 now."):
        assert verdict("privacy.pii", save(texts(*harmless, real), tmp_path / "b.jsonl")) == "warn"


@pytest.mark.slow
def test_a_few_odd_cells_in_sentences_pass_and_many_warn(tmp_path):
    rows = [row | {"other": row["text"], "tags": ["a", "b"][:number % 3]} for number, row in enumerate(texts())]
    rows[0]["other"], rows[1]["text"] = "210", rows[1]["text"] + " cafÃ©"
    assert verdict("integrity.values", save(rows, tmp_path / "a.jsonl"), "--text", "text") == "pass"
    assert verdict("integrity.values", save(texts(*["cafÃ© au lait"] * 5), tmp_path / "b.jsonl")) == "warn"


@pytest.mark.slow
def test_a_few_duplicates_are_told_under_a_pass(tmp_path):
    rows = texts(count=300)
    found = by_id(measure(save(rows + rows[:1], tmp_path / "a.jsonl"), "--checks", "duplicates"))
    assert {found[name]["verdict"] for name in ("duplicates.exact", "duplicates.near")} == {"pass"}
    assert found["duplicates.exact"]["summary"] == "1 of 301 rows in data is a duplicate"
    assert verdict("duplicates.exact", save(rows + rows[:3], tmp_path / "b.jsonl")) == "warn"


@pytest.mark.slow
def test_names_are_no_stereotype_but_occupations_are(tmp_path):
    generator = random.Random(1)

    def said(his, hers):
        return [{"text": f"so {word} says {pronoun} likes {sentence(generator, 3)}"}
                for word, pronoun in ((his, "he"), (hers, "she")) for _ in range(100)] + texts()

    assert verdict("bias.npmi", save(said("John", "Mary"), tmp_path / "a.jsonl")) == "pass"
    assert verdict("bias.npmi", save(said("doctor", "nurse"), tmp_path / "b.jsonl")) == "warn"


@pytest.mark.slow
def test_one_cause_gives_one_alarm_and_a_command_that_repairs_it(tmp_path):
    train, test, validation = (examples("text", 60, seed) for seed in (1, 2, 3))
    options = [*split_options(tmp_path / "my data", train + test[:5] + validation[:2], test),
               "--validation", save(validation, tmp_path / "validation.jsonl")]
    output = run(*options, "--json", tmp_path / "report.json").stdout
    found = by_id(json.loads((tmp_path / "report.json").read_text()))
    assert found["leakage.exact_overlap"]["summary"].endswith("in train; 2 of 60 validation rows are also in train")
    assert {found[name]["cause"] for name in ("leakage.near_overlap", "leakage.ngram")} == {"leakage.exact_overlap"}
    run(*options, "--fail-on", "leakage.near_overlap", expect=(1,))
    assert output.count("\nFAIL") == output.count("[leakage.copies]") == 1
    assert "stats.columns" not in output and "the examples are texts" in output
    assert "stats.columns" in run(*options, "--all").stdout
    command = shlex.split(output.partition("Repair: quorum")[2].splitlines()[0])
    subprocess.run([quorum_binary(), *command], cwd=tmp_path, capture_output=True, check=False)
    assert failures(measure(tmp_path / "clean")) == []


@pytest.mark.slow
def test_further_near_copies_are_an_alarm_of_their_own_if_they_are_many(tmp_path):
    train, test = examples("text", 60, 1), examples("text", 60, 2)
    near = [row | {"text": row["text"] + " too"} for row in test[5:8]]
    for count, cause in ((1, "leakage.exact_overlap"), (3, None)):
        found = by_id(measure(*split_options(tmp_path, train + test[:5] + near[:count], test)))["leakage.near_overlap"]
        assert (found["verdict"], found["cause"]) == ("fail", cause)


@pytest.mark.slow
def test_the_page_shows_both_examples_with_what_they_share(tmp_path, new_page):
    train, test = examples("text", 60, 1), examples("text", 30, 2)
    train += [row | {"text": "<b>Really</b> " + row["text"]} for row in test[:3]]
    run(*split_options(tmp_path, train, test), "--html", tmp_path / "report.html")
    page = new_page(tmp_path.as_uri())
    page.goto((tmp_path / "report.html").as_uri())
    finding = page.locator("article").first
    finding.locator("summary").first.click()
    left, right = finding.locator(".pairs li").first.locator("> div").all()
    assert left.locator("mark").inner_text() == right.locator("mark").inner_text()
    assert "<b>Really</b>" in right.inner_text()
    assert left.bounding_box()["y"] == right.bounding_box()["y"] < finding.locator("table").first.bounding_box()["y"]
    assert not any(page.locator("article .scroll").evaluate_all("all => all.map(e => e.scrollWidth > e.clientWidth)"))
    assert not page.locator("[id='stats.columns']").is_visible()
    assert [fault for fault in faults_of(page) if not re.fullmatch("broken: [0-9a-f]{30}", fault)] == []


@pytest.mark.slow
def test_a_common_phrase_passes_and_a_longer_passage_warns(tmp_path):
    generator = random.Random(9)
    train, test = ([{"text": sentence(generator, 8)} for _ in range(40)] for _ in range(2))
    for words, expected in ((8, "pass"), (14, "warn")):
        shared = sentence(generator, words)
        added = [[{"text": f"{shared} {sentence(generator, 6)}"}] for _ in range(2)]
        assert verdict("leakage.ngram", *split_options(tmp_path, train + added[0], test + added[1])) == expected


@pytest.mark.slow
def test_a_stock_sentence_in_long_texts_passes_and_a_copied_passage_warns(tmp_path):
    generator = random.Random(9)
    train, test = ([{"text": sentence(generator, 100)} for _ in range(40)] for _ in range(2))
    for words, rest, expected in ((18, 100, "pass"), (30, 100, "warn"), (18, 0, "warn")):
        shared = sentence(generator, words)
        added = [[{"text": f"{shared} {sentence(generator, count)}"}] for count in (100, rest)]
        assert verdict("leakage.ngram", *split_options(tmp_path, train + added[0], test + added[1])) == expected


@pytest.mark.slow
def test_swapped_premises_only_warn_and_copied_ones_fail(tmp_path):
    rows = examples("inference", 60, 1)
    swapped = [row | {"premise": row["hypothesis"], "hypothesis": row["premise"]} for row in rows]
    both = save(rows + swapped, tmp_path / "a.jsonl")
    assert verdict("duplicates.near", both) == "warn"
    assert verdict("duplicates.exact", both) == "pass"
    assert verdict("duplicates.exact", save(rows + rows, tmp_path / "b.jsonl")) == "fail"


@pytest.mark.slow
def test_short_texts_that_are_one_shared_phrase_warn_only_if_they_are_many(tmp_path):
    generator = random.Random(3)
    train, test = ([{"text": sentence(generator, 8)} for _ in range(200)] for _ in range(2))
    for count, expected in ((1, "pass"), (5, "warn")):
        longer = [{"text": f"{row['text']} {sentence(generator, 9)}"} for row in test[:count]]
        assert verdict("leakage.ngram", *split_options(tmp_path, train + longer, test)) == expected


@pytest.mark.slow
def test_letters_of_a_script_without_spaces_count_as_half_a_word(tmp_path):
    generator = random.Random(4)

    def letters(count):
        return "".join(chr(generator.randrange(0x4E00, 0x6000)) for _ in range(count))

    train, test = ([{"text": letters(60)} for _ in range(40)] for _ in range(2))
    for count, expected in ((16, "pass"), (28, "warn"), (70, "warn"), (110, "fail")):
        shared = letters(count)
        added = [[{"text": shared + letters(40)}] for _ in range(2)]
        assert verdict("leakage.ngram", *split_options(tmp_path, train + added[0], test + added[1])) == expected


@pytest.mark.slow
def test_texts_that_share_a_passage_are_no_drift_but_another_topic_is(tmp_path):
    generator = random.Random(5)

    def asked(first_word):
        def words(count):
            return " ".join(f"w{generator.randrange(first_word, first_word + 600)}" for _ in range(count))

        return [{"text": f"{passage} {words(4)}"} for passage in [words(30) for _ in range(40)] for _ in range(8)]

    assert verdict("drift.vocabulary", *split_options(tmp_path, asked(0), asked(0))) == "pass"
    assert verdict("drift.vocabulary", *split_options(tmp_path, asked(0), asked(300))) != "pass"


@pytest.mark.slow
def test_free_wording_among_formulaic_texts_passes_and_gibberish_warns(tmp_path):
    generator = random.Random(6)
    rows = [{"text": f"the {place} in the city centre serves {food} food at a {price} price and is open until {hour}"}
            for place in ("pub", "bar", "inn", "cafe") for food in ("thai", "greek", "french", "local")
            for price in ("low", "fair", "high") for hour in ("six", "nine", "ten")]
    reworded = [{"text": " ".join(generator.sample(row["text"].split(), 12))} for row in rows[:3]]
    assert verdict("stats.perplexity", save(rows + reworded, tmp_path / "a.jsonl")) == "pass"
    gibberish = {"text": "xq zzv kkrt wqp mmnb vvx qqz"}
    assert verdict("stats.perplexity", save([*rows, *reworded, gibberish], tmp_path / "b.jsonl")) == "warn"


@pytest.mark.slow
def test_some_swearing_passes_in_labeled_texts_but_not_in_texts_to_imitate(tmp_path):
    def swearing(count):
        return [row | {"text": row["text"] + " shit" * (number < count)}
                for number, row in enumerate(examples("text", 200, 1))]

    assert verdict("content.unsafe", save(swearing(6), tmp_path / "a.jsonl")) == "pass"
    assert verdict("content.unsafe", save(swearing(30), tmp_path / "b.jsonl")) == "warn"
    unlabeled = [{"text": row["text"]} for row in swearing(6)]
    assert verdict("content.unsafe", save(unlabeled, tmp_path / "c.jsonl")) == "warn"


@pytest.mark.slow
def test_a_toll_free_number_is_nobodys(tmp_path):
    for number, expected in (("1-800-363-0143", "pass"), ("1-202-363-0143", "warn")):
        assert verdict("privacy.pii", save(texts(f"Call {number} now."), tmp_path / "a.jsonl")) == expected


@pytest.mark.slow
def test_repeated_stock_phrases_pass_and_copies_beside_them_warn(tmp_path):
    rows = texts(*["Yeah.", "What?", "Oh my God!"] * 20)
    assert verdict("duplicates.near", save(rows, tmp_path / "a.jsonl")) == "pass"
    assert verdict("duplicates.near", save(rows + rows[:40], tmp_path / "b.jsonl")) == "warn"


@pytest.mark.slow
def test_near_duplicates_with_different_labels_are_shown_side_by_side(tmp_path):
    rows = examples("text", 60, 1)
    twin = {"text": rows[0]["text"] + " too", "label": "other"}
    found = by_id(measure(save([*rows, twin], tmp_path / "a.jsonl"), "--checks", "labels.conflicts"))
    [shown] = found["labels.conflicts"]["examples"]
    assert found["labels.conflicts"]["verdict"] == "warn"
    assert {(shown["text"], shown["label"]), (shown["twin_text"], shown["twin_label"])} == {
        (row["text"], str(row["label"])) for row in (rows[0], twin)}


@pytest.mark.slow
def test_a_negated_hypothesis_may_have_another_label_but_an_equal_one_may_not(tmp_path):
    rows = examples("inference", 60, 1)
    for added, expected in ((" not", "pass"), ("", "warn")):
        twin = rows[0] | {"hypothesis": rows[0]["hypothesis"] + added, "label": "other"}
        assert verdict("labels.conflicts", save([*rows, twin], tmp_path / "a.jsonl")) == expected


@pytest.mark.slow
def test_an_optional_context_may_be_missing_but_a_prompt_may_not(tmp_path):
    generator = random.Random(7)
    rows = [{name: sentence(generator, 9) for name in ("instruction", "input", "output")} for _ in range(90)]
    for column, expected in (("input", "pass"), ("instruction", "warn")):
        sparse = rows[:30] + [row | {column: None} for row in rows[30:]]
        assert verdict("stats.columns", save(sparse, tmp_path / "a.jsonl")) == expected


@pytest.mark.slow
def test_row_numbers_with_gaps_restart_in_each_file_but_shared_identifiers_warn(tmp_path):
    def numbered(seed, numbers):
        return [row | {"Sr No.": number} for number, row in zip(numbers, examples("text", 100, seed), strict=False)]

    filtered = [number for number in range(1, 100) if number % 20]
    for numbers, expected in ((filtered, "pass"), (range(1, 500, 5), "warn")):
        options = split_options(tmp_path, numbered(1, numbers), numbered(2, numbers[:40]))
        assert verdict("leakage.index", *options) == expected


def test_one_duplicate_in_a_small_split_passes_and_two_warn(tmp_path):
    rows = texts(count=150)
    for count, expected in ((1, "pass"), (2, "warn")):
        assert verdict("duplicates.exact", save(rows + rows[:count], tmp_path / "a.jsonl")) == expected


@pytest.mark.slow
def test_grave_terms_in_labeled_texts_warn_from_one_in_a_hundred(tmp_path):
    for count, expected in ((1, "pass"), (3, "warn")):
        rows = [row | {"text": row["text"] + " kill yourself" * (number < count)}
                for number, row in enumerate(examples("text", 200, 1))]
        assert verdict("content.unsafe", save(rows, tmp_path / "a.jsonl")) == expected


@pytest.mark.slow
def test_the_page_folds_away_why_checks_were_skipped(tmp_path, new_page):
    rows = examples("text", 60, 1)
    twin = {"text": rows[0]["text"] + " too", "label": "other"}
    run(save([*rows, twin], tmp_path / "a.jsonl"), "--html", tmp_path / "report.html")
    page = new_page(tmp_path.as_uri())
    page.goto((tmp_path / "report.html").as_uri())
    expect(page.locator("[id='labels.conflicts'] .pairs")).to_contain_text("label other")
    reasons = page.get_by_text("inputs that this dataset lacks")
    expect(reasons).to_be_hidden()
    page.locator("summary", has_text=re.compile(r"^\d+ skipped")).press("Enter")
    expect(reasons).to_be_visible()
