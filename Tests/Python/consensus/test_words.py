"""What counts as a word, and as the same word, when transcripts are voted on."""

import json
import random

import pandas
import pytest

from support.consensus import COLUMNS, consensus
from support.cuts import bursts, current_tasks
from support.older_data import older_data
from support.page_scripts import call_script
from support.server import Client, Server
from support.transcripts import A_WORD_A_TASK, names

# What was said, and three transcripts that each get another part of it wrong.
UNSPACED = {
    "今天下午，我们去公园。": ["今天下午，我门去公园。", "今天下午，我们去公圆。", "今天下五，我们去公园。"],
    "「コーヒー」を三杯": ["「コーヒー」を三倍", "「コピー」を三杯", "「コーヒー」は三杯"],
    "我用iPhone 15拍照": ["我用iPhone 15排照", "我用iPad 15拍照", "你用iPhone 15拍照"],
    "我用 Python 写 3.5 版": ["我用 Python 些 3.5 版", "我用 Python 写 35 版", "我有 Python 写 3.5 版"],
    "气温是-5度": ["气温是5度", "气温时-5度", "汽温是-5度"],
    "有iPhone、iPad和Mac": ["有iPhone、iPod和Mac", "有iPhone、iPad或Mac", "又iPhone、iPad和Mac"],
    "好的我知道了": ["好 OK 的我知道了", "好的我知到了", "好的我知道啦"],
    "วันนี้อากาศดี ไปเที่ยวกัน": ["วันนั้นอากาศดี ไปเที่ยวกัน", "วันนี้อาหารดี ไปเที่ยวกัน", "วันนี้อากาศดี ไปเดินกัน"],
    "ມື້ນີ້ອາກາດດີຫຼາຍ": ["ມື້ນັ້ນອາກາດດີຫຼາຍ", "ມື້ນີ້ອາຫານດີຫຼາຍ", "ມື້ນີ້ອາກາດດີແທ້"],
    "ខ្ញុំមិនស្រឡាញ់ភាសាខ្មែរ": ["គាត់មិនស្រឡាញ់ភាសាខ្មែរ", "ខ្ញុំមិនរៀនភាសាខ្មែរ", "ខ្ញុំមិនស្រឡាញ់ភាសាថៃ"],
    "ဒီနေ့ရာသီဥတုကောင်းတယ်": ["ဒီညရာသီဥတုကောင်းတယ်", "ဒီနေ့ရာသီဥတုကောင်းလား", "ဒီနေ့ရာသိဥတုကောင်းတယ်"],
}
SPELLINGS = """colour:color Favourite:Favorite neighbourhood:neighborhood centre:center centred:centered
kilometres:kilometers organise:organize realisation:realization analysed:analyzed travelling:traveling
levelled:leveled fulfil:fulfill defence:defense catalogue:catalog grey:gray anaemia:anemia didn't:didnt
jewellery:jewelry ５％:５% 3．5:3.5"""
DIFFERENT_WORDS = """woman:women massage:message four:for tour:tor filled:filed hopping:hoping dessert:desert
later:latter prize:prise acre:acer timbre:timber quite:quiet father's:fathers we'll:well advice:advise
mourning:morning contour:cantor drink:drank hablo:habla wieder:wider"""


def votes_of(answers: dict[str, list[str]]) -> pandas.DataFrame:
    rows = [(task, f"w{worker}", text) for task, texts in answers.items() for worker, text in enumerate(texts)]
    return pandas.DataFrame(rows, columns=COLUMNS)


def transcription(site, policy: str, answers: dict[str, list[str]]) -> dict[str, dict]:
    """Imports each list of answers for a task of its own, and returns the tasks."""
    project = site.create_project(next(names), policy=policy, chunking=A_WORD_A_TASK)
    site.upload(project, "tones.wav", bursts(len(answers)))
    tasks = dict(zip(answers, current_tasks(site.lead, project), strict=True))
    rows = [{"task": tasks[key]["id"], "annotator": who, "label": text} for key, who, text in votes_of(answers).values]
    path = f"/api/v1/projects/{project['id']}/imports?filename=a.jsonl&as=annotations"
    site.lead.call("POST", path, "".join(json.dumps(row) + "\n" for row in rows).encode(), "text/plain")
    return dict(zip(answers, current_tasks(site.lead, project), strict=True))


@pytest.fixture(scope="module")
def unspaced_tasks(site):
    return transcription(site, "2/3", UNSPACED)


@pytest.mark.parametrize("method", ["rover", "weighted-rover", "classic-rover"])
def test_each_character_gets_what_most_people_wrote(tmp_path, method):
    labels, report = consensus(votes_of(UNSPACED), tmp_path, "--method", method, "--policy", "2/3")
    assert labels.label.to_dict() == {said: said for said in UNSPACED}
    assert report["settled"] == len(UNSPACED)


@pytest.mark.slow
def test_a_project_settles_them_without_inventing_spaces(unspaced_tasks):
    labels = {said: (task["consensus"] or {}).get("label") for said, task in unspaced_tasks.items()}
    assert labels == {said: said for said in UNSPACED}


@pytest.mark.slow
def test_spaces_beside_characters_are_no_disagreement(site):
    answers = {"mixed": ["我用 iPhone 拍照", "我用iPhone拍照"], "thai": ["ดีมาก ครับ", "ดีมากครับ"]}
    assert [task["consensus"]["method"] for task in transcription(site, "2/2", answers).values()] == ["quorum"] * 2


def test_errors_are_counted_by_character(tmp_path):
    (tmp_path / "gold.csv").write_text("task,label\nzh,我用iPhone拍照\nth,น้ำเย็น\n")
    votes = votes_of({"zh": ["我用 iPad 拍照了"] * 2, "th": ["น้ำเป็น"] * 2})
    gold = consensus(votes, tmp_path, "--method", "rover", "--gold", tmp_path / "gold.csv")[1]["gold"]
    assert gold["wer_corpus"] == pytest.approx((2 + 1) / (5 + 3))


def test_agreement_is_that_of_the_same_characters_with_spaces(tmp_path):
    source = random.Random(7)
    said = [source.choices("天地人山水火木金", k=12) for _ in range(20)]
    heard = [[[c if source.random() < 0.8 else "日" for c in text] for _ in range(3)] for text in said]

    def report(spell):
        answers = {f"t{task}": [spell(text) for text in texts] for task, texts in enumerate(heard)}
        found = consensus(votes_of(answers), tmp_path, "--method", "rover")[1]
        return found["agreement"]["krippendorff_alpha"]["word_error"], [each["skill"] for each in found["workers"]]

    alpha, skills = report(lambda text: " ".join(chr(97 + "天地人山水火木金日".index(c)) for c in text))
    # Skills depend on which of several equally good alignments is taken.
    assert report("".join) == (pytest.approx(alpha), pytest.approx(skills, abs=0.01))


@pytest.mark.slow
@pytest.mark.parametrize(("pairs", "state"), [(SPELLINGS, "settled"), (DIFFERENT_WORDS, "contested")],
                         ids=["same", "different"])
def test_only_spellings_of_one_word_count_together(site, pairs, state):
    answers = {pair: [f"they said {word} twice" for word in pair.split(":")] for pair in pairs.split()}
    states = {pair: task["state"] for pair, task in transcription(site, "2/2", answers).items()}
    assert states == dict.fromkeys(answers, state)


def test_any_text_comes_back_as_it_was_written(tmp_path):
    source = random.Random(11)
    pieces = [*"天地のーカ。、「」，！“”[]เกี่าำ", "ស្រ", "က္က", "\u200b", "ok", "3.5", "7", " ", " "]
    texts = [" ".join(("天" + "".join(source.choices(pieces, k=12)) + "地").split()) for _ in range(200)]
    votes = votes_of({f"t{n:03}": [text] * 2 for n, text in enumerate(texts)})
    labels, _ = consensus(votes, tmp_path, "--method", "rover")
    assert labels.sort_index().label.tolist() == texts


def test_the_pages_align_words_as_the_server_does(site, unspaced_tasks):
    align = "({ alignWords }, texts) => alignWords(texts).map((slot) => slot.map((word) => word?.text ?? ''))"
    aligned = call_script("review/alignment.js", align, list(UNSPACED.values()))
    for (said, task), slots in zip(unspaced_tasks.items(), aligned, strict=True):
        words = site.lead.call("GET", f"/api/v1/tasks/{task['id']}")["words"]
        voted = [slot["candidates"][0]["text"] for slot in words]
        assert [word for slot in slots if (word := max(slot, key=slot.count))] == list(filter(None, voted)), said


@pytest.mark.slow
def test_the_pages_mark_single_characters(unbundled_site, new_page):
    page = new_page(unbundled_site.base)
    page.goto("/login")
    marked = page.evaluate("""async (texts) => (await import('/static/js/review/differences.js'))
        .markDisagreements(texts).map((parts) => parts.map((part) => part.outerHTML ?? part).join(""))""",
                           ["我们用 iPad 拍照", "我门用 iPad 拍照"])
    assert marked == ["我<mark>们</mark>用 iPad 拍照", "我<mark>门</mark>用 iPad 拍照"]


# Turns the fixture's first project into transcripts, as the earlier rules stored them. Task 1 is settled, and task 3
# has one answer.
EARLIER_TRANSCRIPTS = """
UPDATE project SET kind = 'transcription', match_rule = 'word', normalisation = 135 WHERE id = 1;
UPDATE annotation SET answer = '那个 woman', answer_key = '那个 woman' WHERE task = 1;
UPDATE annotation SET answer = '那个 women', answer_key = '那个 women' WHERE task = 1 AND annotator = 3;
UPDATE consensus SET label = '那个 woman', answer_key = '那个 woman', method = 'word-quorum' WHERE task = 1;
UPDATE annotation SET answer = '今天 下午', answer_key = '今天 下午' WHERE task = 3;
"""


@pytest.mark.slow
def test_labels_from_the_earlier_rules_stay(tmp_path, database):
    data = older_data(44, tmp_path / "data", database, EARLIER_TRANSCRIPTS)
    with Server(data, database) as visitor:
        session = visitor.call("POST", "/api/v1/session", {"name": "lead", "password": "fixture-password"})
        lead = Client(visitor.base, session["token"])

        def load(rows):
            lines = "".join(json.dumps(row) + "\n" for row in rows).encode()
            lead.call("POST", "/api/v1/projects/1/imports?filename=a.jsonl&as=annotations", lines, "text/plain")

        before = lead.call("GET", "/api/v1/tasks/1")
        assert before["consensus"]["label"] == "那个 woman" and "when it settled" in before["reason"]
        digest = lead.call("POST", "/api/v1/projects/1/versions", {})["digest"]

        correction = lead.call("POST", "/api/v1/tasks/1/corrections", {"label": "那个 man", "replaces": "那个 woman"})
        lead.call("DELETE", f"/api/v1/adjudications/{correction['adjudication']['id']}")
        lead.call("POST", "/api/v1/projects/1/members/3/pause")
        lead.call("DELETE", "/api/v1/projects/1/members/3/pause")
        assert lead.call("GET", "/api/v1/tasks/1")["consensus"] == before["consensus"]
        assert lead.call("POST", "/api/v1/projects/1/versions", {})["digest"] == digest

        load([{"task": 1, "annotator": "dan", "label": "那个women"}])
        load([{"task": 3, "annotator": "dan", "label": "今天下午"}])
        assert lead.call("GET", "/api/v1/tasks/1")["consensus"]["label"] == "那个 woman"
        assert lead.call("GET", "/api/v1/tasks/3")["consensus"]["method"] == "quorum"


NUMBERS = {"5-6 days": "56 days", "1 5": "15", "1 .5": "1.5", "5*6": "56", "3〜5人": "35人", "３．５元": "３５元",
           "涨了5％": "涨了5"}


def test_different_numbers_never_vote_together(site, tmp_path):
    pairs = {a: [a, b] for a, b in NUMBERS.items()}
    labels, report = consensus(votes_of(pairs), tmp_path, "--method", "rover", "--policy", "2/2")
    assert (set(labels.support), report["settled"]) == ({1}, 0)
    late = {f"{a} {b}": [a, a, "other", b] for pair in pairs.values() for a, b in (pair, pair[::-1])}
    assert {task["state"] for task in transcription(site, "3/4", late).values()} == {"contested"}
    labels, _ = consensus(votes_of({a: [a, b, a] for a, b in NUMBERS.items()}), tmp_path, "--method", "rover")
    assert labels.label.to_dict() == {a: a for a in NUMBERS}


@pytest.mark.slow_variants
@pytest.mark.parametrize("method", ["rover", "weighted-rover", "classic-rover", "wer-medoid"])
def test_spellings_that_settle_a_task_also_win_its_label(tmp_path, method):
    votes = votes_of({"t": [f"a {word} sky" for word in ["grey", "gray"] * 2 + ["great"] * 3]})
    labels, report = consensus(votes, tmp_path, "--method", method, "--policy", "4/7")
    assert (labels.label["t"], report["settled"]) in [("a gray sky", 1), ("a grey sky", 1)]
