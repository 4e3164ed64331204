"""A judge's figures, corrected by the random sample, and what they promise."""

import random
from collections import Counter

import pytest
from scipy.stats import binomtest

from support.erasure import deployment
from support.graded_replies import Graded, covers, pass_rate, replies, width
from support.models import ModelServer
from support.server import wait_for

UNKNOWN = {"value": None, "interval": None}


@pytest.fixture(scope="module", params=["sqlite", "postgres"])
def service(request, tmp_path_factory):
    with deployment(tmp_path_factory.mktemp("figures"), request.param) as running:
        yield running


def stratified(project: Graded, drawn: list[str], items=None) -> float:
    """The textbook estimate: each verdict's share of the tasks, times the pass rate of its drawn tasks."""
    items = list(items or project.rows)
    return sum(
        project.share("verdict", verdict, items) * project.share(
            "truth", items=[item for item in drawn if project.rows[item]["verdict"]["label"] == verdict])
        for verdict in ("pass", "fail"))


def table_of(project: Graded, items) -> Counter:
    return Counter((project.rows[item]["truth"]["label"], project.rows[item]["verdict"]["label"]) for item in items)


def cells(figures: dict) -> dict:
    return {(cell["label"], cell["verdict"]): cell["tasks"] for cell in figures["table"]}


def searched_cells(project: Graded, figures: dict) -> dict:
    query = {"model": figures["model"], "counted_for_model": figures["model"]}
    query |= {"sample": True} if figures["table_basis"] == "sample" else {}
    return {cell: len(project.items(label=cell[0], verdict=cell[1], **query)) for cell in cells(figures)}


@pytest.mark.both_databases
def test_pass_rate_is_corrected_by_the_sample_and_sliced_by_a_column(service):
    project = Graded(service, "Corrected", replies(1200))
    drawn = project.draw(0.2)
    project.label(drawn)
    figures = project.figures(slice="topic")

    assert pass_rate(figures)["value"] == pytest.approx(stratified(project, drawn))
    assert covers(pass_rate(figures), project.share("truth"))
    assert not covers(pass_rate(figures), project.share("verdict"))
    assert figures["shares"][0]["judge"] == pytest.approx(project.share("verdict"))
    assert (figures["basis"], figures["problem"], figures["uses_judge"]) == ("sample", None, True)
    assert (figures["tasks"], figures["judged"], figures["sample"]["labeled"]) == (1200, 1200, len(drawn))
    assert cells(figures) == table_of(project, drawn) and figures["compared"] == len(drawn)
    for (label, verdict), tasks in cells(figures).items():
        assert len(project.items(sample=True, label=label, model="judge", verdict=verdict)) == tasks

    slices = {part["value"]: part for part in figures["slices"]}
    assert figures["slice_columns"] == ["topic"] and sum(part["tasks"] for part in slices.values()) == 1200
    refunds = [item for item, row in project.rows.items() if row["topic"] == "refund"]
    expected = stratified(project, [item for item in drawn if item in refunds], refunds)
    assert pass_rate(slices["refund"])["value"] == pytest.approx(expected)
    assert slices["gift"]["shares"][0] == {"answer": "pass", "corrected": UNKNOWN, "judge": None}

    label = {item: row["truth" if item in drawn else "verdict"]["label"] for item, row in project.rows.items()}
    bad = sum(label[item] == "pass" != row["truth"]["label"] for item, row in project.rows.items())
    kept = figures["kept"][0]
    assert kept["rows"] == list(label.values()).count("pass") and kept["bad"] < kept["max_bad"] >= bad

    preview = project.call("POST", "version-preview", {"judge": "judge", "keep": ["label=pass"]})["kept"]
    assert (preview["examples"], preview["bad"], preview["max_bad"]) == (kept["rows"], kept["bad"], kept["max_bad"])

    assert project.figures(slice="topic") == figures
    assert project.call("GET", "model/report")["models"][0]["questions"] == [figures | {"slices": []}]


@pytest.mark.slow
@pytest.mark.both_databases
def test_report_counts_the_latest_verdicts_of_each_model(service):
    project = Graded(service, "Several models", replies(300))
    drawn = project.draw(0.3)
    project.label(drawn + [item for item in project.rows if item not in drawn][:40])
    project.judge("partial", drawn + ["r7", "r8", "r9"])
    project.judge("changed")
    for row in list(project.rows.values())[::2]:
        row["verdict"] = {"label": "fail"}
    project.judge("changed")
    project.judge("newest", ["r1"])
    reported = {model["model"]: model["questions"][0] for model in project.call("GET", "model/report")["models"]}

    assert reported == {model: project.figures(model=model) for model in ("judge", "partial", "changed", "newest")}
    assert project.figures()["model"] == "newest"
    assert reported["changed"]["shares"][0]["judge"] == pytest.approx(project.share("verdict"))
    assert (reported["judge"]["may_know_labels"], reported["partial"]["may_know_labels"]) == (False, True)
    assert [model for model, figures in reported.items() if figures["flatters"]] == ["changed"]
    assert not reported["partial"]["uses_judge"] and reported["changed"]["kept"][0]["max_bad"] is None
    assert pass_rate(reported["partial"])["value"] == pytest.approx(project.share("truth", items=drawn))


@pytest.mark.slow
def test_chosen_labels_give_no_figure_until_every_task_has_one(service):
    project = Graded(service, "Chosen", replies(120))
    items = list(project.rows)
    project.label(items[:100])
    figures = project.figures()
    assert (figures["problem"], figures["basis"], pass_rate(figures)) == ("no_sample", None, UNKNOWN)
    assert (figures["table_basis"], cells(figures)) == ("labeled", table_of(project, items[:100]))
    assert searched_cells(project, figures) == cells(figures)
    assert figures["kept"][0]["max_bad"] is figures["narrowing"] is figures["sample"] is None

    project.label(items[100:])
    figures = project.figures()
    assert (figures["basis"], width(pass_rate(figures)), figures["kept"][0]["max_bad"]) == ("all_labeled", 0, 0)
    assert pass_rate(figures)["value"] == pytest.approx(project.share("truth"))


@pytest.mark.slow
def test_prefilled_and_accepted_labels_are_not_peoples(service):
    project = Graded(service, "Assisted", replies(150), dispatch={"prefill": True})
    assert all("suggestion" in task for task in project.serve(10))
    project.draw(0.4)
    assert project.figures()["problem"] == "not_random"

    project.call("DELETE", "sample")
    project.call("POST", "acceptances", {"model": "judge", "threshold": 0, "checked_share": 0})
    figures = project.figures()
    assert project.call("GET", "counts")["tasks"]["settled"] == sum(kept["rows"] for kept in figures["kept"]) == 150
    assert (figures["problem"], figures["table"]) == ("no_sample", [])
    assert project.items(counted_for_model="judge") == []


@pytest.mark.slow
def test_unfinished_sample_counts_in_its_random_order(service):
    project = Graded(service, "Unfinished", replies(400))
    project.draw(0.45)
    project.serve(29)
    assert project.figures()["problem"] == "too_few_labels"

    project.serve(31)
    before = project.figures()
    waiting = project.items(sample=True, state="open")
    project.label([item for item in waiting if project.rows[item]["truth"]["label"] == "fail"][:20])
    after = project.figures()
    assert before["sample"]["labeled"] == 60 and after["sample"]["labeled"] < 65 and after["sample"]["lost"] == 0
    assert pass_rate(after)["value"] == pytest.approx(pass_rate(before)["value"], abs=0.04)
    assert searched_cells(project, after) == cells(after)


@pytest.mark.both_databases
def test_discarded_and_erased_errors_widen_the_interval(service):
    rows = [row | {"group": row["id"]} for row in replies(800)]
    project = Graded(service, "Lost", rows)
    drawn = project.draw(0.25)
    project.label(drawn)
    whole = project.figures()
    wrong = project.tasks(sample=True, label="fail", model="judge", verdict="pass")
    for task in wrong[:3]:
        service.erase(project.root, speaker=task["item"])
    project.call("POST", "task-actions", {"action": "discard", "tasks": [task["id"] for task in wrong[3:12]]})
    figures = project.figures()

    assert (figures["basis"], figures["tasks"], figures["sample"]["lost"]) == ("sample", 788, 12)
    assert pass_rate(figures)["value"] > pass_rate(whole)["value"] + 0.03
    assert pass_rate(figures)["interval"]["low"] == pytest.approx(pass_rate(whole)["interval"]["low"], abs=0.02)
    assert figures["kept"][0]["max_bad"] >= whole["kept"][0]["max_bad"]


def discard(project: Graded, **selection) -> dict:
    return project.call("POST", "task-actions", {"action": "discard"} | selection)


@pytest.mark.slow
@pytest.mark.both_databases
@pytest.mark.parametrize("removal", ["erase", "discard"])
def test_a_file_that_leaves_is_no_loss_and_hides_none(service, removal):
    rows = [row | {"group": row["id"]} for row in replies(1000)]
    project = Graded(service, f"File to {removal}", rows[:700])
    project.add(rows[700:], "judge")
    project.label(drawn := project.draw(0.25))
    remaining = [row["id"] for row in rows[:700]]
    gone = len(set(drawn) - set(remaining))
    source = project.search.row("r999")["chunk"]["source"]
    if removal == "erase":
        service.erase(project.root, source=source)
    else:
        discard(project, filter={"source": source})
    rest = project.figures()

    assert (rest["problem"], rest["tasks"]) == (None, 700) and 0 < rest["sample"]["lost"] < gone / 4
    assert rest["sample"]["drawn"] == rest["sample"]["labeled"] + rest["sample"]["lost"]
    assert pass_rate(rest)["value"] == pytest.approx(stratified(project, set(drawn) & set(remaining), remaining))
    assert covers(pass_rate(rest), project.share("truth", items=remaining)) and width(pass_rate(rest)) < 0.2
    notes = " ".join(project.call("POST", "versions", {"judge": "judge"})["notes"])
    assert f"were {'erased or cut again' if removal == 'erase' else 'discarded'}: {gone}." in notes

    wrong = project.tasks(sample=True, label="fail", model="judge", verdict="pass")[:10]
    if removal == "erase":
        for task in wrong:
            service.erase(project.root, speaker=task["item"])
    else:
        discard(project, tasks=[task["id"] for task in wrong])
    after = project.figures()
    assert after["sample"]["lost"] == rest["sample"]["lost"] + 10
    assert after["kept"][0]["max_bad"] >= rest["kept"][0]["max_bad"]

    project.call("DELETE", "sample")
    project.label(project.draw(0.25))
    assert project.figures()["sample"]["lost"] == 0


@pytest.mark.slow
def test_sample_that_has_lost_a_verdict_gives_no_figure(service):
    project = Graded(service, "Lost verdict", replies(300))
    project.label(project.draw(0.4))
    before = project.figures()
    failed = {"model": "judge", "verdict": "fail"}
    action = discard(project, filter=failed | {"state": "settled"})
    figures = project.figures()
    assert (figures["problem"], pass_rate(figures), figures["kept"][0]["bad"]) == ("too_many_lost", UNKNOWN, None)
    assert "draw a new sample" in " ".join(project.call("POST", "versions", {"judge": "judge"})["notes"])

    project.call("DELETE", f"task-actions/{action['id']}")
    assert pass_rate(project.figures()) == pass_rate(before)
    discard(project, filter=failed | {"reveal": True})
    passed = [item for item, row in project.rows.items() if row["verdict"]["label"] == "pass"]
    assert covers(pass_rate(project.figures()), project.share("truth", items=passed))


@pytest.mark.slow
def test_freezing_after_the_sample_has_grown_names_a_remedy_that_works(service):
    project = Graded(service, "Grown", [row | {"group": row["id"]} for row in replies(400)])

    def freeze(**options) -> tuple[str, str]:
        version = project.call("POST", "versions", {"judge": "judge"} | options)
        return version["test_origin"], " ".join(version["notes"])

    project.label(project.draw(0.25))
    assert freeze()[0] == "sample"
    added = project.draw(0.4)
    assert f"wait for a label: {len(added)}. Have people label them" in freeze()[1]
    project.label(added)
    origin, notes = freeze()
    assert origin == "chosen" and f"in train: {len(added)}." in notes and "another seed" in notes
    assert freeze(seed=1)[0] == "sample"


@pytest.mark.slow
def test_whole_groups_widen_the_interval(service):
    rows = [row | {"id": f"{row['id']}x{copy}", "group": row["id"]} for row in replies(150) for copy in range(6)]
    estimates = {}
    for unit in ("task", "group"):
        project = Graded(service, f"By {unit}", rows)
        project.label(project.draw(0.3, unit=unit))
        figures = project.figures()
        estimates[unit] = pass_rate(figures)
        assert figures["sample"]["labeled"] == figures["sample"]["groups"] * (6 if unit == "group" else 1)
    assert width(estimates["group"]) > 1.8 * width(estimates["task"])
    assert covers(estimates["group"], project.share("truth"))


@pytest.mark.slow
@pytest.mark.both_databases
def test_form_has_a_mean_rating_a_win_rate_and_a_conditional_share(service):
    generator, rows = random.Random(3), []

    def grade(safe: str, tone: int, better: str, harm: str, number: int) -> dict:
        return {"safe": safe, "tone": tone, "better": better, "summary": f"Text {number}"} | (
            {"harm": harm} if safe == "no" else {})

    for number in range(900):
        safe, tone = generator.choice(["yes", "no"]), generator.randint(1, 5)
        better, harm = generator.choice(["a", "a", "b", "tie"]), generator.choice(["insult", "insult", "leak"])
        # The judge overlooks most leaks, so its own tasks are not those that people are asked about.
        judged = "yes" if harm == "leak" and generator.random() < 0.8 else safe
        rows.append({
            "id": f"r{number}", "old": "Old", "new": "New", "truth": grade(safe, tone, better, harm, number),
            "verdict": grade(judged, min(5, tone + 1), generator.choice([better, "a"]), harm, number)})
    form = {
        "fields": [{"name": name, "type": "text"} for name in ("text", "old", "new")],
        "questions": [
            {"name": "summary", "kind": "text", "match": "answer"},
            {"name": "safe", "kind": "classification", "labels": ["yes", "no"]},
            {"name": "harm", "kind": "classification", "labels": ["insult", "leak"], "when": {"safe": ["no"]}},
            {"name": "tone", "kind": "rating"}, {"name": "better", "kind": "pairwise", "options": ["old", "new"]}]}
    project = Graded(service, "Form", rows, form=form)
    drawn = project.draw(0.3)
    project.label(drawn)
    figures = {each["question"]: each for each in project.call("GET", "model/report")["models"][0]["questions"]}

    assert list(figures) == ["safe", "harm", "tone", "better"] and project.figures() == figures["safe"]
    tone = figures["tone"]["mean"]
    assert covers(tone["corrected"], sum(row["truth"]["tone"] for row in rows) / 900) and width(tone["corrected"]) < 0.2
    assert tone["judge"] == pytest.approx(sum(row["verdict"]["tone"] for row in rows) / 900)
    wins = project.share("truth", "a", question="better") + project.share("truth", "tie", question="better") / 2
    assert covers(figures["better"]["win_rate"]["corrected"], wins) and figures["better"]["mean"] is None
    insults = figures["harm"]["shares"][0]
    assert covers(insults["corrected"], project.share("truth", "insult", question="harm"))
    assert insults["judge"] > insults["corrected"]["interval"]["high"] and figures["harm"]["tasks"] < 500
    cell = figures["tone"]["table"][0]
    assert cell["tasks"] == len(
        project.items(sample=True, question="tone", label=cell["label"], model="judge", verdict=cell["verdict"]))

    for query, message in [
        ({"question": "summary"}, "422.*safe, harm, tone, better"), ({"model": "other"}, "404.*check its name"),
        ({"slice": "old"}, "422.*No imported column"), ({"model": "a\0"}, ": 4[0-9]{2} "),
    ]:
        with pytest.raises(AssertionError, match=message):
            project.figures(**query)


@pytest.mark.slow
@pytest.mark.both_databases
def test_changed_instructions_flatter_until_a_fair_test(service):
    project = Graded(service, "Fair test", replies(160), model=None)
    with ModelServer(project.answer_as_judge) as server:
        project.run_judge(server, "Be exact.")
        older = project.draw(0.22, unit="group")
        project.serve(len(older))
        first = project.figures()
        assert (first["flatters"], first["may_know_labels"], first["fair_test"]) == (False, False, None)

        for item in older:
            project.rows[item]["verdict"] = project.rows[item]["truth"]
        project.run_judge(server, "Be exact about refunds.")
    tuned = project.figures()
    assert (tuned["model"], tuned["flatters"], tuned["older_labels"]) == ("tiny#2", True, len(older))
    assert tuned["matched"] == tuned["compared"] == len(older) and tuned["kept"][0]["max_bad"] is None

    newer = project.draw(tuned["fair_test"]["share"])
    assert binomtest(len(newer), 160 - len(older), tuned["fair_test"]["labels"] / (160 - len(older))).pvalue > 0.01
    assert project.figures()["fair_test"] == {"labels": len(newer), "share": tuned["fair_test"]["share"]}
    project.serve(29)
    assert project.figures()["flatters"]

    project.label(project.items(sample=True, state="open"))
    fair = project.figures()
    rest = [item for item in project.rows if item not in older]
    expected = len(older) * project.share("truth", items=older) + len(rest) * stratified(project, newer, rest)
    assert (fair["flatters"], fair["uses_newer_labels"], fair["fair_test"]) == (False, True, None)
    assert pass_rate(fair)["value"] == pytest.approx(expected / 160) and cells(fair) == table_of(project, newer)
    assert fair["kept"][0]["max_bad"] > 0 and not project.figures(model="tiny")["uses_newer_labels"]
    assert searched_cells(project, fair) == cells(fair)


@pytest.mark.slow
def test_tuned_instructions_flatter_under_any_name_and_the_first_under_none(service):
    project = Graded(service, "Renamed", replies(70), model=None)
    with ModelServer(project.answer_as_judge) as server:
        project.run_judge(server, "Be exact.")
        project.label(project.draw(0.5, unit="group"))
        project.run_judge(server, "Be exact about refunds.", name="tuned")
        project.run_judge(server, "Be exact about refunds.", name="tuned", version="b")
        project.run_judge(server, "Be exact about refunds.", name="other")
        project.run_judge(server, "Be exact.", name="larger")
    for model in ("tuned", "tuned@b", "other"):
        figures = project.figures(model=model)
        assert (figures["flatters"], figures["may_know_labels"], figures["kept"][0]["max_bad"]) == (True, False, None)
    first = project.figures(model="larger")
    assert (first["flatters"], first["may_know_labels"]) == (False, True)


def tune(project: Graded, items) -> None:
    """Imports the verdicts again, now correct on these items."""
    for item in items:
        project.rows[item]["verdict"] = project.rows[item]["truth"]
    project.judge("judge")


@pytest.mark.slow
@pytest.mark.both_databases
def test_later_upload_alone_is_no_fair_test(service):
    project = Graded(service, "Later upload", replies(600))
    project.label(older := project.draw(0.15))
    tune(project, older)
    easy = {"topic": "easy", "truth": {"label": "pass"}, "verdict": {"label": "pass"}}
    project.add([easy | {"id": f"r{number}"} for number in range(600, 1000)])
    project.judge("judge")
    project.label(later := project.items(sample=True, state="open"))
    figures = project.figures()
    assert len(later) > 30 and figures["flatters"] and figures["kept"][0]["max_bad"] is None

    project.label(newer := project.draw(figures["fair_test"]["share"]))
    fair = project.figures()
    assert fair["uses_newer_labels"] and len(newer) <= fair["compared"] < len(newer) + 5
    assert covers(pass_rate(fair), project.share("truth"))


@pytest.mark.slow
def test_labels_from_before_the_draw_leave_the_rest_of_the_sample_fair(service):
    project = Graded(service, "Labeled before", replies(400))
    project.label(known := list(project.rows)[:100])
    rest = project.draw(0.3)
    tune(project, known)
    project.label(rest)
    figures = project.figures()
    assert (figures["flatters"], figures["uses_newer_labels"], figures["compared"]) == (False, True, len(rest))


@pytest.mark.slow
@pytest.mark.both_databases
def test_correcting_labels_to_the_verdicts_improves_no_promise(service):
    project = Graded(service, "Revised", replies(300))
    project.label(project.draw(0.3))
    before = project.figures()
    lenient = project.tasks(sample=True, label="fail", model="judge", verdict="pass")
    for task in lenient:
        service.call("POST", f"/tasks/{task['id']}/corrections", {"label": "pass", "replaces": "fail"})
    after = project.figures()
    assert after["sample"]["revised"] == len(lenient) and covers(pass_rate(after), pass_rate(before)["value"])
    preview = project.call("POST", "version-preview", {"judge": "judge", "keep": ["label=pass"]})["kept"]
    assert preview["max_bad"] == after["kept"][0]["max_bad"] == before["kept"][0]["max_bad"]


@pytest.mark.slow
@pytest.mark.parametrize("tasks, was_on, is_on", [("all", False, False), ("all", True, True), ("waiting", False, True)])
def test_grading_run_takes_back_the_prefilling_that_connecting_turned_on(service, tasks, was_on, is_on):
    project = Graded(service, f"Prefill {tasks} {was_on}", replies(2), model=None, dispatch={"prefill": was_on})
    with ModelServer(project.answer_as_judge) as server:
        project.run_judge(server, "Be exact.", tasks=tasks)
        project.run_judge(server, "Be exact.")
    assert service.call("GET", project.root)["dispatch"]["prefill"] == is_on


@pytest.mark.slow
def test_narrowing_predicts_the_new_tasks_and_the_width(service):
    project = Graded(service, "Narrowing", replies(1500), dispatch={"prefill": True})
    drawn = project.draw(0.1)
    project.label(drawn)
    step = project.figures()["narrowing"]
    added = project.draw(step["share"])
    project.label(added)

    assert binomtest(len(added), 1500 - len(drawn), step["labels"] / (1500 - len(drawn))).pvalue > 0.01
    assert width(pass_rate(project.figures())) / 2 == pytest.approx(step["half_width"], rel=0.15)

    project.serve(30)
    assert project.figures()["narrowing"] is not None
    project.serve(1)
    assert project.figures()["narrowing"] is None
    with pytest.raises(AssertionError, match="409.*draw a new one"):
        project.draw(0.5)


@pytest.mark.slow
def test_built_in_model_has_figures(service):
    rows = [row | {"id": f"r{n} {row['truth']['label']}ing"} for n, row in enumerate(replies(300))]
    project = Graded(service, "Built in", rows, model=None)
    drawn = project.draw(0.25)
    project.label(drawn + [item for item in project.rows if item not in drawn][:150])
    project.call("PUT", "classifier", {"features": "words"})
    wait_for(lambda: not project.call("GET", "classifier")["classifier"]["is_training"], "the training to end")
    figures = project.figures()

    assert figures["basis"] == "sample" and covers(pass_rate(figures), project.share("truth"))
    assert figures["compared"] == len(drawn) and not figures["may_know_labels"]


@pytest.mark.slow
@pytest.mark.both_databases
def test_person_and_judge_are_measured_alike_in_figures_and_quality(service):
    generator, rows = random.Random(5), replies(200)
    for row in rows:
        row["second"] = generator.choice([row["truth"]["label"], "pass", "fail"])
    project = Graded(service, "Alike", rows, policy="2/3")
    project.label(project.rows)
    project.label(project.rows, by="ben", truth=lambda row: {"label": row["second"]})
    person = sum(row["truth"]["label"] == row["second"] for row in rows) / 200
    judge = sum([row["truth"]["label"], row["second"]].count(row["verdict"]["label"]) for row in rows) / 400
    agreement = project.figures()["agreement"]

    assert [agreement[side]["value"] for side in ("person", "judge", "difference")] == pytest.approx(
        [person, judge, judge - person])
    assert agreement["tasks"] == 200 and project.call("GET", "quality")["models"][0]["agreement"] == agreement
