"""Every search finds a fault in the last rows of a large file, or the headline says what was not searched."""

import csv
import functools
import json

import pytest
import yaml

from support.measure import run
from support.search_cases import CASES, crowded_copies
from support.shapes import by_id

#: The data on which a limit takes effect, if that of the check's case is too easy.
LIMITED_CASES = {"leakage.exact_overlap.max_comparisons": crowded_copies}


@functools.cache
def searches() -> set[str]:
    declarations = [line.split("\t") for line in run("--print-checks").stdout.splitlines()]
    return {check for check, _, _, approach in declarations if approach == "search"}


def search(check: str, planted, arguments: list, folder) -> tuple[bool, bool]:
    """Returns whether the fault was found, and whether the headline names a gap of this check."""
    folder.mkdir()
    chosen = "stats.columns" if check.startswith("reading.") else check
    text = run(*arguments, "--checks", chosen, "--json", folder / "report.json", "--rows", folder / "rows").stdout
    result = by_id(json.loads((folder / "report.json").read_text()))[check]
    headline = " ".join(text.split("\n\n")[0].split())
    for gap in result["not_searched"]:
        assert gap["subject"] in headline.partition("Not searched")[2] and "--thorough" in headline
        assert "No check found a problem" not in headline
    has_gap = bool(result["not_searched"])
    if not planted.lists_rows:
        return result["verdict"] in ("warn", "fail"), has_gap
    listing = folder / "rows" / f"{check}.csv"
    lines = csv.DictReader(listing.read_text().splitlines()) if listing.exists() else []
    listed = {(line["split"], int(line["position"])) for line in lines}
    # Copies are listed with their originals, and a stretch has approximate ends.
    return len(listed & planted.rows) >= 0.8 * planted.count and len(listed) <= 4 * planted.count + 50, has_gap


def test_every_search_has_a_case():
    assert searches() == set(CASES)


@pytest.mark.slow_variants(
    "leakage.near_overlap-quick", "leakage.neighbours-quick", "leakage.semantic-quick",
    "leakage.exact_overlap-quick", "leakage.ngram-quick", "leakage.reference-quick", "leakage.parts-quick",
    "leakage.interactions-quick", "leakage.group-quick", "leakage.index-quick", "leakage.time-quick",
    "leakage.windows-quick", "leakage.oversampling-quick", "leakage.test_labels-quick", "leakage.pictures-quick",
    "leakage.audio-quick",
)
@pytest.mark.parametrize("size", ["quick", pytest.param("large", marks=pytest.mark.slow(release=True))])
@pytest.mark.parametrize("check", CASES)
def test_a_fault_in_the_last_rows_is_found_or_the_headline_names_the_limit(tmp_path, check, size):
    planted = CASES[check].plant(getattr(CASES[check], size), tmp_path)
    is_found, has_gap = search(check, planted, planted.write(tmp_path), tmp_path / "default")
    assert is_found or has_gap and size == "large"


@pytest.mark.slow
def test_a_lowered_limit_is_named_in_the_headline_and_thorough_lifts_it(tmp_path):
    declared = yaml.safe_load(run("--print-thresholds").stdout)
    limits = [(check, name) for check, names in declared.items() for name in names if name.startswith("max_")]
    assert limits
    for check, name in limits:
        folder = tmp_path / f"{check}.{name}"
        folder.mkdir()
        special = LIMITED_CASES.get(folder.name)
        planted = special() if special else CASES[check].plant(CASES[check].quick, folder)
        (folder / "thresholds.yaml").write_text(json.dumps({check: {name: 10}}))
        arguments = [*planted.write(folder), "--thresholds", folder / "thresholds.yaml"]
        assert search(check, planted, arguments, folder / "limited")[1], folder.name
        assert search(check, planted, [*arguments, "--thorough"], folder / "thorough") == (True, False), folder.name
