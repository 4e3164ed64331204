"""The column `at`, as spreadsheets save it."""

import pytest

from support.corpora import Project


def answers(folder, *times: str):
    rows = "".join(f'text {n},ann,good,"{time}"\n' for n, time in enumerate(times))
    (folder / "answers.csv").write_text("text,annotator,label,at\n" + rows)
    return folder / "answers.csv"


@pytest.mark.parametrize("times", [
    ["04.03.2025 10:30", "4 Mar 2025 10:30", "2025/03/04 10:30", "45720.4375", "1741084200", "2025-03-14 10:30"],
    ["04/03/2025 10:30", "14/03/2025 10:30"],
    ["3/4/25 10:30 AM", "3/14/25 10:30 AM"],
])
def test_dates_are_read_in_the_order_that_their_column_shows(site, tmp_path, times):
    project = Project(site, "classification", labels=["good", "bad"])
    project.load(answers(tmp_path, *times), "--as=annotations")
    found = sorted(task["annotations"][0]["submitted_at"][:16] for task in project.tasks())
    assert found == ["2025-03-04T10:30"] * (len(times) - 1) + ["2025-03-14T10:30"]


@pytest.mark.slow
@pytest.mark.parametrize(("time", "problem"), [("03/04/2025", "the day or the month"), ("10:30", "is not a time")])
def test_a_date_is_not_guessed(site, tmp_path, time, problem):
    project = Project(site, "classification", labels=["good", "bad"])
    assert problem in project.refusal(answers(tmp_path, time), "--as=annotations")
