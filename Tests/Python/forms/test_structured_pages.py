"""Rankings, options, relations and trees on the desk and on the experts' pages."""

import json

import pytest
from playwright.sync_api import expect

from support.browser import NARROW, log_in, turn_off_autoplay
from support.form_imports import EmptyForm, fields_of, lines, zipped
from support.form_pages import SELECT, answer_form, answers, check_look, fill_form, open_form, press, slot
from support.forms import FormTeam, choice
from support.marked_text import marks, remove_span
from support.pictures import encoded, scene
from support.recordings import recording

REPLIES = [f"# Reply{n}\n\n" + "Take a **warm** coat, and gloves for the evening. " * 14 for n in range(4)]
TEXT = "Ada Byron met Bo in Oslo, where she and her dog had lived for many years before he came."


def span(words: str, label: str = "person") -> dict:
    start = f" {TEXT}".index(f" {words}")
    return {"start": start, "end": start + len(words), "label": label}


def link(start: int, end: int, label: str | None = None) -> dict:
    return {"from": start, "to": end} | ({"label": label} if label else {})


def open_with_order(page, team) -> dict:
    open_form(page, "ann", team.id)
    return team.take("ann")[0]["task"]["order"]


def point(row, height: float) -> dict:
    box = row.locator(".rank-place").bounding_box()
    return {"x": box["x"] + 20, "y": box["y"] + height * box["height"]}


@pytest.mark.slow
def test_replies_are_ranked_as_they_are_shown(site, new_page):
    team = FormTeam(site, [
        {"name": "order", "kind": "ranking", "options": "replies"},
        {"name": "clarity", "kind": "rating", "each": "replies"},
        {"name": "rude", "kind": "multilabel", "options": "replies"},
        {"name": "aims", "kind": "ranking", "labels": ["true", "kind", "brief"], "ties": False},
    ], [{"text": "What to wear?", "replies": REPLIES}], fields_of(text="text", replies="markdown[]"))
    page = new_page(site.base)
    order = open_with_order(page, team)
    a, b, c, d = shown = order["order"]
    expect(page.locator(".task-item .field-title")).to_have_text(list("ABCD"))
    expect(page.locator(".task-item")).to_contain_text([f"Reply{n}" for n in shown])
    press(page, "Shift+ArrowUp Control+Enter")
    expect(page.locator("#answer-problem")).to_contain_text("Put the options in order")

    press(page, "3 1 = 4 ArrowDown Shift+ArrowUp")
    expect(slot(page, "order").get_by_role("status")).to_have_text("A = C > B > D")
    page.keyboard.type("\n123414\n=0")
    page.reload()
    rows = slot(page, "order").locator("li")
    expect(rows.locator(".rank-place")).to_have_text(list("1123"))
    rows.last.evaluate("(row) => row.scrollIntoView({ block: 'center' })")
    for is_cancelled in (True, False):
        target = point(rows.first, 0.1)
        page.mouse.move(**point(rows.last, 0.5))
        page.mouse.down()
        page.mouse.move(**target, steps=2)
        press(page, "Escape" if is_cancelled else "")
        page.mouse.up()
    check_look(page, "ranking")
    answer_form(page, team.project["form"], {})
    answer = {"order": [[d], sorted([a, c]), [b]], "clarity": [shown.index(n) + 1 for n in range(4)],
              "rude": sorted([a, d]), "aims": [[["true", "kind", "brief"][n]] for n in order["aims"]]}
    assert answers(team) == [answer]

    page.reload()
    page.get_by_role("button", name="1 answer today").click()
    page.get_by_role("button", name="D > A = C > B").click()
    page.get_by_role("button", name="Move B up").click()
    answer_form(page, team.project["form"], {})
    assert answers(team) == [answer | {"order": [[d], [b], sorted([a, c])]}]


@pytest.mark.slow(release=True)
def test_pictures_and_recordings_are_ranked_by_touch_and_played(site, new_page):
    team = EmptyForm(site, [
        {"name": "looks", "kind": "ranking", "options": ["old", "new", "best"]},
        {"name": "sounds", "kind": "ranking", "options": "clips"},
        {"name": "louder", "kind": "pairwise", "options": "clips"},
    ], text="text", old="image", new="image", best="image", clips="audio[]")
    files = {f"{n}.png": encoded(scene(n)) for n in range(3)}
    files |= {f"{n}.wav": recording([f"digits/{n}"], n) for n in (1, 2)}
    row = {"text": "Pick", "old": "0.png", "new": "1.png", "best": "2.png", "clips": ["1.wav", "2.wav"]}
    team.load(zipped(files | {"rows.jsonl": lines(row)}), "rows.zip")
    page = new_page(site.base, viewport=NARROW, has_touch=True)
    order = open_with_order(page, team)
    (a, b, c), (first, second) = order["looks"], order["sounds"]
    rows = slot(page, "looks").locator("li")
    for name in "ABC":
        pictures = page.get_by_alt_text(f"Image: {name}", exact=True)
        expect(pictures.last).to_have_js_property("naturalWidth", 160)
        expect(pictures.first).to_have_attribute("src", pictures.nth(1).get_attribute("src"))
    rows.last.evaluate("(row) => row.scrollIntoView({ block: 'end' })")
    touch = page.context.new_cdp_session(page)
    for phase, points in [("Start", [point(rows.first, 0.5)]), ("Move", [point(rows.last, 0.5)]), ("End", [])]:
        touch.send("Input.dispatchTouchEvent", {"type": f"touch{phase}", "touchPoints": points})
    press(page, "Enter ArrowDown Space")
    expect(page.locator(".task-fields audio").last).not_to_have_js_property("currentTime", 0)
    press(page, "0")
    page.get_by_role("radio", name="B is better").check()
    check_look(page, "pictures")
    answer_form(page, team.project["form"], {})
    assert answers(team) == [{"looks": [[b], sorted([a, c])], "sounds": [[first], [second]], "louder": "ab"[second]}]


@pytest.mark.slow
def test_relations_and_groups_follow_their_spans(site, new_page):
    team = FormTeam(site, [
        {"name": "names", "kind": "span", "labels": ["person", "place"]},
        {"name": "links", "kind": "relations", "labels": ["knows", "lives in"]},
        {"name": "same", "kind": "relations", "transitive": True},
        choice("capital", each="names", when={"names": ["place"]}),
        choice("friends", when={"links": ["knows"]}),
    ], [{"text": TEXT}])
    form, page = team.project["form"], open_form(new_page(site.base), "ann", team.id)
    expect(page.locator(".form-slot")).to_have_count(1)
    fill_form(page, form, {"names": [span("Ada"), span("Oslo", "place"), span("she"), span("her")]})
    press(page, "Enter ArrowRight 1 ArrowRight 2")
    fill_form(page, form, {"same": [link(3, 2), link(2, 0)], "capital": [None, "yes"]})
    expect(slot(page, "friends")).to_have_count(0)

    links = slot(page, "links")
    remove_span(page, "Oslo")
    expect(links.locator("path")).to_have_count(0)
    press(page, "Control+z")
    remove_span(page, "Ada")
    fill_form(page, form, {"names": [span("Ada Byron"), span("Bo"), span("her dog")]})
    page.get_by_role("button", name="Keep both").click()
    remove_span(page, "she")
    links.get_by_text("Bo", exact=True).drag_to(links.get_by_text("Ada Byron", exact=True))
    press(page, "Control+Enter")
    expect(page.locator("#answer-problem")).to_contain_text("Choose a label from")
    press(page, "1 Delete")
    expect(links.locator("path")).to_have_count(1)
    press(page, "Control+z")
    page.reload()
    expect(links.locator(".chip")).to_have_text(["Ada Byron → Oslo (lives in)", "Bo → Ada Byron (knows)"])
    check_look(page, "relations")
    answer_form(page, form, {"friends": "no"})
    assert answers(team) == [{
        "names": [span("Ada Byron"), span("Bo"), span("Oslo", "place"), span("her"), span("her dog")],
        "links": [link(0, 2, "lives in"), link(1, 0, "knows")], "same": [link(0, 3)],
        "capital": [None, None, "yes", None, None], "friends": "no"}]


@pytest.mark.slow(release=True)
def test_relations_follow_segments_that_are_joined_and_nudged(site, new_page):
    questions = [{"name": "turns", "kind": "segments"}, {"name": "replies", "kind": "relations"}]
    team = FormTeam(site, questions, [], fields_of(audio="audio"))
    site.upload(team.project, "talk.wav", recording(["digits/7"], 1))
    turns = [{"start": 150 * n, "end": 150 * n + 100, "speaker": name} for n, name in enumerate("ABA")]
    team.vote({"turns": turns, "replies": [link(2, 1)]})
    page = new_page(site.base)
    turn_off_autoplay(page)
    log_in(page, "ann", f"/annotate/{team.id}")
    page.get_by_role("button", name="1 answer today").click()
    page.get_by_role("button", name="turns:").click()
    expect(page.locator(".link-end")).to_have_count(3)
    press(page, "ArrowDown j f f")
    answer_form(page, team.project["form"], {})
    assert answers(team)[0]["replies"] == [link(0, 1)]


@pytest.mark.slow
def test_a_large_tree_and_the_turns_of_a_chat_take_keys(site, new_page):
    labels = [f"Field {a}/Topic {b}/Case {a}{b}{c}" for a in "abcdefghi" for b in "klmnopqrst" for c in range(10)]
    tree = {"labels": labels, "match": "path"}
    chat = [{"role": "user", "content": text} for text in ("Lunch?", "The build is red.", "Yes, at noon.")]
    team = FormTeam(site, [
        choice("topic", **tree),
        choice("others", kind="multilabel", when={"topic": ["Field b"]}, **tree),
        {"name": "urgent", "kind": "classification", "options": "chat"},
        {"name": "threads", "kind": "relations", "on": "chat", "symmetric": True},
    ], [{"chat": chat}], [{"name": "chat", "type": "chat"}])
    page = open_form(new_page(site.base), "ann", team.id)
    press(page, "1 Backspace 2 ArrowDown Enter 3")
    press(page, "3 0 Escape 1 0")
    expect(slot(page, "others").locator(".chip")).to_have_text(["Field c", "Field a"])
    page.keyboard.type("top cm7\n\n2")
    press(page, "ArrowRight ArrowRight ArrowRight 1 ArrowLeft ArrowLeft 1")
    check_look(page, "tree")
    page.reload()
    expect(slot(page, "threads")).to_be_visible()
    answer_form(page, team.project["form"], {})
    assert answers(team) == [{"topic": "Field b/Topic k/Case bk2", "others": ["Field a", "Field c/Topic m/Case cm7"],
                              "urgent": 1, "threads": [link(0, 2)]}]


@pytest.mark.slow(release=True)
def test_a_sole_label_marks_at_once_and_nested_spans_get_brackets(site, new_page):
    team = FormTeam(site, [
        {"name": "names", "kind": "span", "labels": ["person"]},
        {"name": "same", "kind": "relations", "transitive": True},
    ], [{"text": TEXT}])
    page = open_form(new_page(site.base), "ann", team.id)
    for words in ("Bo", "her", "her dog"):
        page.locator(".marked-text").evaluate(SELECT, span(words))
    page.get_by_role("button", name="Keep both").click()
    drawn = """(pieces) => pieces.map((piece) => ["::before", "::after"]
      .map((side) => getComputedStyle(piece, side).content.replace(/none|"/g, "")).join(piece.textContent))"""
    assert marks(page) == ["“Bo” person", "“her dog” person", "“her” person"]
    assert page.locator(".link-end").evaluate_all(drawn) == ["Bo", "[[her]", " dog]"]
    check_look(page, "nested")


@pytest.mark.slow(release=True)
def test_a_tree_of_leaves_only_opens_its_branches(site, new_page):
    team = FormTeam(site, [choice("topic", labels=["Pets/Cats", "Pets/Dogs"], match="path", leaves=True), choice("ok")])
    page = open_form(new_page(site.base), "ann", team.id)
    page.keyboard.type("pets\n")
    expect(page.get_by_role("option")).to_have_count(2)
    press(page, "0 2")
    answer_form(page, team.project["form"], {"ok": "yes"})
    assert answers(team) == [{"topic": "Pets/Dogs", "ok": "yes"}]


def test_an_expert_is_told_of_a_cycle_and_sees_each_answer_once(site, new_page):
    team = FormTeam(site, [{"name": "order", "kind": "ranking", "options": "replies"}], [{"replies": list("xyz")}])
    team.vote({"order": [0, 1, 2]}, {"order": [1, 2, 0]}, {"order": [2, 0, 1]})
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/review?show=contested")
    expect(slot(page, "order")).to_contain_text("form a cycle")
    expect(page.locator(".proposal")).to_have_count(3)
    page.get_by_label("Show who").check()
    expect(page.locator(".proposal .voters")).to_have_text(["ann", "bob", "cy"])


@pytest.mark.slow(release=True)
def test_an_expert_sees_undecided_pairs_and_votes_between_the_decided_spans(site, new_page):
    team = FormTeam(site, [
        {"name": "order", "kind": "ranking", "options": "replies", "ties": False},
        {"name": "names", "kind": "span", "labels": ["person"]},
        {"name": "links", "kind": "relations"},
    ], [{"text": TEXT, "replies": ["One", "Two", "Three"]}], policy="2/2")
    names = [span("Ada"), span("Bo"), span("she")]
    team.vote({"order": [2, 0, 1], "names": names, "links": [link(0, 2)]},
              {"order": [2, 1, 0], "names": names[1:], "links": [link(0, 1)]})
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/review?show=contested")
    expect(page.locator(".undecided-pairs tbody tr > *")).to_have_text(["A – B", "1", "1", "0"])
    press(page, "0")
    slot(page, "names").get_by_role("button", name="Ada").click()
    for proposal in ("not linked", "Bo → she"):
        slot(page, "links").get_by_role("group", name="Proposals").get_by_role("button", name=proposal).click()
    check_look(page, "pairs")
    with page.expect_response("**/tasks/*/adjudication"):
        press(page, "Control+Enter")
    label = {"order": [[2], [0], [1]], "names": names, "links": [link(1, 2)]}
    assert json.loads(team.tasks()[0]["consensus"]["label"]) == label
    page.goto(f"{team.path}/tasks")
    expect(page.locator("tbody td")).to_contain_text(["C > A > B", "Bo → she"])
