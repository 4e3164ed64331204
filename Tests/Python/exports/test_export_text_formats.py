"""CoNLL, chat and preference exports give their readers the values that went in."""

import itertools
import json

import conllu
import datasets
import pytest

from support.exports import lineage_of, manifest_of
from support.text_projects import GUIDELINES, exported, message

# The tokens of each text in `text_projects.TEXTS`, with their tag unless it is O.
TAGGED = [
    'Zoë/B-person said , " see New/B-place York/I-place . "',
    "= 1 + 1",
    "NA",
    "007/B-person",
    "first line San/B-place José/I-place last one",
    "我 住在 北京/B-place 。",
    "سافر أحمد/B-person ب القاهرة/B-place",
    "👩‍👩‍👧 # 1 Rene\u0301e/B-person",
    "Death/B-work_of_art in/I-work_of_art Venice/I-work_of_art Beach",
    "@ Ann/B-person Bob/B-person ; back \\ slash",
    "- 5 Berlin/B-place ers",
    "+ Rio/B-place Sol/I-place Mar",
]
HISTORY = [
    message("system", "Be brief."), message("user", "Hi"), message("assistant", "Hello"), message("user", "2+2?"),
]


def load(folder):
    return datasets.load_dataset(str(folder), cache_dir=str(folder.parent / "cache"))


def rows_of(folder):
    """The rows of all splits, in the order they were imported."""
    return sorted((row for split in load(folder).values() for row in split), key=lambda row: row["group"])


@pytest.fixture(scope="module")
def conll(text_projects, tmp_path_factory):
    return exported(text_projects["span"], "conll", tmp_path_factory.mktemp("conll") / "out", "--columns", "all")


def test_conll_splits_tokens_at_span_edges_and_tags_the_longest_span(conll, text_projects):
    tagged = []
    for item, row in text_projects["span"].paired(rows_of(conll)):
        assert (row["text"], row["spans"], row["views"]) == (item["text"], item["answer"], item.get("views"))
        pairs = zip(row["tokens"], row["ner_tags"], strict=True)
        tagged.append(" ".join(f"{token}/{tag}".removesuffix("/O") for token, tag in pairs))
    assert tagged == TAGGED
    assert (conll / "tags.txt").read_text().split() == [
        "O", "B-person", "I-person", "B-place", "I-place", "B-work_of_art", "I-work_of_art",
    ]


@pytest.mark.slow
def test_conll_counts_the_rows_in_which_it_leaves_a_span_untagged(conll):
    def overlap(spans) -> bool:
        return any(a["start"] < b["end"] and b["start"] < a["end"] for a, b in itertools.combinations(spans, 2))

    count = sum(overlap(row["spans"]) for row in rows_of(conll))
    [caveat] = json.loads((conll / "manifest.json").read_text())["caveats"]
    assert caveat["rows"] == count > 0 and "overlap" in caveat["reason"]


def test_the_conll_files_agree(conll):
    for split, rows in load(conll).items():
        blocks = (conll / f"data/{split}.conll").read_text().strip().split("\n\n")
        sentences = conllu.parse((conll / f"data/{split}.conllup").read_text())
        for row, block, sentence in zip(rows, blocks, sentences, strict=True):
            expected = list(zip(row["tokens"], row["ner_tags"], strict=True))
            assert [tuple(line.split()) for line in block.splitlines()] == expected
            assert [(token["form"], token["ner"]) for token in sentence] == expected
            assert [row["text"][int(token["start"]) : int(token["end"])] for token in sentence] == row["tokens"]
            assert sentence.metadata["sent_id"] == row["id"]


@pytest.mark.parametrize(("kind", "decode"), [("classification", str), ("span", json.loads)])
def test_chat_answers_with_the_label(text_projects, tmp_path, kind, decode):
    project = text_projects[kind]
    for item, row in project.paired(rows_of(exported(project, "chat", tmp_path / "out", "--columns", "all"))):
        *prompt, answer = row["messages"]
        assert prompt == [message("system", GUIDELINES), message("user", item["text"])]
        assert (answer["role"], decode(answer["content"])) == ("assistant", item["answer"])
        assert "completion" not in row and row["imported_completion"] == item.get("completion")


def test_chat_answers_with_the_preferred_response(text_projects, tmp_path):
    folder = exported(text_projects["conversation"], "chat", tmp_path / "out")
    assert [row["messages"] for row in rows_of(folder)] == [
        [*HISTORY, message("assistant", "4")],
        [message("user", "Sky?"), message("assistant", "Blue")],
        [message("user", "[1, 2]"), message("assistant", "A list")],
    ]
    assert manifest_of(folder)["skipped"] == [{"reason": "no prompt", "rows": 1}]


def test_preference_skips_and_counts_ties(text_projects, tmp_path):
    project = text_projects["pairwise"]
    folder = exported(project, "preference", tmp_path / "out")
    loser = {"a": "b", "b": "a"}
    assert [(row["prompt"], row["chosen"], row["rejected"], row["winner"]) for row in rows_of(folder)] == [
        (item["text"], item[item["answer"]], item[loser[item["answer"]]], item["answer"])
        for item in project.items
        if item["answer"] != "tie"
    ]
    assert manifest_of(folder)["skipped"] == [{"reason": "tie", "rows": 3}]
    splits, lineage = load(folder), lineage_of(folder)
    assert [splits[line["split"]][line["row"]]["id"] for line in lineage] == [line["id"] for line in lineage]


def test_preference_keeps_conversations(text_projects, tmp_path):
    rows = rows_of(exported(text_projects["conversation"], "preference", tmp_path / "out"))
    assert [row["prompt"] for row in rows] == [HISTORY] + [[message("user", text)] for text in ("Sky?", "[1, 2]", "")]
    assert [row["chosen"] for row in rows] == [[message("assistant", text)] for text in ("4", "Blue", "A list", "Good")]
    assert [row["rejected"] for row in rows] == [[message("assistant", text)] for text in ("5", "Red", "A set", "Bad")]


@pytest.mark.slow
@pytest.mark.parametrize(("format", "kind"), [("conll", "rating"), ("preference", "span"), ("sklearn", "span")])
def test_a_format_refuses_other_kinds(text_projects, tmp_path, format, kind):
    done = text_projects[kind].export(format, tmp_path / "out")
    assert done.returncode != 0 and format in done.stderr and "parquet" in done.stderr
    assert not (tmp_path / "out").exists()
