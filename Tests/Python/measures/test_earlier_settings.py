"""The settings that `quorum init` of a release wrote pass on unchanged data, or the report names the line to change."""

import re
import shutil
from pathlib import Path

import pytest

from support.measure import measure, run
from support.settings import init, settings_file

FIXTURES = Path(__file__).with_name("earlier_settings")
FILES = sorted(str(path.relative_to(FIXTURES)) for path in FIXTURES.glob("*/*.yaml"))
OUTDATED = [f"{name}/1.1.0.yaml" for name in (
    "blank-labels", "ids-as-strings", "labels-of-minus-one", "lists-of-labels", "mixed-units", "totals")]


def copied(name: str, folder: Path) -> Path:
    return shutil.copytree((FIXTURES / name).parent, folder / "copy") / Path(name).name


def failures(settings: Path) -> list[dict]:
    return [problem for problem in measure("--settings", settings)["problems"] if problem["severity"] == "fail"]


def follow(problem: dict, settings: Path) -> None:
    """Edits the file as the report says."""
    lines = settings.read_text().splitlines()
    if removal := re.search(r"remove '(.*?)' from line (\d+)", problem["advice"]):
        index = int(removal[2]) - 1
        lines[index] = lines[index].replace(removal[1] + ", ", "")
    elif change := re.search(r"write '(type: \w+)' in line (\d+)", problem["advice"]):
        index = int(change[2]) - 1
        lines[index] = re.sub(r"type: \w+", change[1], lines[index])
    else:
        assert problem["checks"] == ["reading.lines"]
        [entry] = problem["accept"]
        lines.insert(lines.index("accept:") + 1, "  - " + entry.removeprefix("- ").replace('""', "Layout."))
    settings.write_text("\n".join(lines))


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", [name for name in FILES if name not in OUTDATED])
def test_earlier_settings_pass(name):
    run("--settings", FIXTURES / name, expect=(0,))


@pytest.mark.slow
@pytest.mark.parametrize("name", OUTDATED)
def test_outdated_settings_pass_after_the_change_that_the_report_names(name, tmp_path):
    settings = copied(name, tmp_path)
    [problem] = failures(settings)
    assert "drop" not in problem["advice"]
    follow(problem, settings)
    run("--settings", settings, expect=(0,))


@pytest.mark.slow
@pytest.mark.parametrize("name, file, old, new, advice", [
    ("blank-labels/1.1.0.yaml", "train.jsonl", '"keep"', '""', "change the rule in line 16 of the settings"),
    ("ids-as-strings/1.1.0.yaml", "train.jsonl", '"1000"', '"lost"', "change the rule in line 16 of the settings"),
    ("orders/1.2.0.yaml", "train.csv", "basic", "basik", "change the rule in line 19 of the settings"),
])
def test_a_fault_of_the_data_is_not_blamed_on_the_release(name, file, old, new, advice, tmp_path):
    settings = copied(name, tmp_path)
    data = settings.parent / "data" / file
    data.write_text(data.read_text().replace(old, new, 1))
    [problem] = failures(settings)
    assert advice in problem["advice"] and "1.1.0" not in problem["advice"]


@pytest.mark.slow
def test_only_a_file_without_a_version_can_be_from_an_earlier_release(tmp_path):
    settings = copied("blank-labels/1.1.0.yaml", tmp_path)
    assert "in 1.1.0" in failures(settings)[0]["advice"]
    settings.write_text(settings.read_text() + "version: 1\n")
    [problem] = failures(settings)
    assert "remove 'required: true' from line 16" in problem["advice"] and "1.1.0" not in problem["advice"]


@pytest.mark.slow
def test_init_writes_a_version_and_a_later_one_is_refused(tmp_path):
    text = init(FIXTURES / "orders/data", "--out", "-", cwd=tmp_path).stdout
    assert re.search(r"(?m)^version: 1\b", text)
    run("--settings", settings_file(tmp_path, text), expect=(0,))
    later = text.replace("version: 1", "version: 3") + "new_key: true\n"
    assert "line 3: version" in (error := run("--settings", settings_file(tmp_path, later), expect=(2,)).stderr)
    assert "upgrade Quorum" in error
