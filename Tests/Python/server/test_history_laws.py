"""Planted faults that the laws must catch, although they excuse something similar."""

import json

import pytest

from support.histories.database import Row
from support.histories.forms import comment_by
from support.histories.laws import exports, samples, verdicts
from support.histories.model import Model

A, B, C = (json.dumps([{"start": start, "end": start + 3, "label": "cat"}]) for start in (0, 4, 8))


def check_open_task(answers: list[str], max_answers: int, kind: str = "span") -> None:
    """The quorum is 2."""
    task = Row(
        state="open", label=None, replaced_at=None, has_content=1, gold=0, accepted=[], decisions=[], leases=0,
        extra_agree=0, max_answers=max_answers,
        votes=[Row(annotator=person, answer=answer, pause=None) for person, answer in enumerate(answers)])
    match = "overlap" if kind == "span" else "label"
    settings = Row(agree=2, max_answers=max_answers, experts=1, match_rule=match, form=None)
    verdicts.check_state(task, Row(settings=settings, paused=set()), Model(kind))


def test_a_span_task_may_wait_if_other_answers_came_before_its_quorum():
    check_open_task([A, B, C, A], max_answers=5)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("answers", "max_answers"), [
    ([A, A], 5), ([A, B, A], 5), ([A, A, B, C], 5), ([A, B, A, C], 5), ([A, B, C, A], 4),
], ids=["a quorum", "one other", "others afterwards", "one other before", "no answers left"])
def test_a_span_task_that_is_wrongly_open_is_caught(answers, max_answers):
    with pytest.raises(AssertionError):
        check_open_task(answers, max_answers)


def test_empty_sets_may_wait_only_if_a_quorum_chose_labels_before():
    cat, dog = '["cat"]', '["dog"]'
    check_open_task([cat, dog, "[]", "[]"], 5, "multilabel")
    for answers in ([cat, "[]", "[]"], [cat, "[]", "[]", dog], [cat, dog, "[]", cat]):
        with pytest.raises(AssertionError):
            check_open_task(answers, 5, "multilabel")


def exported_row(*answers: dict, soft_label: float = 1.0) -> dict:
    comments = [answer["remark"] for answer in answers if "remark" in answer]
    return {"label": "cat", "answers": list(map(json.dumps, answers)), "remark": comments, "soft_label": [soft_label]}


CAT = {"label": "cat"}
ERASED, KEPT = (CAT | {"remark": comment_by(user)} for user in (1, 2))


def test_an_export_may_lose_the_comment_of_an_erased_user():
    exports.check_example(exported_row(ERASED, KEPT), exported_row(CAT, KEPT), erased_users={1})


@pytest.mark.slow_variants
@pytest.mark.parametrize(("earlier", "later"), [
    ({"answers": ["cat", "cat"]}, {"answers": ["{}", "cat"]}),
    ({"answers": [4, 4]}, {"answers": [None, 4]}),
    (exported_row(CAT, CAT), exported_row(CAT, CAT, soft_label=0.5)),
    (exported_row(ERASED, KEPT), exported_row(CAT, CAT)),
    (exported_row(ERASED, KEPT), exported_row(ERASED, KEPT)),
], ids=["an empty vote", "a null rating", "another soft label", "a colleague's comment", "the comment stays"])
def test_any_other_result_of_erasing_a_user_is_caught(earlier, later):
    with pytest.raises(AssertionError):
        exports.check_example(earlier, later, erased_users={1})


def test_a_bound_that_overlooks_drawn_tasks_without_a_label_is_caught():
    offer = {"sample_size": 315, "project_tasks": 1600, "tasks": 1285, "budget": 0.02, "risk": 0.025, "max_errors": 31}
    samples.check_bound(offer, errors=1, population=1600)
    with pytest.raises(AssertionError):
        samples.check_bound(offer, errors=2, population=1600)
