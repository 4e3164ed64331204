"""Review shows each dispute about spans and relations in the text, with its proposals."""

import json

import pytest
from playwright.sync_api import expect

from support.browser import NARROW, log_in
from support.desk import Team
from support.form_pages import check_look, press, slot
from support.forms import PEOPLE, FormTeam, choice
from support.marked_text import marks, point_at
from support.omitted_marks import (
    ADA,
    LABELS,
    LINKS,
    NAMES,
    ONE_STRAY,
    OSLO,
    TEXT,
    THREE_LABELS,
    import_answers,
    link,
    span,
)


def review(new_page, team: Team, **options):
    page = new_page(team.site.base, **options)
    log_in(page, "lead", f"{team.path}/review?show=contested")
    expect(page.locator(".marked-text")).to_be_visible()
    return page


def decide(page, team: Team):
    with page.expect_response("**/adjudication"):
        press(page, "Control+Enter")
    return json.loads(team.tasks()[0]["consensus"]["label"])


def team_with(site, answers: list, is_form: bool, policy: str = "2/3") -> Team:
    if is_form:
        team = FormTeam(site, [NAMES], [{"text": TEXT}], policy=policy)
    else:
        team = Team(site, PEOPLE, 0, policy, kind="span", labels=LABELS)
        team.import_table(f"text\n{TEXT}\n")
    import_answers(team, [[{"names": own} if is_form else own for own in answers]])
    return team


def proposals(page) -> list[str]:
    return page.locator(".span-dispute.current button").evaluate_all("(all) => all.map(({ ariaLabel }) => ariaLabel)")


@pytest.mark.slow
def test_the_disputed_name_is_added_to_the_agreed_ones(site, new_page):
    team = FormTeam(site, [NAMES, choice("known", each="names"), LINKS], [{"text": TEXT}])
    team.vote(*({"names": own, "known": ["yes", "yes", "no"], "links": [link(0, 2)]} for own in THREE_LABELS))
    page = review(new_page, team)
    expect(page.locator(".marked-text mark")).to_have_text(["Ada", "Oslo"])
    expect(page.locator(".marked-text .disputed")).to_have_text(["Jordan Lake"])
    check_look(page, "disputed-spans")
    page.get_by_role("group", name="Disputed").get_by_role("button", name="firm").click()
    expect(page.locator(".span-dispute")).to_have_count(0)
    slot(page, "known", 1).get_by_role("radio", name="yes").check()
    assert decide(page, team) == {"names": THREE_LABELS[1], "known": ["yes", "yes", "no"], "links": [link(0, 2)]}


@pytest.mark.slow
@pytest.mark.parametrize("is_form", [True, pytest.param(False, marks=pytest.mark.slow(release=True))])
def test_disputes_are_decided_and_undone_by_keys(site, new_page, is_form):
    lake, jordan, kite = span("Jordan Lake", "place"), span("Jordan", "person"), span("kite", "firm")
    answers = [[span("Ada", "firm"), lake, kite, OSLO], [ADA, jordan, span("Lake", "firm"), OSLO]]
    team = team_with(site, answers, is_form, "2/2")
    page = review(new_page, team)
    assert proposals(page) == ["“Ada” firm, 1 answer", "“Ada” person, 1 answer"]
    press(page, "Control+Enter")
    expect(page.locator("#answer-problem")).to_contain_text("3 disputes")
    press(page, "Alt+n")
    bars = [bar.bounding_box() for bar in page.locator(".current > .extent").all()]
    assert bars[0]["x"] == bars[1]["x"] < point_at(page, "Jordan")["x"] < bars[2]["x"] < point_at(page, "Lake")["x"]
    press(page, "Space ArrowDown b")
    assert proposals(page) == ["“kite” firm, 1 answer", "no name, 1 answer"]
    press(page, "0")
    expect(page.locator(".span-dispute")).to_have_count(1)
    press(page, "Control+z")
    expect(page.locator(".span-dispute.current .disputed")).to_have_text(["kite"])
    page.get_by_label("Show who").check()
    expect(page.locator(".current > .proposal-bar .voters")).to_have_text(["ann", "bob"])
    press(page, "Alt+b Alt+b 3 0 0")
    label = [span("Ada", "place"), jordan, span("Lake", "firm"), OSLO]
    assert decide(page, team) == ({"names": label} if is_form else label)


@pytest.mark.slow(release=True)
def test_outvoted_spans_are_disputed_if_they_are_why_the_task_is_contested(site, new_page):
    strays = [span("Ada", "person"), span("Jordan", "person"), span("Oslo", "place")]
    team = team_with(site, [[stray] for stray in strays], is_form=True)
    page = review(new_page, team)
    expect(page.locator(".span-dispute .disputed")).to_have_text(["Ada", "Jordan", "Oslo"])
    press(page, "0 0 0")
    assert decide(page, team) == {"names": []}


@pytest.mark.slow(release=True)
def test_proposals_that_do_not_fit_go_into_the_dock(site, new_page):
    text = "The reply says that " + "the ferry left the harbour an hour late and " * 4 + "sank."
    team = FormTeam(site, [NAMES | {"labels": ["unsupported", "false"]}], [{"text": text}], policy="2/2")
    claim = {"start": 20, "end": len(text) - 1, "label": "false"}
    team.vote({"names": [claim]}, {"names": []})
    page = review(new_page, team)
    rows = page.locator(".dock").get_by_role("group", name="Proposals").get_by_role("button")
    expect(rows).to_contain_text(["the ferry", "not marked"])
    expect(page.locator(".proposal-bar:visible")).to_have_count(0)
    check_look(page, "disputed-claim")
    rows.first.click()
    assert decide(page, team) == {"names": [claim]}


@pytest.mark.slow(release=True)
def test_a_phone_offers_the_proposals_and_then_the_labels(site, new_page):
    team = team_with(site, [[ADA, span("Jordan Lake", label)] for label in LABELS[:2]], is_form=False, policy="2/2")
    page = review(new_page, team, viewport=NARROW, has_touch=True, is_mobile=True)
    expect(page.locator(".dock .proposal-row")).to_contain_text(LABELS[:2])
    page.get_by_role("button", name="Other label").tap()
    page.get_by_role("button", name="place", exact=True).tap()
    assert decide(page, team) == [ADA, span("Jordan Lake", "place")]


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("is_form", [True, False])
def test_a_spot_check_shows_the_votes_without_a_dispute(site, new_page, is_form):
    team = team_with(site, ONE_STRAY, is_form)
    team.call("lead", "PUT", f"{team.path}/spot-checks/share", {"share": 1})
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/review?show=spot-checks")
    page.get_by_role("link", name=TEXT).click()
    expect(page.locator(".marked-text")).to_be_visible()
    assert marks(page) == ["“Ada” person", "Outvoted: “Jordan Lake” person", "“Oslo” place"]
    assert [name.locator(".dots i").count() for name in page.locator(".span-name").all()] == [3, 1, 3]
    expect(page.locator(".span-dispute")).to_have_count(0)
    check_look(page, "checked-spans")
    press(page, "ArrowRight ArrowRight ArrowRight a")
    expect(page.locator(".marked-text mark")).to_have_text(["Ada", "Jordan Lake", "Oslo"])


def test_a_disputed_name_brings_its_relations_that_have_a_quorum(site, new_page):
    team = FormTeam(site, [NAMES, LINKS], [{"text": TEXT}])
    answers = [{"names": own, "links": [link(0, 1), link(0, 2)]} for own in THREE_LABELS]
    answers[0]["links"].append(link(1, 2))
    team.vote(*answers)
    page = review(new_page, team)
    press(page, "b")
    expect(page.locator(".outvoted-link")).to_have_text(["Jordan Lake → Oslo (knows)"])
    assert decide(page, team)["links"] == [link(0, 1), link(0, 2)]


@pytest.mark.slow(release=True)
def test_disputed_relations_are_proposals_with_keys(site, new_page):
    team = FormTeam(site, [NAMES, LINKS], [{"text": TEXT}], policy="2/2")
    links = [[link(0, 1, "pays"), link(0, 2), link(1, 2)], [link(1, 0, "visits"), link(0, 2)]]
    team.vote(*({"names": THREE_LABELS[0], "links": own} for own in links))
    page = review(new_page, team)
    rows = slot(page, "links").locator(".proposal-row")
    expect(rows).to_contain_text(["Ada → Jordan Lakepays", "Jordan Lake → Adavisits"])
    check_look(page, "disputed-relations")
    press(page, "b")
    expect(rows).to_contain_text(["Jordan Lake → Oslo", "not linked"])
    press(page, "0 Control+z Control+Enter")
    expect(page.locator("#answer-problem")).to_contain_text("Decide the disputed relation first.")
    press(page, "3 0")
    assert decide(page, team)["links"] == [link(0, 2), link(1, 0, "visits"), link(1, 2, "visits")]


@pytest.mark.slow(release=True)
def test_joining_a_group_is_one_dispute(site, new_page):
    same = {"name": "same", "kind": "relations", "transitive": True}
    team = FormTeam(site, [NAMES, same], [{"text": TEXT}], policy="2/2")
    pair, joined = {"from": 0, "to": 1}, {"from": 1, "to": 2}
    team.vote(*({"names": THREE_LABELS[0], "same": own} for own in ([pair, joined], [pair])))
    page = review(new_page, team)
    expect(page.get_by_text("Dispute 1 of 1")).to_be_visible()
    press(page, "a")
    assert decide(page, team)["same"] == [pair, joined]


@pytest.mark.slow
@pytest.mark.parametrize("is_form", [True, pytest.param(False, marks=pytest.mark.slow(release=True))])
def test_deciding_for_no_name_outlasts_later(site, new_page, is_form):
    team = team_with(site, [[ADA, span("kite", "firm"), OSLO], [ADA]], is_form, "2/2")
    page = review(new_page, team)
    press(page, "0")
    page.get_by_role("button", name="Later").click()
    page.get_by_role("button", name="Go through them again").click()
    expect(page.locator(".span-dispute .disputed")).to_have_text(["Oslo"])
    press(page, "a")
    assert decide(page, team) == ({"names": [ADA, OSLO]} if is_form else [ADA, OSLO])


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("is_form", [True, False])
def test_a_task_that_comes_back_decided_opens_at_its_last_decision(site, new_page, is_form):
    team = team_with(site, [[span("Ada", label), span("kite", label)] for label in LABELS[:2]], is_form, "2/2")
    page = review(new_page, team)
    chosen = page.locator(".marked-text .chosen")
    press(page, "a b")
    decide(page, team)
    press(page, "Control+z")
    expect(chosen).to_have_text(["kite"])
    expect(page.locator(".proposal-row:visible")).to_have_count(2)
    press(page, "a")
    assert marks(page) == ["“Ada” person", "“kite” person"]
    page.on("dialog", lambda dialog: dialog.accept())
    page.reload()
    expect(chosen).to_have_text(["kite"])
    press(page, "Escape Alt+n")
    expect(chosen).to_have_text(["Ada"])
    press(page, "b Alt+n")
    expect(chosen).to_have_text(["kite"])
    label = [span("Ada", "firm"), span("kite", "person")]
    assert decide(page, team) == ({"names": label} if is_form else label)


@pytest.mark.slow(release=True)
def test_all_proposals_quote_their_words_if_the_edges_differ(site, new_page):
    answers = [("sent Jordan Lake", "firm"), ("Jordan", "firm"), ("Jordan Lake", "place")]
    team = FormTeam(site, [NAMES | {"overlap": 1}], [{"text": TEXT}])
    team.vote(*({"names": [span(*answer)]} for answer in answers))
    page = review(new_page, team)
    expect(page.locator(".proposal-bar")).to_contain_text([f"“{words}” {label}" for words, label in answers])


@pytest.mark.slow
def test_other_edges_are_disputed_in_words_and_a_digit_takes_the_best(site, new_page):
    team = FormTeam(site, [NAMES | {"overlap": 1}], [{"text": TEXT}])
    edges = ["sent Jordan Lake", "Jordan Lake", "Jordan Lake a"]
    team.vote(*({"names": [ADA, span(words, "person")]} for words in edges))
    page = review(new_page, team)
    expect(page.locator(".proposal-bar")).to_contain_text([f"“{words}” person" for words in edges])
    check_look(page, "disputed-edges")
    press(page, "3")
    assert marks(page) == ["“Ada” person", "“Jordan Lake” place"]
    press(page, "c 2")
    assert decide(page, team) == {"names": [ADA, span("Jordan Lake a", "firm")]}


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("is_form", [True, False])
def test_the_keys_visit_decided_disputes_and_outvoted_names(site, new_page, is_form):
    answers = [[span("Jordan Lake", label), span("kite", label)] for label in LABELS]
    team = team_with(site, [[ADA, *answers[0]], [*answers[1], OSLO], answers[2]], is_form)
    page = review(new_page, team)
    press(page, "a a")
    expect(page.get_by_role("heading", level=1)).to_contain_text("2 marks were outvoted.")
    press(page, "Escape 3")
    expect(page.locator(".selection-line")).to_have_text("Nothing changed. Select words first.")
    expect(page.locator(".palette [aria-pressed='true']")).to_have_count(0)
    press(page, "Alt+b Alt+b")
    expect(page.locator(".marked-text .chosen")).to_have_text(["Jordan Lake"])
    press(page, "3 Alt+n")
    expect(page.locator(".marked-text .chosen")).to_have_text(["kite"])
    press(page, "Alt+n")
    check_look(page, "outvoted-name")
    press(page, "Alt+n a")
    expect(page.get_by_role("button", name="1 outvoted")).to_be_visible()
    label = [span("Jordan Lake", "place"), span("kite", "person"), OSLO]
    assert decide(page, team) == ({"names": label} if is_form else label)


@pytest.mark.slow(release=True)
def test_a_spot_check_counts_only_those_who_gave_the_same_edges(site, new_page):
    team = team_with(site, [[span("Jordan Lake", "person")], [span("sent Jordan Lake", "person")]], is_form=False)
    team.call("lead", "PUT", f"{team.path}/spot-checks/share", {"share": 1})
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/review?show=spot-checks")
    page.get_by_role("link", name=TEXT).click()
    expect(page.locator(".span-name")).to_have_count(2)
    assert [name.locator(".dots i").count() for name in page.locator(".span-name").all()] == [1, 1]


@pytest.mark.slow(release=True)
def test_a_note_typed_without_its_key_takes_no_proposal(site, new_page):
    page = review(new_page, team_with(site, THREE_LABELS, is_form=False))
    page.keyboard.type("bad call, a bad call")
    expect(page.get_by_text("To write a note, press / first.")).to_have_count(1)
    expect(page.locator(".span-dispute")).to_have_count(1)
    press(page, "Alt+n b")
    expect(page.locator(".span-dispute")).to_have_count(0)


@pytest.mark.slow(release=True)
def test_help_explains_the_dots_and_own_decisions_quote_the_words(site, new_page):
    team = FormTeam(site, [NAMES | {"title": "Mark the names."}], [{"text": TEXT}])
    team.vote(*({"names": own} for own in THREE_LABELS))
    page = review(new_page, team)
    expect(page.locator(".dots").first).to_have_attribute("title", "Each dot is one person who gave this answer.")
    expect(page.locator(".task-head").get_by_text("one person’s vote")).to_be_visible()
    press(page, "?")
    expect(page.get_by_role("dialog")).to_contain_text("Add your own keys")
    expect(page.get_by_role("dialog")).not_to_contain_text("pedal")
    expect(page.get_by_role("dialog")).to_contain_text("Each dot is one person")
    expect(page.get_by_role("dialog").locator("kbd", has_text="Esc")).to_have_count(1)
    press(page, "Escape a")
    decide(page, team)
    page.get_by_role("button", name="Your decisions").click()
    expect(page.get_by_role("dialog")).to_contain_text("lead decided: “Ada” person; “Jordan Lake” person")
