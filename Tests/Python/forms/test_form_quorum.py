"""How the questions of a form settle, through the API."""

import json

import pytest

from support.forms import FormTeam, choice

SPANS = {"name": "names", "kind": "span", "labels": ["person", "place"]}
NOTE = {"name": "note", "kind": "text", "match": "none"}


def label(task):
    return json.loads(task["consensus"]["label"])


def states(task):
    return {name: question["state"] for name, question in task["questions"].items()}


def span(start, end, name="person"):
    return {"start": start, "end": end, "label": name}


def test_questions_settle_although_no_two_answers_match(site_on_each_database):
    team = FormTeam(site_on_each_database, [choice("is_safe"), choice("kind"), NOTE])
    task = team.vote(*({"is_safe": safe, "kind": kind, "note": kind} for safe, kind in [
        ("yes", "yes"), ("yes", "no"), ("no", "no")]))
    assert label(task) == {"is_safe": "yes", "kind": "no"} and task["consensus"]["method"] == "form-quorum"
    assert {name: question["votes"] for name, question in task["questions"].items()} == {"is_safe": 2, "kind": 3}


@pytest.mark.parametrize("policy, agree", [("2/3", 3), ("3/3", 2)], ids=["higher", "lower"])
def test_a_questions_own_quorum_replaces_that_of_the_project(site, policy, agree):
    team = FormTeam(site, [choice("safe", agree=agree)], policy=policy)
    assert team.vote(*[{"safe": "yes"}] * (agree - 1))["state"] == "open"
    assert label(team.vote({"safe": "yes"})) == {"safe": "yes"}


def test_the_expert_decides_only_what_is_contested(site):
    team = FormTeam(site, [choice("safe"), {"name": "stars", "kind": "rating", "when": {"safe": ["yes"]}}, NOTE])
    task = team.vote(*(answer | {"note": "hm"} for answer in [
        {"safe": "yes", "stars": 1}, {"safe": "no"}, {"safe": "yes", "stars": 5}]))
    assert (task["state"], states(task)) == ("contested", {"safe": "settled", "stars": "contested"})
    decision = {"action": "decide", "label": {"safe": "yes", "stars": 5}}
    team.call("lead", "POST", f"/tasks/{task['id']}/adjudication", decision)
    questions = team.tasks()[0]["questions"]
    assert {name: (each["method"], each["support"], each["votes"]) for name, each in questions.items()} == {
        "safe": ("quorum", 2, 3), "stars": ("adjudicated", 1, 2)}


def test_an_inactive_question_wants_no_answers(site):
    team = FormTeam(site, [choice("safe"), choice("kind", when={"safe": ["yes"]})], policy="3/5")
    team.vote({"safe": "yes", "kind": "no"}, {"safe": "no"}, {"safe": "no"})
    assert team.take("dee") and not team.take("eve")
    assert label(team.vote({"safe": "no"})) == {"safe": "no"}


def test_an_optional_question_settles_as_blank(site):
    team = FormTeam(site, [choice("safe", optional=True), choice("kind", optional=True)])
    task = team.vote({}, {"safe": "no", "kind": "no"}, {"safe": None, "kind": "no"})
    assert label(task) == {"kind": "no"} and states(task) == {"safe": "settled", "kind": "settled"}


def test_each_turn_of_a_role_has_its_own_vote(site):
    chat = [{"role": role, "content": "Hello"} for role in ["user", "assistant"] * 2]
    team = FormTeam(
        site, [{"name": "stars", "kind": "rating", "each": "chat", "role": "assistant"}],
        [{"text": "A chat", "chat": chat, "model": "hidden"}], [{"name": "text"}, {"name": "chat", "type": "chat"}])
    assert team.take("ann")[0]["task"]["chunk"]["fields"] == {"text": "A chat", "chat": chat}
    elements = team.vote({"stars": [1, 2]}, {"stars": [1, 3]}, {"stars": [5, 4]})["questions"]["stars"]["elements"]
    assert [(each["state"], each["label"]) for each in elements] == [("settled", "1"), ("contested", None)]


def test_values_follow_their_spans(site):
    task = FormTeam(site, [SPANS | {"similarity": 0.5}, choice("famous", each="names")]).vote(
        {"names": [span(14, 18, "place"), span(0, 3)], "famous": ["no", "yes"]},
        {"names": [span(8, 10), span(13, 18, "place")], "famous": ["yes", "no"]},
        {"names": [span(0, 3)], "famous": ["yes"]})
    assert label(task) == {"names": [span(0, 3), span(13, 18, "place")], "famous": ["yes", "no"]}
    assert task["questions"]["names"]["method"] == "span-quorum"


def test_three_different_spans_are_no_quorum_for_none(site):
    different = [{"names": [span(start, start + 2)]} for start in (0, 8, 14)]
    assert FormTeam(site, [SPANS]).vote(*different)["state"] == "contested"
    assert label(FormTeam(site, [SPANS]).vote(different[0], {"names": []}, {"names": []})) == {"names": []}


def test_one_writes_and_the_others_verify(site):
    team = FormTeam(site, [{"name": "reply", "kind": "text"}])
    assert team.take("ann")[0]["task"]["drafts"] == {"reply": []} and not team.take("bob")
    assert team.vote({"reply": "good day"}, {"reply": "Good day."})["state"] == "open"
    assert sorted(team.take("cy")[0]["task"]["drafts"]["reply"]) == ["Good day.", "good day"]
    assert label(team.vote({"reply": "Good  day. "})) == {"reply": "Good day."}


def test_changing_the_indentation_is_no_vote_for_a_text(site):
    team = FormTeam(site, [{"name": "code", "kind": "text"}])
    assert team.vote({"code": "if a:\n  b\n  c"}, {"code": "if a:\n  b\nc"})["state"] == "open"
    assert label(team.vote({"code": "if a: \r\n  b\r\nc\r\n"})) == {"code": "if a:\n  b\nc"}


def test_invalid_answers_name_their_part(site):
    team = FormTeam(site, [
        choice("safe"), {"name": "stars", "kind": "rating", "each": "replies", "when": {"safe": ["yes"]}},
        NOTE | {"optional": True}], [{"text": "Hi", "replies": ["a", "b"]}])
    for answer, field in [
        ("yes", "answer"), ({}, "answer.safe"), ({"safe": "no", "other": 1}, "answer.other"),
        ({"safe": "no", "stars": [1, 1]}, "answer.stars.0"), ({"safe": "yes", "stars": [1]}, "answer.stars"),
        ({"safe": "yes", "stars": [1, 2.5]}, "answer.stars.1"), ({"safe": "no", "note": ["a"]}, "answer.note"),
        ({"safe": "no", "note": "a\0"}, "answer.note"),
    ]:
        with pytest.raises(AssertionError, match=f'422 .*"field":"{field}"'):
            team.answer("ann", answer)


@pytest.mark.parametrize(("question", "field"), [
    (choice("safe"), "name"), (choice("safe_votes"), "name"), (choice("id"), "name"), (choice("a/b"), "name"),
    (choice("q", optinal=True), "optinal"), (choice("q", when={"q": ["yes"]}), "when"), (choice("q", agree=4), "agree"),
    (choice("q", when={"safe": ["maybe"]}), "when.safe"), (choice("q", each="text"), "each"),
    ({"name": "q", "kind": "transcription"}, "on"), ({"name": "q", "kind": "pairwise"}, "options"),
])
def test_invalid_forms_name_their_part(site, question, field):
    with pytest.raises(AssertionError, match=f'422 .*"field":"form.questions.1.{field}"'):
        FormTeam(site, [choice("safe"), question])


@pytest.mark.parametrize("kind", ["transcription", "classification", "multilabel", "rating", "span", "pairwise"])
def test_the_form_of_a_kind_creates_that_kind(site, kind):
    labels = ["x", "y"] if kind in ("classification", "multilabel", "span") else []
    first = site.create_project(kind, kind=kind, labels=labels, question="Well?")
    second = site.lead.call("POST", "/api/v1/projects", {"name": f"{kind} 2", "policy": "2/3", "form": first["form"]})
    assert all(second[name] == first[name] for name in ["kind", "labels", "question", "match", "form"])


def test_answers_lock_a_form_except_for_its_words(site):
    team = FormTeam(site, [choice("safe")])

    def edit(question):
        return site.lead.call(
            "PATCH", "/api/v1" + team.path, {"form": {"questions": [question]}}, "application/merge-patch+json",
            {"If-Match": "*"})["form"]["questions"][0]

    assert edit(choice("kind"))["name"] == "kind"
    team.vote({"kind": "no"})
    assert edit(choice("kind", title="Kind?", labels=["yes", "no", "rather"]))["title"] == "Kind?"
    with pytest.raises(AssertionError, match="cannot change any more"):
        edit(choice("kind", labels=["yes", "no", "rather"], optional=True))
