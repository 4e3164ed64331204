"""Each job of the gallery goes from a file through three annotators to an export that `datasets` loads."""

import itertools
import subprocess

import datasets
import pytest

from support.gallery import ANSWERS, GALLERY, JOBS, LabeledJob
from support.program import quorum_binary
from support.run_size import quick_or_whole

PREFERENCES = sum(
    len(better) * len(worse)
    for answer in ANSWERS["rank-replies"] for better, worse in itertools.combinations(answer["ranking"], 2))
# The format that a job's trainer reads, and one of its columns.
TRAINED = {
    "compare-replies": ("preference", lambda row: row["chosen"][:7], ["Take a ", "Jupiter"]),
    "rank-replies": ("preference", lambda row: row["chosen"] != row["rejected"], [True] * PREFERENCES),
    "question-answering": ("squad", lambda row: row["answers"]["text"], [["1964"], ["Mira Holt"], []]),
    "write-reply": (
        "chat", lambda row: row["messages"][-1]["content"], [each["reply"] for each in ANSWERS["write-reply"]]),
}


def holds(exported, given) -> bool:
    """Whether they are equal, except that exported turns and spans may have further members."""
    if isinstance(given, dict):
        return all(holds(exported[name], value) for name, value in given.items())
    if isinstance(given, list):
        return len(exported) == len(given) and all(map(holds, exported, given))
    return exported == given


def named(value, feature):
    """Replaces the indices of classes by their names."""
    if value is not None and isinstance(feature, datasets.ClassLabel):
        return feature.int2str(value)
    if isinstance(value, dict):
        return {name: named(member, feature[name]) for name, member in value.items()}
    return [named(item, feature.feature) for item in value] if isinstance(value, list) else value


@pytest.mark.slow_variants
@pytest.mark.parametrize("job", quick_or_whole(["check-caption", "classify-text"], JOBS))
def test_a_job_is_labeled_and_its_export_loads(site, new_page, tmp_path, job):
    labeled = LabeledJob(site, new_page, job)

    def load(format: str):
        return datasets.load_dataset(str(labeled.export(format, tmp_path / format)), split="train", cache_dir=tmp_path)

    data, form = load("parquet"), labeled.project["form"]
    rows = [named(row, data.features) for row in data]
    voted = [question["name"] for question in form["questions"] if question["match"] != "none"]
    assert [row["votes"] for row in rows] == [3, 3, 3]
    for given, answer in zip(labeled.rows, ANSWERS[job], strict=True):
        texts = {name: value for name, value in given.items() if name not in ("audio", "image", "tools")}
        comments = {name: [text] * 3 for name, text in answer.items() if name not in voted}
        found = [row for row in rows if holds(row, texts | dict.fromkeys(voted) | answer | comments)]
        assert len(found) == 1, (answer, rows)
        assert "image" not in given or found[0]["image"].size == (480, 300)
        assert "audio" not in given or found[0]["audio"].get_all_samples().duration_seconds > 1
    if job in TRAINED:
        format, read, expected = TRAINED[job]
        assert sorted(map(read, load(format))) == sorted(expected)


@pytest.mark.slow
@pytest.mark.parametrize("job", JOBS)
def test_the_command_takes_the_file_of_a_job(site, job):
    command = [quorum_binary(), "project", "create", "--from", GALLERY / f"{job}.json", "--name", job]
    subprocess.run([*command, "--owner", "lead", "--data", site.data], check=True)
    [project] = [each for each in site.lead.call("GET", "/api/v1/projects")["projects"] if each["name"] == job]
    assert {question["name"] for question in project["form"]["questions"]} >= set(ANSWERS[job][0])
