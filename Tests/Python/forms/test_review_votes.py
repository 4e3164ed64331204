"""Review shows the votes and the disputes inside the input, for every shape but spans and relations."""

import json

import pytest
from playwright.sync_api import expect

from support.browser import NARROW, log_in
from support.desk import Team
from support.form_pages import check_look, press, slot
from support.forms import PEOPLE, FormTeam, choice
from support.omitted_marks import import_answers

WHY = {"name": "why", "kind": "text", "match": "none", "optional": True}
MANY = [f"topic {letter}" for letter in "abcdefghijklmnopqrstuvwx"]
TREE = ["Pets/Cats", "Pets/Dogs", "Farm/Cows", "Farm/Hens"]
LONG_COMMENT = "The user asked for the last reading of each day, and the reply keeps the first. " * 12


def review(new_page, team: Team):
    page = new_page(team.site.base)
    log_in(page, "lead", f"{team.path}/review?show=contested&task={team.tasks()[0]['id']}")
    expect(page.locator(".answer-input .dots").first).to_be_attached()
    return page


def decide(page, team: Team):
    with page.expect_response("**/adjudication"):
        press(page, "Control+Enter")
    label = team.tasks()[0]["consensus"]["label"]
    return json.loads(label) if label[0] in "[{" else label


def plain_team(site, answers: list, policy: str = "2/3", table: str = "text\nAda met Bo\n", **settings) -> Team:
    team = Team(site, PEOPLE, 0, policy, **settings)
    team.import_table(table)
    import_answers(team, [answers])
    return team


def votes_on(options) -> list[int]:
    return options.evaluate_all("(all) => all.map((option) => option.querySelectorAll('.dots i').length)")


@pytest.mark.slow
def test_comments_stand_beside_the_reply_that_their_authors_chose(site, new_page):
    row = {"prompt": "Which reading is kept?", "heron": "A long reply. " * 400, "otter": "Another one. " * 400}
    better = {"name": "better", "kind": "pairwise", "options": ["heron", "otter"]}
    team = FormTeam(site, [better, WHY], [row], policy="3/5")
    team.vote(
        {"better": "a", "why": "It <b>runs</b>."}, {"better": "b", "why": LONG_COMMENT.strip()},
        {"better": "a", "why": "Shorter."}, {"better": "tie", "why": "Both lose rows."}, {"better": "b"})
    page = review(new_page, team)
    options, remarks = page.locator(".segment"), page.locator(".segment + .remark-list")
    expect(options).to_contain_text(["The first", "The second", "Neither"])
    assert votes_on(options) == [2, 2, 1]
    expect(remarks.first.locator(".said")).to_have_text(["It <b>runs</b>.", "Shorter."])
    check_look(page, "votes-replies")

    long = remarks.nth(1).get_by_role("button")
    clipped = long.bounding_box()["height"]
    long.click()
    assert long.bounding_box()["height"] > clipped
    press(page, "Space ArrowDown")
    expect(page.locator(".answer-input :checked")).to_have_count(0)

    for hidden in ("heron", "ann"):
        expect(page.locator(".answer-input")).not_to_contain_text(hidden)
    page.get_by_label("Show who").check()
    expect(page.locator(".sides .column-name")).to_have_text(["heron", "otter"])
    expect(options.first).to_contain_text("ann, cy")
    check_look(page, "votes-replies-who")

    page.set_viewport_size(NARROW)
    expect(long).to_be_hidden()
    page.get_by_role("button", name="4 comments").click()
    expect(long).to_be_visible()
    press(page, "2")
    assert decide(page, team) == {"better": "b"}


@pytest.mark.slow(release=True)
def test_a_plain_comparison_names_its_texts_by_position_and_on_request_by_column(site, new_page):
    team = plain_team(site, ["a", "b", "tie"], table="text,a,b\nWhich?,One,Two\n", kind="pairwise", labels=[])
    page = review(new_page, team)
    expect(page.locator(".pair .field-title")).to_have_text(["The first", "The second"])
    expect(page.locator(".segment bdi")).to_have_text(["The first", "The second", "Neither"])
    assert votes_on(page.locator(".segment")) == [1, 1, 1]
    check_look(page, "votes-pair")
    page.get_by_label("Show who").check()
    expect(page.locator(".column-name")).to_have_text(["A", "B"])
    press(page, "2")
    assert decide(page, team) == "b"


def test_a_form_starts_at_its_first_dispute_and_passes_over_what_is_settled(site, new_page):
    score = {"name": "score", "kind": "rating"}
    team = FormTeam(site, [choice("safe"), choice("kind"), choice("true"), score, WHY], policy="2/2")
    team.vote(
        {"safe": "yes", "kind": "yes", "true": "no", "score": 1, "why": "Rude"},
        {"safe": "yes", "kind": "no", "true": "no", "score": 5})
    page = review(new_page, team)
    expect(page.locator(".form-slot.current")).to_have_attribute("data-question", "kind")
    expect(page.locator(".form-slot.undecided")).to_have_count(2)
    assert votes_on(slot(page, "safe").locator(".label-choice")) == [2, 0]
    assert votes_on(slot(page, "score").locator(".segment")) == [1, 0, 0, 0, 1]
    expect(slot(page, "score").locator(".remark")).to_have_text("Rude")
    check_look(page, "votes-form")
    press(page, "2 4 Alt+b 1")
    expect(page.locator(".form-slot.undecided")).to_have_count(0)
    assert decide(page, team) == {"safe": "yes", "kind": "no", "true": "yes", "score": 4}


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("settings", [{"labels": MANY}, {"labels": TREE, "match": "path"}], ids=["list", "tree"])
def test_the_labels_with_votes_come_first_among_many(site, new_page, settings):
    first, *_, last = settings["labels"]
    team = FormTeam(site, [choice("topic", **settings)], policy="3/3")
    team.vote({"topic": last}, {"topic": last}, {"topic": first})
    page = review(new_page, team)
    voted = page.locator(".shortlist .proposal")
    expect(voted).to_contain_text([last, first])
    assert votes_on(voted) == [2, 1]
    check_look(page, f"votes-{len(settings['labels'])}")
    voted.first.click()
    expect(voted.first).to_have_attribute("aria-pressed", "true")
    assert decide(page, team) == {"topic": last}


@pytest.mark.slow
@pytest.mark.parametrize(
    "labels", [MANY[:4], pytest.param(MANY, marks=pytest.mark.slow(release=True))], ids=["short", "long"])
def test_each_disputed_label_of_a_set_waits_for_a_decision(site, new_page, labels):
    agreed, one, other = labels[:3]
    team = plain_team(site, [[agreed, one], [agreed, other]], "2/2", kind="multilabel", labels=labels)
    page = review(new_page, team)
    expect(page.get_by_role("checkbox", name=agreed)).to_be_checked()
    expect(page.locator(".disputed-name")).to_have_text([one, other])
    assert votes_on(page.locator(".label-dispute .proposal")) == [1, 1, 1, 1]
    check_look(page, f"votes-set-{len(labels)}")
    press(page, "b Control+Enter")
    expect(page.get_by_text("One disputed label still needs your decision.")).to_be_visible()
    press(page, "Control+z")
    expect(page.locator(".label-dispute.decided")).to_have_count(0)
    press(page, "b a")
    assert decide(page, team) == [agreed, other]


@pytest.mark.slow(release=True)
def test_sets_of_options_and_of_paths_are_decided_in_a_form(site, new_page):
    team = FormTeam(site, [
        {"name": "good", "kind": "multilabel", "options": "replies"},
        {"name": "about", "kind": "multilabel", "labels": TREE, "match": "path"},
    ], [{"replies": ["One", "Two", "Three"]}], policy="2/2")
    team.vote({"good": [0], "about": ["Pets/Cats", "Farm/Cows"]}, {"good": [2], "about": ["Pets/Cats"]})
    page = review(new_page, team)
    check_look(page, "votes-sets")
    press(page, "b b")
    expect(slot(page, "good").get_by_role("checkbox", name="None fits")).to_be_checked()
    press(page, "Control+z a")
    expect(slot(page, "about").locator(".disputed-name")).to_have_text(["Farm/Cows"])
    slot(page, "about").get_by_role("button", name="Fits").click()
    assert decide(page, team) == {"good": [2], "about": ["Farm/Cows", "Pets/Cats"]}


@pytest.mark.slow
def test_letters_take_rankings_and_texts_and_a_slash_starts_writing(site, new_page):
    team = FormTeam(site, [
        {"name": "order", "kind": "ranking", "options": "replies", "ties": False},
        {"name": "gist", "kind": "text"}, {"name": "title", "kind": "text"},
    ], [{"replies": ["One", "Two", "Three"]}], policy="2/2")
    team.vote(
        {"order": [2, 0, 1], "gist": "They met in Oslo", "title": "One"},
        {"order": [2, 1, 0], "gist": "They met in Bergen", "title": "Two"})
    page = review(new_page, team)
    expect(slot(page, "order").locator(".proposed")).to_have_text(["C > A > B", "C > B > A"])
    expect(slot(page, "order").locator("mark")).to_have_text(list("ABBA"))
    expect(slot(page, "gist").locator("mark")).to_have_text(["Oslo", "Bergen"])
    check_look(page, "votes-proposals")
    page.keyboard.type("ba/a bad 10")
    assert decide(page, team) == {"order": [[2], [1], [0]], "gist": "They met in Oslo", "title": "a bad 10"}


@pytest.mark.slow
def test_the_disputed_words_of_a_transcript_are_decided_where_they_are(site, new_page):
    team = Team(site, PEOPLE, 0, "2/2", kind="transcription", labels=[], match="word")
    site.upload_speech(team.project)
    heard = ["hold the bow line until noon", "hold the stern line until soon"]
    import_answers(team, [heard] + [[]] * (len(team.tasks()) - 1))
    page = review(new_page, team)
    field = page.locator("#transcript")
    expect(page.locator(".word-dispute .proposed")).to_have_text(["bow", "stern", "noon", "soon"])
    check_look(page, "votes-words")
    press(page, "b Control+Enter")
    expect(page.get_by_text("Choose the disputed word, or write the transcript.")).to_be_visible()
    press(page, "a")
    expect(field).to_have_value("hold the stern line until noon")
    press(page, "Alt+n b")
    expect(field).to_have_value(heard[1])
    press(page, "Control+z")
    assert decide(page, team) == "hold the stern line until noon"


@pytest.mark.slow(release=True)
def test_a_settled_task_shows_its_votes_and_no_dispute(site, new_page):
    team = plain_team(site, [["cat"], ["cat", "dog"], ["cat"]], kind="multilabel")
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/tasks?task={team.tasks()[0]['id']}")
    page.get_by_role("button", name="Correct the label").click()
    dialog = page.get_by_role("dialog")
    expect(dialog.get_by_role("checkbox", name="cat")).to_be_checked()
    assert votes_on(dialog.locator(".label-choice")) == [3, 1, 0]
    expect(dialog.locator(".label-dispute")).to_have_count(0)
    check_look(page, "votes-settled")


@pytest.mark.slow(release=True)
def test_an_answer_that_is_set_aside_is_marked_as_such(site, new_page):
    team = FormTeam(site, [choice("topic", labels=["a", "b", "c"])], policy="2/2")
    team.vote({"topic": "c"})
    ann = next(each for each in team.call("lead", "GET", f"{team.path}/members")["members"] if each["name"] == "ann")
    team.call("lead", "POST", f"{team.path}/members/{ann['id']}/pause")
    team.vote({"topic": "a"}, {"topic": "b"})
    page = review(new_page, team)
    expect(page.locator(".label-choice", has_text="Set aside").get_by_role("radio")).to_have_value("c")
    check_look(page, "votes-set-aside")


@pytest.mark.slow(release=True)
def test_a_picked_word_outlasts_a_reload_while_the_votes_are_the_same(site, new_page):
    team = Team(site, PEOPLE, 0, "2/2", kind="transcription", labels=[], match="word")
    site.upload_speech(team.project)
    heard = ["hold the bow line until noon", "hold the stern line until soon"]
    import_answers(team, [heard] + [[]] * (len(team.tasks()) - 1))
    page = review(new_page, team)
    press(page, "b")
    page.once("dialog", lambda dialog: dialog.accept())
    page.reload()
    expect(page.locator(".word-dispute.decided [aria-pressed='true']")).to_contain_text("stern")
    press(page, "a")
    assert decide(page, team) == "hold the stern line until noon"


@pytest.mark.slow(release=True)
@pytest.mark.parametrize("labels", [MANY[:3], MANY], ids=["few", "many"])
def test_an_undone_set_opens_at_the_label_that_was_decided_last(site, new_page, labels):
    team = FormTeam(site, [{"name": "topics", "kind": "multilabel", "labels": labels}], policy="2/2")
    team.vote({"topics": labels[:3]}, {"topics": labels[:1]})
    page = review(new_page, team)
    press(page, "a a")
    decide(page, team)
    press(page, "Control+z")
    expect(page.locator(".label-dispute.current .disputed-name")).to_have_text(labels[2])
    press(page, "b")
    assert decide(page, team) == {"topics": labels[:2]}
