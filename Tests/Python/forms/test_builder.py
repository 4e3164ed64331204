"""Building a form under New project, and changing it under Settings."""

import json

import pytest
from playwright.sync_api import expect

from support.browser import NARROW, faults_of, layout_faults_of, log_in
from support.desk import Team
from support.form_pages import answer_form, open_form, slot
from support.forms import FormTeam, choice
from support.gallery import GALLERY, JOBS

FIRST = "Which label fits?"
CHAT = [{"role": "user", "content": "Is it far?"}, {"role": "assistant", "content": "Two miles."}]


@pytest.fixture
def page(site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", "/new")
    return page


def drop(page, name: str, content) -> None:
    text = content if isinstance(content, str) else "".join(json.dumps(row) + "\n" for row in content)
    file = {"name": name, "mimeType": "text/plain", "buffer": text.encode()}
    page.locator(".drop:visible input").set_input_files(file)


def part(page, title: str):
    """Unfolds a field or a question."""
    entry = page.locator(".form-parts > details", has=page.locator(f"summary bdi:text-is('{title}')"))
    if entry.get_attribute("open") is None:
        entry.locator("summary").first.click()
    for fold in entry.locator("details:not([open]) > summary").all():
        fold.click()
    return entry


def saved_file(page) -> dict:
    page.get_by_text("More options").click()
    with page.expect_download() as download:
        page.get_by_role("button", name="Export questions").click()
    return json.loads(download.value.path().read_text())


def started(site, page) -> dict:
    page.get_by_role("button", name="Start labeling").click()
    page.wait_for_url("**/annotate/*")
    return site.lead.call("GET", f"/api/v1/projects/{page.url.rpartition('/')[2]}")["form"]


@pytest.mark.slow
def test_a_file_of_chats_gets_a_form_that_can_be_tried_while_it_is_built(site, page):
    expect(page.locator("#gallery button")).to_have_count(len(JOBS))
    drop(page, "chats.jsonl", [{"messages": CHAT}])
    task = page.locator("#first-task")
    expect(task.get_by_text("Two miles.", exact=True)).to_be_visible()
    part(page, FIRST).get_by_label("Labels").fill("good\nbad")
    page.get_by_role("button", name="Add a question").click()
    page.keyboard.type("Why?")
    part(page, "Why?").get_by_label("Labels").fill("rude\nwrong")
    part(page, "Why?").get_by_label("Make it depend on").select_option(label=FIRST)
    part(page, "Why?").get_by_role("checkbox", name="bad").check()
    part(page, "Why?").get_by_role("checkbox", name="good").uncheck()
    expect(task.get_by_text("rude")).to_be_hidden()
    task.get_by_text("bad", exact=True).click()
    part(page, "Why?").get_by_label("Labels").fill("rude\nvague")
    expect(task.get_by_text("vague")).to_be_visible()
    assert faults_of(page) == []
    page.set_viewport_size(NARROW)
    assert layout_faults_of(page) == []

    part(page, FIRST).get_by_role("button", name="Remove").click()
    page.get_by_role("button", name="Undo").click()
    page.expected.append("422")
    part(page, FIRST).get_by_label("Column in exports").fill("votes")
    page.get_by_role("button", name="Start labeling").click()
    expect(part(page, "votes").get_by_role("alert")).to_contain_text("already have a column")
    part(page, "votes").get_by_label("Column in exports").fill("verdict")
    form = started(site, page)
    assert [(field["name"], field["type"]) for field in form["fields"]] == [("messages", "chat")]
    assert (form["questions"][1]["name"], form["questions"][1]["when"]) == ("why", {"verdict": ["bad"]})


@pytest.mark.slow(release=True)
def test_a_job_finds_its_columns_and_they_can_be_reassigned(site, page):
    page.get_by_role("button", name="Question answering").click()
    expect(page.locator("#first-task")).to_contain_text("lighthouse")
    drop(page, "own.jsonl", [{"Query": "Who rang?", "passage": "Ada rang twice.", "source": "Ada did."}])
    expect(page.locator("#first-task")).to_contain_text("Ada rang twice.")
    page.get_by_text("Headings, types and order").click()
    part(page, "Passage").get_by_label("Column").select_option(label="source")
    expect(page.locator("#first-task")).to_contain_text("Ada did.")
    form = started(site, page)
    assert [field["name"] for field in form["fields"]] == ["source_text", "Query"]
    expect(page.locator(".marked-text")).to_have_text("Ada did.")


@pytest.mark.slow(release=True)
def test_a_foreign_form_lists_what_it_loses_and_comes_back_from_its_file(page):
    drop(page, "studio.xml", """<View><Image name="photo" value="$photo"/>
        <Choices name="sharp" toName="photo"><Choice value="yes"/><Choice value="no"/></Choices>
        <RectangleLabels name="boxes" toName="photo"><Label value="car"/></RectangleLabels></View>""")
    expect(page.get_by_role("alert")).to_contain_text("boxes")
    saved = saved_file(page)
    assert [question["name"] for question in saved["form"]["questions"]] == ["sharp"]
    page.get_by_role("button", name="Start over").click()
    drop(page, "saved.json", json.dumps(saved))
    assert saved_file(page) == saved


@pytest.mark.slow(release=True)
def test_settings_change_a_form_as_far_as_it_is_not_locked(site, new_page):
    why = {"name": "why", "kind": "text", "match": "answer", "normalisation": [], "when": {"safe": ["no"]}}
    team = FormTeam(site, [choice("safe", label_descriptions={"no": "Harmful"}), why, choice("spare")])

    def save() -> list[dict]:
        page.locator("#settings-save").click()
        expect(page.locator("#settings-unsaved")).to_be_hidden()
        return team.call("lead", "GET", team.path)["form"]["questions"]

    page = new_page(site.base)
    page.on("dialog", lambda dialog: dialog.accept())
    log_in(page, "lead", f"{team.path}/settings")
    part(page, "spare").get_by_role("button", name="Remove").click()
    page.reload()
    expect(page.locator("#settings-unsaved")).to_be_visible()
    first, second, _ = team.project["form"]["questions"]
    assert save() == [first, second]

    team.vote({"safe": "yes"})
    page.reload()
    expect(part(page, "safe").get_by_label("Kind of answer")).to_be_disabled()
    part(page, "safe").get_by_label("Question", exact=True).fill("Is it safe?")
    assert save() == [first | {"title": "Is it safe?"}, second]
    assert faults_of(page) == []


@pytest.mark.slow
def test_sources_take_a_table_with_the_pictures_that_it_names(site, new_page):
    team = FormTeam(site, [choice("fits")], rows=(), fields=[{"name": "image", "type": "image"}, {"name": "caption"}])
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/sources")
    expect(page.locator("#drop")).to_contain_text("image and caption")
    expect(page.locator("#cutting")).to_be_hidden()
    page.locator("#files").set_input_files([GALLERY / "check-caption.jsonl", *GALLERY.glob("*.png")])
    page.locator("#import-submit").click()
    expect(page.locator("#import-outcome")).to_contain_text("3 items")
    assert team.take("ann")[0]["task"]["chunk"]["fields"]["caption"].startswith("A green")


@pytest.mark.slow(release=True)
def test_rankings_options_trees_and_relations_can_be_built(site, page):
    replies = [f"You could get there by {means} in less than half an hour." for means in ("bus", "bike", "taxi")]
    drop(page, "replies.jsonl", [{"messages": CHAT, "replies": replies}])
    part(page, FIRST).get_by_label("Labels").fill("good\nbad/rude")
    part(page, FIRST).get_by_label("They form a tree").check()
    for title, kind in [("Order", "Ranking"), ("Links", "Relations"), ("Worst", "Classification")]:
        page.get_by_role("button", name="Add a question").click()
        page.keyboard.type(title)
        part(page, title).get_by_label("Kind of answer").select_option(label=kind)
    part(page, "Order").get_by_label("Options may be tied").uncheck()
    part(page, "Links").get_by_label("Links form groups").check()
    part(page, "Worst").get_by_label("Options").select_option(index=2)
    assert faults_of(page) == []
    tree, order, links, worst = started(site, page)["questions"]
    assert (tree["match"], tree["labels"]) == ("path", ["good", "bad", "bad/rude"])
    assert order["options"] == worst["options"] == ["replies"] and not order["ties"]
    assert (links["on"], links["transitive"]) == ("messages", True)


@pytest.mark.slow
def test_a_question_is_added_under_settings_and_asked_alone(site, new_page):
    team = Team(site, ["ann"], 1)
    team.answer("ann", "cat")
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/settings")
    page.get_by_role("link", name="Add a question or show another column").click()
    page.get_by_role("button", name="Add a question").click()
    added = page.locator(".form-parts > details[open]").last
    added.get_by_label("Kind of answer").select_option(label="Rating")
    page.locator("#settings-save").click()
    expect(page.locator("#settings-unsaved")).to_be_hidden()
    page.goto(f"{team.path}/export")
    expect(page.locator("#blanks")).to_contain_text("It is blank in the tasks that were answered before.")
    page.get_by_role("link", name="Ask it there too").click()
    earlier = page.get_by_label("Tasks that people have answered")
    expect(earlier).to_be_in_viewport()
    earlier.select_option(label="Ask them again, only this question")
    page.locator("#settings-save").click()
    expect(page.locator("#settings-unsaved")).to_be_hidden()
    assert faults_of(page) == []
    page.goto(f"{team.path}/export")
    expect(page.get_by_role("heading", level=1)).to_contain_text("1 task still has an open question")
    expect(page.locator("#blanks")).to_contain_text("keep their earlier answers")
    with page.expect_download() as download:
        page.get_by_role("button", name="Export").click()
    assert download.value.path().read_text().endswith(",cat,\n")
    form = team.call("lead", "GET", team.path)["form"]
    name = form["questions"][1]["name"]

    open_form(page, "ann", team.id)
    expect(slot(page, name)).to_be_visible()
    expect(slot(page, "label")).to_have_count(0)
    with page.expect_response("**/annotation"):
        page.keyboard.press("4")
    assert json.loads(team.tasks()[0]["consensus"]["label"]) == {"label": "cat", name: 4}


@pytest.mark.slow(release=True)
def test_the_quorum_of_a_team_mentions_the_tolerance_of_ratings(page):
    page.get_by_text("Rate and compare replies").click()
    page.get_by_role("radio", name="A team").check()
    expect(page.get_by_text("Ratings that differ by up to 1 can match")).to_be_visible()


def test_an_open_desk_learns_of_an_added_question(site, new_page):
    team = FormTeam(site, [choice("safe"), choice("kind")], [{"text": f"Text {n}"} for n in range(9)], policy="1/1")
    team.vote({"safe": "yes", "kind": "yes"})
    desk = new_page(site.base)
    open_form(desk, "bob", team.id)
    team.change_form(questions=[*team.project["form"]["questions"], choice("new")])
    answer_form(desk, team.project["form"], {"safe": "yes", "kind": "no"})
    expect(slot(desk, "new")).to_be_visible()
    assert team.votes()[1] == ['{"kind":"no","safe":"yes"}']


@pytest.mark.slow
def test_the_set_up_survives_a_reload_and_one_question_takes_one_key(site, page):
    rows = [{"subject": f"Order {n}", "message": f"Where is my parcel number {n}?", "town": "Oslo"} for n in range(3)]
    drop(page, "tickets.jsonl", rows)
    page.get_by_label("Labels, one per line").fill("late\nlost")
    for column in rows[0]:
        page.get_by_role("checkbox", name=column).check()
    page.get_by_role("checkbox", name="town").uncheck()
    page.reload()
    expect(page.locator("#first-task")).to_contain_text("Order 0")
    page.go_back()
    expect(page.locator("#gallery")).to_be_visible()
    page.go_forward()
    assert {field["name"] for field in started(site, page)["fields"]} == {"subject", "message"}
    for row in rows:
        expect(page.locator("#answer")).to_contain_text(row["message"])
        with page.expect_response("**/annotation") as sent:
            page.keyboard.press("2")
        assert sent.value.ok and "lost" in sent.value.request.post_data
    assert page.evaluate("indexedDB.databases()") == []


@pytest.mark.slow
@pytest.mark.parametrize("template", ["Compare two replies", "Rank replies"])
def test_a_template_finds_the_chat_and_its_replies(site, page, template):
    page.get_by_role("button", name=template).click()
    expect(page.locator("#headline")).to_have_text(template)
    drop(page, "pairs.jsonl", [{"messages": CHAT[:1], "response_a": "Two miles.", "response_b": "No."}])
    expect(page.locator("#first-task")).to_contain_text("Is it far?")
    form = started(site, page)
    assert (form["fields"][0]["name"], form["fields"][0]["type"]) == ("messages", "chat")
    assert form["questions"][0]["options"] == ["response_a", "response_b"]


def test_a_compared_column_cannot_be_hidden_and_labels_outlast_another_kind(page):
    drop(page, "pairs.jsonl", [{"prompt": "Why?", "a": "Because.", "b": "No idea."}])
    expect(page.get_by_role("checkbox", name="b", exact=True)).to_be_disabled()
    kind, labels = page.get_by_label("Kind of answer"), page.get_by_label("Labels, one per line")
    kind.select_option(label="Spans")
    labels.fill("wrong")
    for name in ("Rating", "Multi-label"):
        kind.select_option(label=name)
    expect(labels).to_have_value("wrong")


@pytest.mark.slow
def test_a_recording_whose_speakers_are_marked_stays_whole(page):
    page.get_by_role("button", name="Speakers and their words").click()
    page.locator("#proposal .drop input").set_input_files(GALLERY / "speaker-turns-1.mp3")
    expect(page.locator("[name=cut] option:checked")).to_contain_text("Whole")
    expect(page.locator("#first-task")).to_contain_text("Each file is one task.")


@pytest.mark.slow(release=True)
def test_the_preview_follows_how_a_text_is_cut(page):
    drop(page, "notes.txt", "First line\nSecond line\n\nThird line\n")
    shown = page.locator("#first-task .task-fields .said")
    expect(shown).to_have_text("First line Second line")
    page.locator("[name=cut]").select_option("lines")
    expect(shown).to_have_text("First line")
    expect(page.locator("#first-task")).to_contain_text("Each line is one task.")
    page.locator("[name=cut]").select_option("whole")
    expect(shown).to_have_text("First line Second line Third line")


@pytest.mark.slow
def test_the_defaults_for_pairs_keep_votes_independent(site, page):
    reply = "It is a kind of stone that people find near the river, and number {} is the best known."
    drop(page, "pairs.jsonl", [
        {"prompt": f"Define {word}.", "response_a": reply.format(f"**{n}**"), "response_b": reply.format(n + 9)}
        for n, word in enumerate(["amber", "flint", "slate", "jade"])])
    page.get_by_role("button", name="Add a question").click()
    page.get_by_label("Kind of answer").last.select_option(label="Written text")
    warning = page.get_by_text("so their answers are not independent")
    expect(warning).to_have_count(0)
    form = started(site, page)
    fields, comment = form["fields"], form["questions"][1]
    assert [field["name"] for field in fields] == ["prompt", "response_a", "response_b"]
    assert fields[1]["type"] == fields[2]["type"] == "markdown"
    assert (comment["match"], comment["optional"]) == ("none", True)

    page.goto(f"{FormTeam(site, [choice('safe'), {'name': 'why', 'kind': 'text'}]).path}/settings")
    expect(warning).to_be_visible()


@pytest.mark.slow
def test_a_template_keeps_the_name_and_who_labels_which_stands_before_the_button(site, page):
    page.set_viewport_size({"width": 1366, "height": 650})
    drop(page, "prompts.csv", "prompt\nExplain tides.\nExplain rain.\n")
    name, team = page.locator("#new-project-name"), page.get_by_role("radio", name="A team")
    expect(team).to_be_in_viewport(ratio=1)
    assert team.bounding_box()["y"] < page.get_by_role("button", name="Start labeling").bounding_box()["y"]
    name.fill("Tides")
    team.check()
    page.get_by_label("Template").select_option(label="Write a reply")
    expect(page.locator("#first-task")).to_contain_text("What should the assistant reply?")
    expect(name).to_have_value("Tides")
    expect(team).to_be_checked()


@pytest.mark.slow
def test_a_reply_is_written_to_a_plain_prompt_and_verified(site, page):
    drop(page, "prompts.csv", "prompt\nExplain tides.\nExplain rain.\n")
    page.get_by_label("Template").select_option(label="Write a reply")
    expect(page.locator("#first-task")).to_contain_text("What should the assistant reply?")
    form = started(site, page)
    assert (form["fields"][0]["name"], form["questions"][0]["match"]) == ("prompt", "verify")


@pytest.mark.slow
def test_replies_that_are_named_after_their_models_are_compared_in_the_order_of_the_file(site, page):
    reply = "It is a kind of stone that people find near the river, and number {} is the best known."
    drop(page, "models.jsonl", [
        {"prompt": f"Say in a few words what stone number {n} is.", "tuned": reply.format(n),
         "base": reply.format(f"**{n}**") * 2} for n in range(30)])
    page.get_by_label("Kind of answer").select_option(label="Comparison")
    form = started(site, page)
    fields = [(field["name"], field["type"]) for field in form["fields"]]
    assert fields == [("prompt", "text"), ("tuned", "markdown"), ("base", "markdown")]
    assert form["questions"][0]["options"] == ["tuned", "base"]


@pytest.mark.slow(release=True)
@pytest.mark.parametrize(("labels", "overlap"), [("person\nplace", 1), ("wrong", 0.5)], ids=["names", "errors"])
def test_only_names_start_with_exact_edges_and_settings_change_that(site, page, labels, overlap):
    drop(page, "news.csv", "text\nAda is in Oslo.\n")
    page.get_by_label("Kind of answer").select_option(label="Spans")
    page.get_by_label("Labels, one per line").fill(labels)
    box = page.get_by_label("Marks agree only if they cover exactly the same words")
    expect(box).to_be_checked(checked=overlap == 1)
    started(site, page)
    path = f"/projects/{page.url.rpartition('/')[2]}"
    assert site.lead.call("GET", f"/api/v1{path}")["overlap"] == overlap
    page.goto(f"{path}/settings")
    page.get_by_text("For a team").click()
    expect(page.get_by_label("Minimum similarity")).not_to_have_value("")
    box.set_checked(overlap != 1)
    with page.expect_response(lambda response: response.request.method == "PATCH"):
        page.locator("#settings-save").click()
    assert site.lead.call("GET", f"/api/v1{path}")["overlap"] == {1: 0.5, 0.5: 1}[overlap]


@pytest.mark.slow(release=True)
def test_the_template_for_names_starts_with_exact_edges(site, page):
    page.get_by_role("button", name="Named entities").click()
    assert started(site, page)["questions"][0]["overlap"] == 1
