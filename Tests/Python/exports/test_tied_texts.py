"""Freezing keeps copies and shared parts of texts in one split, or says that it could not."""

import json
import random
import re
import unicodedata
from collections import Counter, defaultdict

import pytest

from support.edited_copies import edited, sentences
from support.forms import FormTeam, choice
from support.gate import sentence
from support.lifecycle import quorum
from support.run_size import quick_or_whole

FIELDS = {
    "text": [{"name": "text"}],
    "chat": [{"name": "messages", "type": "chat"}],
    "form": [{"name": "title"}, {"name": "prompt"}, {"name": "response"}],
}


def passage(seed: object, sentences: int = 5) -> str:
    return " ".join(sentence((seed, number)) for number in range(sentences))


TEMPLATE = passage("template", 7)


def chat(opening: str, rest: object) -> list[dict]:
    turns = [("system", TEMPLATE), ("user", opening), ("assistant", "Which one?"), ("user", passage(rest, 2))]
    return [{"role": role, "content": content} for role, content in turns]


class Labeled:
    """A project whose rows have the IDs 0, 1 and so on, and all have a label."""

    def __init__(self, site, fields: list[dict] | None):
        self.site, self.count = site, 0
        if fields:
            self.id = FormTeam(site, [choice("label")], (), fields, "1/1").id
        else:
            name = f"Plain {random.getrandbits(64)}"
            self.id = site.create_project(name, kind="classification", labels=["yes", "no"], policy="1/1")["id"]
        self.where = ["--data", site.data, *site.options, "--project", self.id]

    def add(self, rows: list[dict]) -> "Labeled":
        table = [row | {"id": str(n), "annotator": "lead", "label": "yes"} for n, row in enumerate(rows, self.count)]
        self.count += len(rows)
        body = "".join(json.dumps(row) + "\n" for row in table).encode()
        path = f"/api/v1/projects/{self.id}/imports?filename=rows.jsonl&as=annotations"
        self.site.lead.call("POST", path, body, "application/octet-stream")
        return self

    def freeze(self, **options) -> dict:
        return self.site.lead.call("POST", f"/api/v1/projects/{self.id}/versions", options)

    def export(self, version: dict, out, *options):
        return quorum("export", *self.where, "--version", version["name"], "--format=jsonl", "--out", out, *options)

    def splits(self, version: dict, out, *options) -> dict[str, str]:
        """Exports a version, and returns the split of each row's `mark`."""
        done = self.export(version, out, *options)
        assert done.returncode == 0, done.stdout + done.stderr
        return {
            re.search(r"mark-\d+", line)[0]: file.stem.split("-")[0]
            for file in out.glob("data/*.jsonl") for line in file.read_text().split("\n") if line
        }


def marked(rows: list[dict], first: int = 0) -> list[dict]:
    return [row | {"mark": f"mark-{number}"} for number, row in enumerate(rows, first)]


def respelled(text: str, chance: random.Random) -> str:
    """The same text to a reader."""
    return chance.choice([
        text, text, text.upper(), text.replace(" ", "  "), f" {text}\n", unicodedata.normalize("NFD", text)])


def random_rows(shape: str, chance: random.Random) -> list[dict]:
    """Rows of which small sets share a whole text or a part, among awkward values and beside a template."""
    rows = []
    while len(rows) < 150:
        seed = chance.random()
        shared = f"café {sentence(seed)} {chance.choice(['007', '1e3', '7.0', 'NaN', '雨'])}"
        way = chance.randrange(4)
        for _ in range(chance.choice([1, 1, 2, 3, 4])):
            own, copy = chance.random(), respelled(shared, chance)
            quoting = f"{passage(own, 4)} {passage(seed)} {passage(-own, 4)}"
            if shape == "text":
                wordless = "".join(random.Random(seed).choices("!?*#~+=", k=9))
                text = [copy, quoting, f"{TEMPLATE} {passage(own, 2)}", wordless][way]
                rows.append({"text": text, "group": str(own)})
            elif shape == "chat":
                opening = [copy, copy, "Hello", quoting][way]
                rows.append({"messages": chat(opening, own)})
            else:
                prompt, response = [(copy, "OK"), (copy, sentence(own)), (sentence(own), copy), (quoting, "1.0")][way]
                rows.append({"title": passage(own + 1, 2), "prompt": prompt, "response": response})
    chance.shuffle(rows)
    return marked(rows)


def pieces(row: dict) -> set[str]:
    """What must not recur in another split: a text or a user's message of some length, and any 50 words of one."""
    texts = [turn["content"] for turn in row.get("messages", []) if turn["role"] == "user"]
    found = set()
    for text in texts + [row[name] for name in ("text", "prompt", "response") if name in row]:
        words = unicodedata.normalize("NFC", text.replace(TEMPLATE, "")).lower().split()
        if len(words) >= 8 or "text" in row:
            found |= {" ".join(words[start:start + 50]) for start in range(max(1, len(words) - 49))}
    return found


@pytest.mark.slow_variants
@pytest.mark.parametrize("seed", range(quick_or_whole(2, 15)))
@pytest.mark.parametrize(("shape", "has_form"), [
    ("text", False), ("text", True), ("chat", True), ("chat", False), ("form", True)])
def test_a_first_version_has_no_copies_or_shared_parts_across_splits(site, tmp_path, shape, has_form, seed):
    rows = random_rows(shape, random.Random(f"{shape} {has_form} {seed}"))
    as_texts = shape == "chat" and not has_form
    imported = [{"text": json.dumps(row["messages"]), "mark": row["mark"]} for row in rows] if as_texts else rows
    project = Labeled(site, FIELDS[shape] if has_form else None).add(imported)
    version = project.freeze(seed=seed)
    splits = project.splits(version, tmp_path / "out", "--columns=all")

    splits_of_piece = defaultdict(set)
    for row in rows:
        for piece in pieces(row):
            splits_of_piece[piece].add(splits[row["mark"]])
    assert [piece for piece, found in splits_of_piece.items() if len(found) > 1] == []
    # These rows can be divided, so freezing has no excuse.
    assert not version.get("notes")
    sizes = Counter(splits.values())
    assert all(abs(sizes[split] - len(rows) / 10) <= 4 for split in ("validation", "test")), sizes


@pytest.mark.slow
def test_new_chats_follow_their_opening_and_move_no_group(site_on_each_database, tmp_path):
    project = Labeled(site_on_each_database, FIELDS["chat"])
    project.add(marked([{"messages": chat(sentence(n), ("old", n))} for n in range(40)]))
    before = project.splits(project.freeze(), tmp_path / "v1", "--columns=all")
    project.add(marked([{"messages": chat(sentence(n), ("new", n))} for n in range(40)], 40))
    version = project.freeze()
    after = project.splits(version, tmp_path / "v2", "--columns=all")

    assert [after[f"mark-{n}"] for n in range(80)] == [before[f"mark-{n % 40}"] for n in range(80)]
    assert not version.get("notes")


@pytest.mark.slow
def test_edited_copies_share_a_split_and_later_ones_move_no_task(site, tmp_path):
    chance = random.Random(1)
    originals = sentences(chance, 300)
    copies = [edited(chance, text) for text in originals]
    project = Labeled(site, None).add(marked([{"text": text} for text in originals + copies[:200]]))
    before = project.splits(project.freeze(), tmp_path / "v1", "--columns=all")
    assert [before[f"mark-{n}"] for n in range(300, 500)] == [before[f"mark-{n}"] for n in range(200)]

    project.add(marked([{"text": text} for text in copies[200:]], 500))
    after = project.splits(project.freeze(), tmp_path / "v2", "--columns=all")
    assert [after[f"mark-{n}"] for n in range(600)] == [before[f"mark-{n % 300}"] for n in range(600)]


def test_a_chat_with_a_short_first_message_stays_with_its_continuation(site, tmp_path):
    def turns(number: int, count: int) -> list[dict]:
        texts = [f"Tell me about {number}", sentence(number), passage(("more", number), 2)]
        return [{"role": ("user", "assistant")[turn % 2], "content": texts[turn]} for turn in range(count)]

    project = Labeled(site, FIELDS["chat"])
    project.add(marked([{"messages": turns(number, count)} for count in (2, 3) for number in range(40)]))
    splits = project.splits(project.freeze(), tmp_path / "v1", "--columns=all")
    assert [splits[f"mark-{n}"] for n in range(40)] == [splits[f"mark-{n + 40}"] for n in range(40)]
    assert len(set(splits.values())) > 1


@pytest.mark.slow
def test_groups_that_were_placed_apart_stay_and_freezing_says_so(site, tmp_path):
    project = Labeled(site, FIELDS["chat"])
    project.add(marked([{"messages": chat(sentence(n), n), "group": f"g{n}"} for n in range(40)]))
    before = project.splits(project.freeze(), tmp_path / "v1", "--columns=all")
    train, test = (next(n for n in range(40) if before[f"mark-{n}"] == split) for split in ("train", "test"))
    project.add(marked([{"messages": chat(sentence(train), "new"), "group": f"g{test}"}], 40))
    version = project.freeze()

    [note] = version["notes"]
    assert "across splits: 2. Their groups already had different splits" in note
    assert note in quorum("version", "freeze", *project.where, "--by=lead").stdout
    assert project.splits(version, tmp_path / "v2", "--columns=all", "--fail-on=none") == before | {"mark-40": "test"}
    refusal = project.export(version, tmp_path / "refused")
    assert refusal.returncode == 1 and "leakage.parts" in refusal.stderr
    reseeded = project.freeze(seed=1)
    assert not reseeded.get("notes") and project.export(reseeded, tmp_path / "v3").returncode == 0


def test_openings_that_connect_all_groups_are_reported(site, tmp_path):
    rows = [{"messages": chat(sentence(n // 2), n), "group": f"g{(n + 1) // 2}"} for n in range(60)]
    project = Labeled(site, FIELDS["chat"]).add(marked(rows))
    version = project.freeze()

    assert "too little for training or testing" in version["notes"][0]
    assert set(project.splits(version, tmp_path / "out", "--columns=all", "--fail-on=none").values()) == {
        "train", "validation", "test"}


def test_replies_that_connect_all_groups_leave_the_prompts_tied(site, tmp_path):
    rows = [
        {"title": passage(n, 2), "prompt": sentence(n // 2), "response": sentence(("reply", (n + 1) // 2))}
        for n in range(60)]
    project = Labeled(site, FIELDS["form"]).add(rows)
    version = project.freeze()

    assert "too little for training or testing" in version["notes"][0]
    assert project.export(version, tmp_path / "out").returncode == 0


@pytest.mark.slow_variants
@pytest.mark.parametrize("sharing", [15, 25, 60])
def test_a_passage_of_many_texts_passes_the_gate_or_is_reported(site, tmp_path, sharing):
    common = [passage("common") if n < sharing else "" for n in range(200)]
    rows = [{"text": f"{passage(n, 6)} {middle} {passage(-n, 6)}"} for n, middle in enumerate(common)]
    project = Labeled(site, None).add(rows)
    version = project.freeze()

    assert (project.export(version, tmp_path / "out").returncode == 0) == (not version.get("notes"))
