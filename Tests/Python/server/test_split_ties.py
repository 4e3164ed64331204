"""Tasks that are tied share a split in every later version."""

import pytest

from support.gate import Project, sentence

RATIOS = {"train": 0.5, "validation": 0, "test": 0.5}


def labeled_project(site, count: int = 8) -> tuple[Project, list[int]]:
    """Settled tasks, each in a group of its own."""
    project = Project(site.lead, site.data).add_items([{"text": sentence(row), "label": "yes"} for row in range(count)])
    return project, [task["id"] for task in project.call("GET", "task-search")["tasks"]]


def freeze_and_list_moves(project: Project, seed: int, base: str) -> dict[int, str]:
    version = project.call("POST", "versions", {"ratios": RATIOS, "seed": seed})["name"]
    moved = project.call("GET", f"versions/{version}/diff?base={base}")["moved"]["examples"]
    return {example["task"]: example["after"]["split"] for example in moved}


def test_tied_tasks_move_to_train_and_stay_together_with_any_seed(site_on_each_database):
    project, tasks = labeled_project(site_on_each_database)
    project.call("POST", "versions", {"ratios": RATIOS, "seed": 0})
    # The sets share a task. Five tasks do not fit a split of four, so some have to move.
    tie = project.call("POST", "split-ties", {"sets": [tasks[:2], tasks[1:5]], "finding": "v1/leakage.audio"})
    assert project.call("GET", "split-ties")["ties"] == [tie] and tie["tasks"] == 5
    tied, moves = set(tasks[:5]), freeze_and_list_moves(project, 0, "v1")
    assert set(moves.values()) == {"train"} and moves.keys() <= tied
    for seed in (1, 2, 3):
        assert tied & freeze_and_list_moves(project, seed, "v2").keys() in (set(), tied)

    project.call("DELETE", f"split-ties/{tie['id']}")
    assert freeze_and_list_moves(project, 0, "v2") == {}
    assert set() < tied & freeze_and_list_moves(project, 4, "v2").keys() < tied


def test_a_tie_moves_no_task_out_of_train_whatever_the_order_of_its_tasks(site):
    project, tasks = labeled_project(site, 16)
    project.call("POST", "versions", {"ratios": {"train": 0, "validation": 0, "test": 1}})
    trained = freeze_and_list_moves(project, 0, "v1").keys()
    tested = sorted(set(tasks) - trained)
    project.call("POST", "split-ties", {"sets": list(zip(trained, tested, strict=True))})
    assert freeze_and_list_moves(project, 0, "v2") == dict.fromkeys(tested, "train")


def test_a_tie_needs_sets_of_the_projects_own_tasks(site):
    (project, tasks), (_, foreign) = labeled_project(site), labeled_project(site)
    for body, message in [
        ({"sets": [[tasks[0], tasks[0]]]}, "two or more different tasks"),
        ({"sets": [[tasks[0], foreign[0]]]}, f"There is no task {foreign[0]}"),
        ({"sets": [tasks] * 251}, "at most 2000 tasks"),
        ({"sets": [tasks], "finding": "Ann's copies"}, "as in v1/leakage.audio"),
    ]:
        with pytest.raises(AssertionError, match=message):
            project.call("POST", "split-ties", body)
    assert project.call("GET", "split-ties")["ties"] == []
