"""What was decided stays so, and an answer that cannot count is kept."""

from support.cuts import move_end
from support.review import refused


def test_a_group_keeps_its_split_across_a_version_without_it(crew):
    project = crew.texts(0, "1/1")

    def rows(numbers, **columns):
        return [{"id": n, "text": f"Text {n}", "group": f"g{n}"} | columns for n in numbers]

    project.load("annotations", rows(range(10), annotator="outsider", label="cat"))
    project.load("items", rows(range(10, 40), prediction="fox", score=0.9, model="m"))
    acceptance = project.accept_predictions()
    project.freeze()
    project.call("lead", "DELETE", f"/acceptances/{acceptance['id']}")
    project.freeze()
    other_seed = project.freeze(seed=1)
    project.load("annotations", rows(range(10, 100), annotator="outsider", label="cat"))
    assert project.call("lead", "GET", f"/versions/{project.freeze()}/diff?base=v1")["moves"] == []
    assert project.call("lead", "GET", f"/versions/{other_seed}/diff?base=v1")["moves"] != []


def test_a_cut_does_not_bring_back_a_discarded_chunk(crew):
    project = crew.recording(2, "2/2")
    project.answer("ann", "one")
    project.answer("bob", "two")
    first = project.tasks()[0]
    decision = crew.call("lead", "POST", f"/tasks/{first['id']}/adjudication", {"action": "discard"})["adjudication"]
    with refused(409, "was discarded"):
        move_end(crew.clients["rae"], first, 400)
    crew.call("lead", "DELETE", f"/adjudications/{decision['id']}")
    assert move_end(crew.clients["rae"], first, 400)["moved"]


def test_a_cut_does_not_remove_a_checked_label(crew):
    project = crew.recording(2, "1/1")
    first, second = (project.answer("ann", "words")["task"] for _ in range(2))
    project.call("lead", "PUT", "/spot-checks/share", {"share": 1})
    project.call("rae", "POST", "/spot-checks/leases", {})
    crew.call("rae", "POST", f"/tasks/{second['id']}/spot-check", {"label": "words"})
    assert not move_end(crew.clients["ann"], first, 400)["moved"]
    with refused(409, "was spot-checked"):
        move_end(crew.clients["rae"], first, 400)
    crew.call("rae", "DELETE", f"/tasks/{second['id']}/spot-check")
    assert move_end(crew.clients["ann"], first, 400)["moved"]


def test_an_answer_for_another_task_than_its_assignments_is_refused(crew):
    project = crew.texts(2)
    served = project.take("ann")
    task = served["task"]["id"]
    with refused(409, "restored from a backup"):
        project.send("ann", "POST", served, "cat", task=task + 1)
    project.send("ann", "POST", served, "dog", task=task)
    with refused(409, "restored from a backup"):
        project.send("ann", "PUT", served, "fox", task=task + 1)
    assert [[answer["answer"] for answer in each["annotations"]] for each in project.tasks()] == [["dog"], []]
    assert project.uncounted(served) == []


def returned_answer(crew):
    project = crew.texts(1)
    served = project.answer("ann", "cat")
    annotation = project.tasks()[0]["annotations"][0]["id"]
    project.call("rae", "POST", f"/annotations/{annotation}/return", {"remark": "Look again."})
    return project, served


def test_a_repeated_request_does_not_bring_back_a_returned_answer(crew):
    project, served = returned_answer(crew)
    with refused(409, "sent this answer back"):
        project.send("ann", "POST", served, "cat")
    assert project.uncounted(served) == [("cat", "returned")]
    assert project.take("ann")["returned"] == {"answer": "cat", "remark": "Look again."}
    project.send("ann", "POST", served, "cat")
    assert project.call("ann", "GET", "/desk")["remarks"] == []


def test_a_remark_that_was_never_served_is_listed(crew):
    project, served = returned_answer(crew)
    project.send("ann", "POST", served, "dog")
    assert [remark["remark"] for remark in project.call("ann", "GET", "/desk")["remarks"]] == ["Look again."]


def test_answers_to_an_archived_project_are_kept_as_late(crew):
    project = crew.texts(1)
    answered, held = project.answer("ann", "cat"), project.take("bob")
    project.call("lead", "PUT", "/archival", {"archived": True})
    for name, method, served, answer in [("bob", "POST", held, "dog"), ("ann", "PUT", answered, "fox")]:
        with refused(409, "archived"):
            project.send(name, method, served, answer)
    assert project.uncounted(held) == [("dog", "late"), ("fox", "late")]
    assert project.send("ann", "POST", answered, "cat", take=1)["served"] is None
    assert len(project.tasks()[0]["annotations"]) == 1


def test_importing_a_members_answer_keeps_the_one_they_are_giving(crew):
    project = crew.texts(1)
    served = project.take("ann")
    project.load("annotations", [{"id": 0, "annotator": "ann", "label": "fox"}])
    with refused(409, "kept but does not count"):
        project.send("ann", "POST", served, "cat")
    assert project.uncounted(served) == [("cat", "late")]
    assert [answer["answer"] for answer in project.tasks()[0]["annotations"]] == ["fox"]


def test_answers_imported_beyond_the_maximum_count(crew):
    project = crew.texts(1, "2/2")
    project.load("annotations", [
        {"id": 0, "annotator": f"outsider {n}", "label": label} for n, label in enumerate(["cat", "dog", "dog", "fox"])
    ])
    [task] = project.tasks()
    assert (task["consensus"]["label"], task["consensus"]["votes"], len(task["annotations"])) == ("dog", 3, 4)
