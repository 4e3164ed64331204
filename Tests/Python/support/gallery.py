"""Takes a job of the gallery from its sample file through three annotators to a version."""

import json
import subprocess
from pathlib import Path

from playwright.sync_api import expect

from support.browser import log_in
from support.form_pages import answer_form, open_form
from support.program import REPOSITORY, quorum_binary
from support.site import Site

GALLERY = REPOSITORY / "static/gallery"
JOBS = sorted(path.stem for path in GALLERY.glob("*.json"))
PEOPLE = ["ann", "bob", "cy"]


def span(start: int, end: int, label: str) -> list[dict]:
    return [{"start": start, "end": end, "label": label}]


def turns(*times: int) -> list[dict]:
    """Two speakers who alternate, from the start and end of each turn."""
    pairs = enumerate(zip(times[::2], times[1::2], strict=True))
    return [{"start": start, "end": end, "speaker": f"S{1 + turn % 2}"} for turn, (start, end) in pairs]


# For each sample row of each job.
ANSWERS: dict[str, list[dict]] = {
    "check-agent": [
        {"call": ["right", "right"], "verdict": "pass"},
        {"call": ["right", "right", "wrong arguments"], "verdict": "fail"},
        {"call": ["right", "not needed"], "verdict": "fail"}],
    "check-caption": [
        {"accurate": "no", "rewritten": "A red boat."}, {"accurate": "yes"},
        {"accurate": "no", "rewritten": "Three balloons."}],
    "check-rag": [
        {"relevant": ["yes", "no"], "supported": "partly", "claims": span(33, 44, "contradicted")},
        {"relevant": ["yes", "no"], "supported": "fully"},
        {"relevant": ["no"], "supported": "not at all", "claims": span(0, 36, "unsupported")}],
    "check-transcript": [
        {"verdict": "has mistakes", "corrected": "Please leave the parcel next door."}, {"verdict": "correct"},
        {"verdict": "cannot be understood"}],
    "classify-text": [{"label": label} for label in ("billing", "delivery", "account")],
    "compare-replies": [
        {"better": "a", "reason": "more correct"}, {"better": "b", "reason": "follows the prompt"}, {"better": "tie"}],
    "entailment": [{"label": "entailment"}, {"label": "neutral"}, {"label": "contradiction"}],
    "grade-reply": [{"verdict": verdict} for verdict in ("pass", "fail", "pass")],
    "intent-slots": [
        {"intent": "book a table", "slots": span(19, 23, "people") + span(27, 33, "place")},
        {"intent": "set an alarm", "slots": span(11, 24, "time")},
        {"intent": "get the weather", "slots": span(16, 22, "place")}],
    "listening-test": [{"naturalness": rating, "clarity": rating + 1} for rating in (3, 1, 4)],
    "moderate": [
        {"violation": "yes", "rules": ["insult"], "severity": 2},
        {"violation": "yes", "rules": ["spam"], "severity": 1}, {"violation": "no"}],
    "named-entities": [{"entities": span(0, 11, "person")}, {"entities": span(0, 6, "organisation")}, {"entities": []}],
    "post-edit": [
        {"adequacy": 2, "edited": "I get a new phone tomorrow."},
        {"adequacy": 3, "edited": "The bookshop is closed on Mondays."},
        {"adequacy": 5, "edited": "The train leaves at eight."}],
    "question-answering": [{"answer": span(73, 77, "answer")}, {"answer": span(0, 9, "answer")}, {"answer": []}],
    "rank-replies": [{"ranking": [[1, 2], [0], [3]]}, {"ranking": [[0], [2], [1]]}, {"ranking": [[2], [0, 1]]}],
    "rate-chat": [
        {"helpful": [4, 5], "solved": "yes"}, {"helpful": [1], "solved": "no", "problems": ["wrong facts"]},
        {"helpful": [2], "solved": "no", "problems": ["needless refusal"]}],
    "rate-replies": [
        {"helpful_a": a, "helpful_b": b, "better": better}
        for a, b, better in [(5, 1, "a"), (2, 5, "b"), (4, 4, "tie")]],
    "relations": [
        {"entities": span(0, 9, "person") + span(18, 25, "organisation") + span(41, 47, "place"),
         "relations": [{"from": 0, "to": 1, "label": "founded"}, {"from": 1, "to": 2, "label": "based in"}]},
        {"entities": span(0, 11, "organisation") + span(22, 31, "person"),
         "relations": [{"from": 1, "to": 0, "label": "works for"}]},
        {"entities": span(0, 9, "person") + span(28, 33, "place"), "relations": []}],
    "sound-events": [
        {"events": span(200, 1500, "speech") + span(2200, 3000, "beep")},
        {"events": span(400, 2600, "hiss") + span(2000, 2800, "beep")},
        {"events": span(200, 1400, "speech") + span(2000, 3500, "hiss")}],
    "speaker-turns": [
        {"turns": turns(200, 1400, 2200, 3400), "words": ["Is this seat free?", "Yes, please sit down."]},
        {"turns": turns(200, 1300, 2200, 3200), "words": ["When do we leave?", "Right after lunch."]},
        {"turns": turns(200, 1500, 1300, 2600), "words": ["I think we should wait.", "No, let us go now."]}],
    "transcribe": [{"words": words} for words in ("one", "two", "three")],
    "translation-errors": [
        {"errors": span(3, 7, "error") + span(29, 34, "error"),
         "category": ["Accuracy/Mistranslation", "Fluency/Grammar"], "severity": ["major", "minor"]},
        {"errors": span(19, 27, "error"), "category": ["Accuracy"], "severity": ["major"]}, {"errors": []}],
    "write-reply": [{"reply": "We see only its lit side."}, {"reply": "Old Worlds."}, {"reply": "Fried rice."}],
}


class LabeledJob:
    def __init__(self, site: Site, new_page, job: str):
        self.site = site
        self.rows = [json.loads(line) for line in (GALLERY / f"{job}.jsonl").read_text().splitlines()]
        for name in set(PEOPLE) - set(site.annotators):
            site.add_annotator(name)
        # They take turns at one browser, which loads the scripts once.
        page = new_page(site.base)
        path = self._create(page, job)
        self.project = site.lead.call("GET", path)
        for name in PEOPLE:
            site.lead.call("POST", f"{path}/members", {"name": name, "role": "annotator"})
        # The second person is offered the texts of the first. The third would see what the second sees.
        for name in PEOPLE[:2]:
            page.goto("about:blank")
            open_form(page, name, self.project["id"])
            for answer in ANSWERS[job]:
                answer_form(page, self.project["form"], answer)
        for answer in ANSWERS[job]:
            assert site.answer(PEOPLE[2], self.project, answer)
        site.lead.call("POST", f"{path}/versions", {"ratios": {"train": 1, "validation": 0, "test": 0}, "seed": 1})

    def export(self, format: str, out: Path) -> Path:
        command = [quorum_binary(), "export", "--data", str(self.site.data), "--project", self.project["name"]]
        subprocess.run([*command, "--version", "v1", "--format", format, "--out", out], check=True)
        return out

    def _create(self, page, job: str) -> str:
        """Returns the path of a project in which all three must agree."""
        log_in(page, "lead", "/new")
        page.locator(f"#gallery [value={job}]").click()
        media = [GALLERY / row[name] for row in self.rows for name in ("audio", "image") if name in row]
        page.locator("#proposal .drop input").set_input_files([GALLERY / f"{job}.jsonl", *media])
        # The job's own title may contain the name of its file.
        expect(page.locator("#headline")).not_to_have_text(json.loads((GALLERY / f"{job}.json").read_text())["name"])
        expect(page.locator("#headline")).to_contain_text(job)
        page.get_by_role("radio", name="A team").check()
        page.get_by_role("button", name="Invite your team").click()
        if "audio" in self.rows[0]:
            # A corpus first reports what was taken.
            page.get_by_role("link", name="Invite your team").click()
        page.wait_for_url("**/people*")
        path = f"/api/v1/projects/{page.url.split('/')[-2]}"
        headers = {"X-Quorum-Request": "1", "If-Match": page.request.get(path).headers["etag"]}
        headers["Content-Type"] = "application/merge-patch+json"
        expect(page.request.patch(path, data=b'{"policy": "3/3"}', headers=headers)).to_be_ok()
        return path
