"""The tutorials, followed step by step. `make screenshots` takes their pictures here."""

import contextlib
import json
import re
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest
from playwright.sync_api import expect

from support.browser import go_to
from support.judged_chats import by_order, judge_of, make_chats, order_in
from support.models import ModelServer
from support.program import REPOSITORY
from support.server import PASSWORD
from support.training import TRAINING_PATIENCE, tiny_whisper
from support.tutorial import TAKES_PICTURES, WINDOW, Tutorial

# Playwright counts in milliseconds.
MODEL_PATIENCE = 2 * TRAINING_PATIENCE * 1000
SOUNDS = Path("/usr/share/asterisk/sounds/fr_CA_f_June")
# From the script of asterisk-core-sounds-fr (CC BY-SA 3.0).
ANNOUNCEMENTS = {
    "agent-pass": "Composez votre mot de passe suivi du dièse.",
    "agent-user": "Ouverture de session. Entrez votre numéro d'agent suivi du dièse.",
    "conf-getchannel": "Veuillez composer votre numéro de canal suivi du dièse.",
    "conf-getpin": "Veuillez composer le code d'accès de la conférence.",
    "conf-now-muted": "La conférence est maintenant en mode discret.",
    "conf-onlyone": "Il n'y a qu'un seul participant dans cette conférence.",
    "conf-roll-callcomplete": "La liste des présences est maintenant complétée.",
    "confbridge-removed": "Vous avez été retiré de cette conférence.",
    "dir-nomatch": "Aucune entrée ne correspond à votre sélection.",
    "privacy-prompt": "Veuillez entrer votre numéro de téléphone en commençant par l'indicatif régional.",
    "privacy-unident": "Le numéro que vous tentez de joindre n'accepte pas les appels inconnus.",
    "vm-helpexit": "Pour l'aide, appuyez sur étoile; pour quitter, appuyez sur dièse.",
    "vm-invalidpassword": "Ceci n'est pas un mot de passe valide. Veuillez essayer de nouveau.",
    "vm-nobodyavail": "Personne n'est en mesure de prendre votre appel en ce moment.",
    "vm-passchanged": "Votre mot de passe a été changé.",
    "vm-rec-temp": "Après le bip, enregistrez votre message temporaire, puis appuyez sur dièse.",
    "vm-savefolder": "Dans quel dossier souhaitez-vous conserver ce message?",
    "vm-sorry": "Désolé, je n'ai pas bien compris votre réponse.",
    "vm-tempgreetactive": "Votre message temporaire est actuellement en fonction.",
    "vm-whichbox": "Pour laisser un message, entrez le numéro de la boîte vocale.",
}
CORRECTED_CAPTION = "Veuillez laisser votre message après la tonalité, sur la boîte zéro."
# What each person answers, by a word of the ticket. All three differ on the crushed box.
TOPICS = {"charged": "billing", "delivered": "delivery", "lamp": "product", "invoice": "billing", "next": "delivery"}
ON_THE_BOX = {"Amira": "delivery", "Ben": "product", "Chen": "billing"}


def create_account(tutorial, new_page, base, link):
    page = new_page(base, viewport=WINDOW)
    page.goto(link)
    page.get_by_label("Name").fill("Dana")
    page.get_by_label("Password").fill(PASSWORD)
    tutorial.press(page, "Create the account")
    page.wait_for_url("**/new")
    return page


def drop(page, files):
    page.locator("input[type=file]").first.set_input_files(files)


def download(tutorial, page, name):
    with page.expect_download() as started:
        tutorial.press(page, name)
    path = tutorial.folder / started.value.suggested_filename
    started.value.save_as(path)
    return path


def shown_task(page):
    form = page.locator("#answer-form[data-task]")
    expect(form).to_be_visible()
    return form.get_attribute("data-task")


def wait_until_gone(page, task):
    expect(page.locator(f'#answer-form[data-task="{task}"]')).to_be_hidden()


def label_tickets(page, topics, count):
    for _ in range(count):
        task = shown_task(page)
        text = page.locator("#answer .passage").inner_text()
        topic = next(topic for word, topic in topics.items() if word in text)
        with page.expect_response("**/annotation"):
            page.keyboard.press(str(["billing", "delivery", "product"].index(topic) + 1))
        wait_until_gone(page, task)


def choose_folder(tutorial, page, folder):
    with page.expect_file_chooser() as chooser:
        tutorial.press(page, "Choose a folder")
    chooser.value.set_files(folder)


@contextlib.contextmanager
def slow_connection(page):
    """A page rests after each refresh, in proportion to its duration. That leaves the processor to the model."""
    devtools = page.context.new_cdp_session(page)
    devtools.send("Network.enable")
    conditions = {"offline": False, "downloadThroughput": -1, "uploadThroughput": -1}
    devtools.send("Network.emulateNetworkConditions", conditions | {"latency": 600})
    yield
    devtools.send("Network.emulateNetworkConditions", conditions | {"latency": 0})
    devtools.detach()


def wait_for_model(page, headline):
    with slow_connection(page):
        expect(page.locator("#headline")).to_contain_text(headline, timeout=MODEL_PATIENCE)


def start_with_whisper(tutorial, page, count):
    folder = tutorial.folder / "announcements"
    folder.mkdir()
    for name in list(ANNOUNCEMENTS)[:count]:
        shutil.copy(SOUNDS / f"{name}.wav", folder)
    choose_folder(tutorial, page, folder)
    page.get_by_label("Name", exact=True).fill("speech")
    expect(page.get_by_role("radio", name="Just me")).to_be_checked()
    page.get_by_role("radio", name="Whisper").check()
    expect(page.get_by_label("Language")).to_be_empty()
    tutorial.picture(page, "whisper-start", height=960)
    tutorial.press(page, "Choose a Whisper")
    page.get_by_role("radio", name="Quick").check()
    page.get_by_text("Your names and terms", exact=True).click()
    page.get_by_label("One per line").fill("dièse\nconférence")
    tutorial.press(page, "Write suggestions")
    wait_for_model(page, "suggestions have been written")
    expect(page.locator("#suggestions")).to_contain_text("Quorum heard French")


def correct_suggestions(tutorial, page, count):
    tutorial.press(page, "Correct the suggestions")
    for number in range(count):
        task = shown_task(page)
        filename = page.request.get(f"/api/v1/tasks/{task}").json()["chunk"]["filename"]
        page.get_by_role("textbox").first.fill(ANNOUNCEMENTS[Path(filename).stem])
        if number == 0:
            tutorial.picture(page, "whisper-desk", height=520)
        with page.expect_response("**/annotation"):
            page.keyboard.press("Enter")
        wait_until_gone(page, task)


def train(tutorial, page, options):
    def add_options(route):
        is_start = route.request.method == "POST"
        route.continue_(post_data=json.dumps(route.request.post_data_json | options) if is_start else None)

    page.route("**/trainings", add_options)
    page.get_by_role("link", name="speech", exact=True).click()
    tutorial.press(page, "Model")
    expect(page.get_by_role("button", name="Remove: dièse")).to_be_visible()
    for term in ("mot de passe", "message"):
        page.get_by_label("A name or term").fill(term)
        tutorial.press(page, "Add")
    tutorial.press(page, "Train on my recordings")
    cancel = page.get_by_role("button", name="Cancel training")
    expect(cancel).to_be_visible()
    with slow_connection(page):
        expect(cancel).to_be_hidden(timeout=MODEL_PATIENCE)
    expect(page.locator("main")).to_contain_text(re.compile("no clear difference|not certain yet"))
    tutorial.picture(page, "whisper-result", height=830)
    tutorial.press(page, "Use it anyway")
    expect(page.locator("#suggestions")).to_contain_text("Your own model writes")


def caption_a_folder(tutorial, page):
    folder = tutorial.folder / "videos"
    folder.mkdir()
    subprocess.run(["ffmpeg", "-v", "error", "-i", SOUNDS / "vm-intro.wav", folder / "Boîte vocale.mp4"], check=True)
    (folder / "notes.txt").write_text("Not a video.")
    page.get_by_label("Keep the recordings").check()
    choose_folder(tutorial, page, folder)
    expect(page.locator("#captions")).to_contain_text("Left out: notes.txt")
    wait_for_model(page, "Captions are ready for 1 file")
    expect(page.locator("#captions li").first).to_contain_text("Your own model")
    page.get_by_role("button", name="Read").click()
    expect(page.get_by_role("dialog").get_by_role("listitem").first).to_contain_text("0:0")
    page.keyboard.press("Escape")


def correct_captions(tutorial, page):
    tutorial.read(page)
    page.get_by_role("button", name="Correct: Boîte vocale.srt").click()
    page.wait_for_url("**/annotate/*")
    task = shown_task(page)
    page.get_by_role("textbox").first.fill(CORRECTED_CAPTION)
    with page.expect_response("**/annotation"):
        page.keyboard.press("Enter")
    wait_until_gone(page, task)
    tutorial.press(page, "Back to the captions")
    page.get_by_label("Length of lines").select_option("long")
    with zipfile.ZipFile(download(tutorial, page, "Download all")) as archive:
        [name] = archive.namelist()
        captions = archive.read(name).decode()
    assert Path(name).name == "Boîte vocale.srt" and "-->" in captions and "zéro" in captions


def cancel_another_training(tutorial, page):
    tutorial.press(page, "Train again")
    tutorial.press(page, "Train on my recordings")
    page.get_by_role("button", name="Cancel training").press("Enter")
    expect(page.locator("#headline")).to_contain_text("The training was cancelled.")
    expect(page.locator("#headline")).to_be_focused()


def trace_and_delete_the_model(page):
    go_to(page, "Export")
    page.get_by_role("button", name="Find where a row went").click()
    page.get_by_label("Look for").select_option("annotator")
    page.get_by_label("Account or pseudonym").fill("Dana")
    page.get_by_role("button", name="Trace").click()
    expect(page.locator("#lineage")).to_contain_text("learned from")
    page.get_by_role("button", name="Close").click()
    go_to(page, "Tasks", "Sources")
    page.get_by_role("heading", name="Storage and retention").click()
    models = page.get_by_role("region", name="Trained models")
    with page.expect_download() as started:
        models.get_by_role("link", name="Download the model").click()
    with zipfile.ZipFile(started.value.path()) as archive:
        assert "model.safetensors" in {Path(name).name for name in archive.namelist()}
    models.get_by_role("button", name="Delete").click()
    page.get_by_role("dialog").get_by_role("button", name="Delete").click()
    expect(models).to_be_hidden()


@pytest.mark.slow
@pytest.mark.parametrize("count, options", [
    pytest.param(6, {"max_steps": 2}, id="two steps"),
    pytest.param(len(ANNOUNCEMENTS), {}, id="whole", marks=[] if TAKES_PICTURES else [pytest.mark.slow(release=True)]),
])
def test_whisper(tmp_path, new_page, count, options):
    tiny_whisper()  # Skips the test if the model cannot be downloaded.
    tutorial = Tutorial("whisper", tmp_path)
    with tutorial.serve({"QUORUM_PYTHON": sys.executable}) as (visitor, link):
        page = create_account(tutorial, new_page, visitor.base, link)
        start_with_whisper(tutorial, page, count)
        correct_suggestions(tutorial, page, count)
        train(tutorial, page, options)
        caption_a_folder(tutorial, page)
        correct_captions(tutorial, page)
        cancel_another_training(tutorial, page)
        trace_and_delete_the_model(page)
        page.close()
    tutorial.finish()


@pytest.mark.slow
def test_cleaning(tmp_path, new_page):
    tutorial = Tutorial("cleaning", tmp_path)
    tutorial.run("head")
    tutorial.run("quorum measure", status=1)
    report = new_page("file:///", viewport=WINDOW)
    report.goto((tmp_path / "report.html").as_uri())
    report.locator("article summary").first.click()
    tutorial.picture(report, "cleaning-report", height=800)
    tutorial.run("quorum clean")
    tutorial.run("cat")
    tutorial.run("quorum measure clean")
    with tutorial.serve() as (visitor, link):
        page = create_account(tutorial, new_page, visitor.base, link)
        tutorial.press(page, "Quorum")
        tutorial.press(page, "Check a dataset")
        expect(page.get_by_role("button", name="Choose files")).to_be_visible()
        drop(page, REPOSITORY / "examples/reviews.csv")
        expect(page.get_by_text("3 rows are removed from test.")).to_be_visible()
        expect(page.get_by_role("article").first).to_contain_text("3 of the 20 rows in test have a copy in train.")
        expect(page.get_by_role("region", name="What was read")).to_contain_text("reviews.csv")
        expect(page.get_by_label("Use of label")).to_have_value("label")
        tutorial.picture(page, "cleaning-page", height=800)
        download(tutorial, page, "Clean and download")
        page.close()
    tutorial.run("python -m zipfile")
    tutorial.run("quorum measure cleaned")
    tutorial.finish()


def test_team(tmp_path, new_page):
    tutorial = Tutorial("team", tmp_path)
    with tutorial.serve() as (visitor, link):
        page = create_account(tutorial, new_page, visitor.base, link)
        drop(page, REPOSITORY / "examples/tickets.csv")
        page.get_by_role("radio", name="A team").check()
        page.get_by_label("Labels, one per line").fill("billing\ndelivery\nproduct")
        tutorial.picture(page, "team-start", height=1000)
        tutorial.press(page, "Invite your team")
        tutorial.press(page, "Create link")
        invitation = page.locator("code.secret").inner_text()
        for name, on_the_box in ON_THE_BOX.items():
            guest = new_page(visitor.base)
            guest.expected.append("401")
            guest.goto(invitation)
            guest.get_by_label("Name").fill(name)
            guest.get_by_label("Password").fill(PASSWORD)
            tutorial.press(guest, "Create an account and join")
            expect(guest.get_by_text("You have asked to join")).to_be_visible()
            page.get_by_role("button", name=f"Approve: {name}").click()
            tutorial.press(guest, "Start labeling")
            label_tickets(guest, TOPICS | {"crushed": on_the_box}, count=1 if name == "Chen" else 6)
            guest.close()
            page.reload()
        tutorial.press(page, "Overview")
        expect(page.get_by_role("link", name="Review them")).to_be_visible()
        tutorial.picture(page, "team-progress", height=400)
        tutorial.press(page, "Review them")
        expect(page.get_by_role("main").get_by_text("crushed")).to_be_visible()
        page.keyboard.press("2")
        tutorial.picture(page, "team-settle")
        tutorial.press(page, "Decide")
        expect(page.get_by_text("Task 5 is settled.")).to_be_visible()
        page.get_by_role("link", name="tickets", exact=True).click()
        tutorial.press(page, "Export")
        expect(page.get_by_role("radio", name="A spreadsheet")).to_be_checked()
        download(tutorial, page, "Export")
        page.close()
    tutorial.run("cat tickets.csv")
    tutorial.finish()


def start_judge(tutorial, page, url):
    """Connects the judge at `url`, or else uploads its recorded verdicts. The reader looks at both ways."""
    def choose(way):
        page.get_by_role("radio", name=way).check()
        tutorial.read(page)

    ways = ["A language model as judge", "Answers that you already have"]
    for way in reversed(ways) if url else ways:
        choose(way)
    if url:
        page.get_by_label("Address", exact=True).fill(url)
        page.get_by_label("Model name").fill("grader")
        return tutorial.press(page, "Start grading")
    page.get_by_label("Table of answers").set_input_files(tutorial.folder / "verdicts.csv")
    page.locator("[name=model]").fill("recorded")
    return tutorial.press(page, "Upload the answers")


def label_sample(page, chats):
    """Labels a few chats with the keys, and the rest of the sample at once."""
    known = by_order(chats)
    for _ in range(3):
        task = shown_task(page)
        chat = known[order_in(page.locator("#answer").inner_text())]
        with page.expect_response("**/annotation"):
            page.keyboard.press("1" if chat.truth == "pass" else "2")
        wait_until_gone(page, task)
    page.get_by_role("link", name="chats", exact=True).click()
    root = "/api/v1/projects/1"
    found = page.request.get(f"{root}/task-search?sample=true&state=open&limit=500").json()
    rest = {row["item"] for row in found["tasks"]}
    rows = "".join(f"{chat.row['id']},Ann,{chat.truth}\n" for chat in chats if chat.row["id"] in rest)
    imported = page.request.post(
        f"{root}/imports?filename=answers.csv&as=annotations", data="id,annotator,label\n" + rows,
        headers={"X-Quorum-Request": "1", "Content-Type": "application/octet-stream"})
    assert imported.ok, imported.text()


@pytest.mark.slow
@pytest.mark.parametrize("has_server", [
    pytest.param(True, id="server", marks=pytest.mark.slow(release=True)), pytest.param(False, id="file")])
def test_judge(tmp_path, new_page, has_server):
    tutorial, chats = Tutorial("judge", tmp_path), make_chats(1000)
    tutorial.run("python examples/support_chats.py")
    with ModelServer(judge_of(chats)) as judge, tutorial.serve() as (visitor, link):
        page = create_account(tutorial, new_page, visitor.base, link)
        drop(page, tmp_path / "chats.jsonl")
        page.get_by_label("Labels, one per line").fill("pass\nfail")
        page.get_by_text("More options", exact=True).last.click()
        page.get_by_label("Guidelines").fill("Pass a chat only if a tool result confirms what the agent reports.")
        tutorial.press(page, "Start labeling")
        shown_task(page)
        page.get_by_role("link", name="chats", exact=True).click()
        tutorial.press(page, "Model")
        start_judge(tutorial, page, judge.url if has_server else None)
        expect(page.locator("#model-step")).to_contain_text("The judge has graded every task.")
        tutorial.picture(page, "judge-waiting", height=530)
        tutorial.press(page, "Label them")
        label_sample(page, chats)
        tutorial.press(page, "See the result")
        expect(page.locator("h1")).to_contain_text("of the 1,000 chats pass. Very likely between")
        page.get_by_role("button").filter(has_text="too lenient").click()
        expect(page.locator(".cases")).to_be_visible()
        tutorial.picture(page, "judge-figure", height=660)
        tutorial.press(page, "Export them")
        expect(page.locator("#card-remarks")).to_contain_text("%) are bad")
        download(tutorial, page, "Check and export")
        page.close()
    tutorial.run_all()
    tutorial.finish()
    [train] = (tmp_path / "sft").rglob("train.jsonl")
    rows, known = [json.loads(line) for line in train.read_text().splitlines()], by_order(chats)
    assert len(rows) > 500 and {known[order_in(row["messages"][0]["content"])].verdict for row in rows} == {"pass"}
