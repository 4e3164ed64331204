"""Forms on the desk and on the experts' pages."""

import json
from urllib.parse import quote

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.form_imports import EmptyForm, lines, zipped
from support.form_pages import answer_form, answers, check_look, fill_form, open_form, slot
from support.forms import FormTeam, choice
from support.pictures import encoded, scene
from support.recordings import recording

CALL = {"type": "function", "function": {"name": "weather", "arguments": '{"city": "Oslo"}'}}
ROW = {
    "dialog": [
        {"role": "user", "content": "How cold is <b>Oslo</b>? ![map](/map.png)\n\n<script>alert(1)</script>"},
        {"role": "assistant", "content": "", "tool_calls": [CALL]},
        {"role": "tool", "content": '{"celsius": 4}'},
    ],
    "replies": [
        "# Today\n\n| city | °C |\n|---|---|\n| Oslo | <i>4</i> |\n\n```python\nprint(weather('Oslo'))\n```",
        "It is **cold**. " + "Take a warm coat, and gloves for the evening. " * 8,
    ],
}
FIELDS = [{"name": "dialog", "type": "chat"}, {"name": "replies", "type": "markdown", "list": True}]
QUESTIONS = [
    choice("safe", title="Is it safe?"),
    {"name": "better", "kind": "pairwise", "when": {"safe": ["yes"]}},
    {"name": "clarity", "kind": "rating", "each": "replies", "tolerance": 0},
    {"name": "note", "kind": "text", "match": "none", "optional": True},
]


def replies(site, tasks: int, policy: str) -> FormTeam:
    rows = [ROW | {"dialog": [{"role": "system", "content": f"Chat *{n}*"}, *ROW["dialog"]]} for n in range(tasks)]
    return FormTeam(site, QUESTIONS, rows, FIELDS, policy)


@pytest.mark.slow
def test_keys_drafts_offline_work_and_the_way_back(site, new_page):
    team = replies(site, 2, "2/3")
    page = open_form(new_page(site.base), "ann", team.id)
    fields = page.locator(".task-fields")
    expect(fields.locator("td")).to_have_text(["Oslo", "<i>4</i>"])
    for text in ["<b>Oslo</b>? ![map](/map.png)", "<script>alert(1)</script>", "weather", "city Oslo"]:
        expect(fields).to_contain_text(text)
    expect(fields.locator("img, b, script")).to_have_count(0)
    expect(slot(page, "better")).to_have_count(0)

    expect(page.locator("#submit kbd")).to_contain_text("Ctrl")
    page.keyboard.type("11")
    check_look(page, "desk")
    other = 1 - int(fields.locator("em").inner_text())
    with page.expect_response(lambda r: r.url.endswith("/markdown") and f"*{other}*" in r.request.post_data) as held:
        page.reload()
    held.value.finished()
    page.keyboard.press("Control+Enter")
    expect(page.locator("#answer-problem")).to_contain_text("clarity")
    is_swapped = "warm coat" in page.locator(".task-item").first.inner_text()
    page.expected.append("ERR_INTERNET_DISCONNECTED")
    page.context.set_offline(True)
    page.keyboard.type("52/Top 1\n")
    expect(fields.locator("em")).to_have_text(str(other))
    expect(page.locator(".form-slot :checked:visible")).to_have_count(0)
    with page.expect_response("**/annotation"):
        page.context.set_offline(False)
    clarity, better = ([2, 5], "b") if is_swapped else ([5, 2], "a")
    assert answers(team) == [{"safe": "yes", "better": better, "clarity": clarity, "note": "Top 1"}]

    page.keyboard.press("Alt+ArrowUp")
    answer_form(page, team.project["form"], {"safe": "no"})
    assert answers(team) == [{"safe": "no", "clarity": clarity, "note": "Top 1"}]


@pytest.mark.slow(release=True)
def test_values_follow_their_spans_and_texts_are_accepted_or_edited(site, new_page):
    team = FormTeam(site, [
        {"name": "names", "kind": "span", "labels": ["person", "place"]},
        choice("famous", each="names"),
        {"name": "gist", "kind": "text"},
        {"name": "reply", "kind": "text"},
        {"name": "edited", "kind": "text", "match": "word", "prefill": "text"},
        {"name": "topics", "kind": "multilabel", "labels": ["travel", "work"], "optional": True},
    ])
    form = team.project["form"]
    team.vote({"names": [], "gist": "They met.", "reply": "How nice", "edited": "Ada met Bo"})
    page = open_form(new_page(site.base), "bob", team.id)
    ada, oslo = {"start": 0, "end": 3, "label": "person"}, {"start": 14, "end": 18, "label": "place"}
    fill_form(page, form, {"names": [oslo], "famous": ["yes"], "topics": ["work"]})
    fill_form(page, form, {"names": [ada], "famous": ["no"]})
    slot(page, "topics").get_by_role("button", name="Clear").click()
    slot(page, "reply").get_by_role("button", name="Edit").click()
    page.keyboard.type("!")
    page.keyboard.press("Alt+B")
    page.keyboard.press("1")
    check_look(page, "spans")
    answer_form(page, form, {})
    assert answers(team)[1] == {
        "names": [ada, oslo], "famous": ["no", "yes"], "gist": "They met.", "reply": "How nice!",
        "edited": "Ada met Bo in Oslo"}


@pytest.mark.slow
def test_an_expert_decides_only_what_is_contested_and_can_correct_it(site, new_page):
    team = replies(site, 1, "2/2")
    task = team.vote({"safe": "yes", "better": "b", "clarity": [4, 1], "note": "Odd table"},
                     {"safe": "no", "clarity": [4, 3]})
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/review?show=contested")
    expect(page.locator(".remark")).to_contain_text("Odd table")
    expect(slot(page, "clarity", 0).locator(":checked")).to_have_value("4")
    page.keyboard.press("1")
    expect(slot(page, "better").locator(".segment:has(.dots)")).to_contain_text("The second")
    check_look(page, "expert")
    with page.expect_response("**/tasks/*/adjudication"):
        page.keyboard.type("23\n")
    label = {"safe": "yes", "better": "b", "clarity": [4, 3]}
    assert json.loads(team.tasks()[0]["consensus"]["label"]) == label

    page.goto(f"{team.path}/tasks?task={task['id']}")
    expect(page.locator(".comment-quote")).to_contain_text(["Odd table"])
    expect(page.locator("#panel strong")).to_have_text("cold")
    check_look(page, "panel")
    page.get_by_role("button", name="Correct the label").click()
    fill_form(page, team.project["form"], {"better": "a"})
    with page.expect_response("**/corrections"):
        page.keyboard.press("Control+Enter")
    assert json.loads(team.tasks()[0]["consensus"]["label"]) == label | {"better": "a"}


@pytest.mark.slow(release=True)
def test_an_expert_accepts_texts_by_letter_and_untouched_spans_stay_settled(site, new_page):
    texts = ["gist", "title", "reply"]
    team = FormTeam(site, [
        {"name": "names", "kind": "span", "labels": ["person"]}, *({"name": name, "kind": "text"} for name in texts),
    ], policy="2/2")
    spans = {"names": [{"start": 0, "end": 3, "label": "person"}]}
    team.vote(*(spans | dict.fromkeys(texts, text) for text in ("One", "Two")))
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/review?show=contested")
    expect(slot(page, "gist").locator("kbd:visible")).to_have_text(["A", "B"])
    expect(page.locator("#submit kbd")).to_contain_text("Ctrl")
    check_look(page, "texts")
    with page.expect_response("**/tasks/*/adjudication"):
        page.keyboard.type("b" + "/Top 10\n" + "a\n")
    label = json.loads(team.tasks()[0]["consensus"]["label"])
    assert label == spans | {"gist": "Two", "title": "Top 10", "reply": "One"}


@pytest.mark.slow(release=True)
def test_a_finished_chat_in_tasks_settings_and_the_download(site, new_page):
    chat = [{"role": role, "content": f"By the {role}"} for role in ("system", "user", "assistant")]
    questions = [{"name": "reply", "kind": "text"}, choice("kind", each="dialog", optional=True)]
    team = FormTeam(site, questions, [{"dialog": chat}], FIELDS[:1])
    team.vote({"reply": "One"}, {"reply": "Two"})
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/settings")
    expect(page.locator("summary", has_text="For each turn in")).to_contain_text("dialog")
    expect(page.locator("[name=shortest]")).to_be_hidden()

    page.goto(f"{team.path}/tasks")
    row = page.get_by_role("row").filter(has_text="By the user")
    expect(row).to_contain_text("Pending")
    expect(row).not_to_contain_text("system")

    team.vote({"reply": "Two"})
    page.goto(f"{team.path}/export")
    page.get_by_role("radio", name="A chat model").first.check()
    page.get_by_role("button", name="Check and export").click()
    expect(page.locator("#warnings")).to_contain_text("follows as a user message")


@pytest.mark.slow(release=True)
def test_recordings_and_pictures_on_the_desk_and_with_a_flag(site, new_page):
    heard = {"name": "heard", "kind": "transcription", "each": "clips"}
    team = EmptyForm(site, [heard], text="text", clips="audio[]", photo="image")
    files = {"a.wav": recording(["digits/4"], 1), "b.wav": recording(["digits/7"], 2), "c.png": encoded(scene(1))}
    table = lines({"text": "Two digits", "clips": ["a.wav", "b.wav"], "photo": "c.png"})
    team.load(zipped(files | {"rows.jsonl": table}), "rows.zip")
    page = open_form(new_page(site.base), "ann", team.id)
    expect(page.locator(".task-fields img")).to_have_js_property("naturalWidth", 160)
    second = page.locator(".task-fields audio").last
    expect(second).to_have_js_property("readyState", 4)
    page.keyboard.type("four\nseven")
    page.keyboard.press("Control+Space")
    expect(second).not_to_have_js_property("currentTime", 0)
    check_look(page, "files")
    answer_form(page, team.project["form"], {})
    assert team.answers() == [{"heard": ["four", "seven"]}]

    team.call("ann", "POST", f"/tasks/{team.tasks()[0]['id']}/flags", {"reason": "question", "note": "Why?"})
    log_in(page, "lead", f"{team.path}/review?show=flags")
    expect(page.locator("#answer img")).to_have_js_property("naturalWidth", 160)


def test_suggestions_and_gold_may_cover_only_some_questions(site, new_page):
    team = FormTeam(site, [choice("safe"), choice("clear")], [{"id": n, "text": f"Text {n}"} for n in (1, 2)],
                    [{"name": "text"}], gold={"rate": 1, "feedback": True}, dispatch={"prefill": True, "holdout": 0})
    team.import_rows([{"id": 1, "clear": "yes"}], "&as=gold")
    team.import_rows([{"id": n, "model": "m", "safe": "no"} for n in (1, 2)], "&as=predictions")
    page = open_form(new_page(site.base), "ann", team.id)
    page.keyboard.type("12\n")
    expect(page.locator("#feedback")).to_contain_text("“clear: no” was checked. The correct answer was: clear: yes")
    expect(page.locator(".form-slot :checked")).to_have_value("no")


@pytest.mark.slow
def test_the_table_shows_what_a_contested_task_has_settled(site, new_page):
    team = FormTeam(site, [choice("safe"), {"name": "stars", "kind": "rating"}])
    team.vote({"safe": "no", "stars": 1}, {"safe": "yes", "stars": 3}, {"safe": "yes", "stars": 5})
    [found] = team.call("lead", "GET", f"{team.path}/task-search")["tasks"]
    assert (found["state"], found["questions"]["safe"]["label"]) == ("contested", "yes")
    page = new_page(site.base)
    log_in(page, "lead", f"{team.path}/tasks")
    row = page.get_by_role("row").filter(has_text="Ada met")
    expect(row.get_by_text("yes", exact=True)).to_be_visible()
    expect(row).not_to_contain_text("Pending")


@pytest.mark.slow(release=True)
def test_columns_of_other_names_fill_fields_and_questions(site, new_page, tmp_path):
    form = EmptyForm(site, premise="text", hypothesis="text")
    row = {"premise": "One", "b=2, c": "Two", "verdict": "no", "annotator": "old"}
    for columns, message in [("[]", "JSON object"), ('{"other":"verdict"}', "no such field")]:
        with pytest.raises(AssertionError, match=message):
            form.import_rows([row], f"&form_columns={quote(columns)}")
    (tmp_path / "rows.jsonl").write_text(lines(row))
    page = new_page(site.base)
    log_in(page, "lead", f"{form.path}/sources")
    expect(page.locator("#drop")).to_contain_text("premise")
    page.locator("#files").set_input_files(tmp_path / "rows.jsonl")
    page.locator("#import-form [name=as]").select_option("annotations")
    page.get_by_label("hypothesis").select_option("b=2, c")
    page.get_by_label("good").select_option("verdict")
    page.locator("#import-submit").click()
    expect(page.locator("#import-outcome")).to_contain_text("1 item")
    assert (form.fields(), form.answers()) == ([{"premise": "One", "hypothesis": "Two"}], [{"good": "no"}])


@pytest.mark.slow
@pytest.mark.parametrize("is_list", [False, True])
def test_an_expert_reads_comments_with_their_votes_before_choosing(site, new_page, is_list):
    texts = ["A long reply. " * 200, "Another one. " * 200]
    row = {"replies": texts} if is_list else dict(zip(["tuned", "base"], texts, strict=True))
    better = {"name": "better", "kind": "pairwise", "options": "replies" if is_list else list(row)}
    comment = QUESTIONS[-1] | {"when": {"better": ["a", "b"]}}
    team = FormTeam(site, [better, comment], [row], [{"name": name, "list": is_list} for name in row], "2/2")
    for name, side, note in [("ann", "a", "The <b>first</b>"), ("bob", "b", "Kinder")]:
        [served] = team.take(name)
        body = {"answer": {"better": side, "note": note}, "swapped": name == "bob"}
        team.call(name, "POST", f"/assignments/{served['assignment']['id']}/annotation", body)
    page = new_page(site.base, viewport={"width": 1280, "height": 720})
    log_in(page, "lead", f"{team.path}/review?show=contested")
    remarks = slot(page, "better").locator(".segment + .remark-list")
    expect(remarks).to_have_text(["The <b>first</b>", "KinderSaw the replies in the other order", ""])
    expect(slot(page, "better")).to_be_in_viewport(ratio=1)
    check_look(page, "comments")
