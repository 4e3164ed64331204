"""A text without times is divided among the chunks of its recording."""

import json
import random
import string
import subprocess

import pytest

from support import transcripts as talk
from support.documents import epub
from support.models import ModelServer, ProjectModel, transcribe_tones
from support.predict import import_file, import_predictions
from support.program import quorum_binary
from support.run_size import quick_or_whole
from support.server import wait_for
from support.site import running_site
from support.transcripts import TALK, WORDS, drafts, talk_project

STORY = [
    "The ferry left before dawn, with 21 passengers aboard.", "“Nobody will miss us,” whispered Mr. Oakes.",
    "Gulls followed its wake as far as the lighthouse.", "By noon a well-meaning steward had served cold tea.",
    "They reached the island shortly after sunset.",
]
TONES = ["Tone300,", "tone400.", "Tone500", "tone600!", "Tone700", "tone800?"]


def align(folder, *arguments, status=0) -> dict:
    command = [quorum_binary(), "align", *arguments, "--out", "drafts.jsonl", "--json"]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert done.returncode == status, done.stdout + done.stderr
    return json.loads(done.stdout)


def written(folder) -> list[dict]:
    return [json.loads(line) for line in (folder / "drafts.jsonl").read_text().splitlines()]


def hear(folder, chunks: list[str]) -> None:
    """Writes what `quorum predict` would. An underscore is a word that takes its time, but is not heard."""
    rows, start = [], 0.0
    for chunk in chunks:
        spoken = [word.strip(",.“”").lower() for word in chunk.split()]
        words = [{"word": word, "time": start + 0.4 * n} for n, word in enumerate(spoken, 1) if word != "_"]
        end = start + 0.4 * (len(spoken) + 1)
        rows.append({"source": "a.wav", "source_sha256": "0" * 64, "start": start, "end": end, "words": words,
                     "label": " ".join(word["word"] for word in words)})
        start = end
    (folder / "heard.jsonl").write_text("".join(json.dumps(row) + "\n" for row in rows))


def aligned(folder, text: list[str], chunks: list[str]) -> tuple[list[str], list[tuple[str, str]]]:
    """Returns the drafts and the reported passages."""
    (folder / "a.txt").write_text(" ".join(text))
    hear(folder, chunks)
    passages = align(folder, "a.txt", "--transcript", "heard.jsonl")["passages"]
    return [row["label"] for row in written(folder)], [(each["kind"], each["text"]) for each in passages]


def marked(folder) -> list[str]:
    return [word["word"] for row in written(folder) for word in row.get("words", []) if word["confidence"] < 0.5]


def test_drafts_keep_the_texts_spelling_and_mark_what_was_heard_differently(tmp_path):
    changes = {"21": "twenty one", "Gulls": "girls", "lighthouse.": "light house", "well-meaning": "well meaning"}
    heard = [" ".join(changes.get(word, word) for word in sentence.split()) for sentence in STORY]
    assert aligned(tmp_path, STORY, heard) == (STORY, [])
    assert marked(tmp_path) == ["Gulls"]


def test_the_text_can_be_an_e_book(tmp_path):
    chapters = {"book/a.xhtml": " ".join(STORY[2:]), "book/b.xhtml": " ".join(STORY[:2])}
    (tmp_path / "a.epub").write_bytes(epub(["b.xhtml", "a.xhtml"], chapters))
    hear(tmp_path, STORY)
    align(tmp_path, "a.epub", "--transcript", "heard.jsonl")
    assert [row["label"] for row in written(tmp_path)] == STORY


def test_a_skipped_sentence_is_in_no_draft(tmp_path):
    read = STORY[:2] + STORY[3:]
    assert aligned(tmp_path, STORY, read) == (read, [("skipped", STORY[2])])
    assert marked(tmp_path) == ["Oakes.", "By"]


def test_a_sentence_that_only_the_recogniser_missed_stays(tmp_path):
    assert aligned(tmp_path, STORY, [*STORY[:2], "_ " * 9, *STORY[3:]]) == (STORY, [])
    assert marked(tmp_path) == STORY[2].split()


def test_added_speech_is_in_the_draft(tmp_path):
    read = [*STORY[:2], "sorry let me turn this page", *STORY[2:]]
    assert aligned(tmp_path, STORY, read) == (read, [("added", read[2])])
    assert marked(tmp_path) == read[2].split()


def test_a_recognisers_loop_is_in_no_draft(tmp_path):
    found, passages = aligned(tmp_path, STORY, [*STORY[:2], "thank you " * 12, *STORY[2:]])
    assert (found, [kind for kind, _ in passages]) == ([*STORY[:2], "", *STORY[2:]], ["loop"])


def test_marks_that_stand_alone_go_with_the_words_that_they_open_or_close(tmp_path):
    text = ["Elle ouvrit la porte.", "— « Qui est là ? »", "« Personne, madame ! »"]
    heard = ["elle ouvrit la porte", "qui est là", "personne madame"]
    assert aligned(tmp_path, [text[0] + "\n\n" + text[1], text[2]], heard)[0] == text


def test_a_text_without_spaces_is_aligned_by_characters(tmp_path):
    text = ["今天下午，我们去公园。", "那里有很多漂亮的花。", "晚上再回家吃饭。"]
    heard = ["今天 下午 我门 去 公园", "那里 有 很多 漂亮 的 花", "晚上 在 回家 吃饭"]
    assert aligned(tmp_path, ["".join(text)], heard)[0] == text


@pytest.mark.parametrize("seed", range(quick_or_whole(2, 20)))
def test_an_hour_with_errors_and_omissions_loses_no_word(tmp_path, seed):
    dice = random.Random(seed)
    vocabulary = ["".join(dice.choices(string.ascii_lowercase, k=dice.randint(2, 8))) for _ in range(1000)]
    weights = [1 / rank for rank in range(1, 1001)]
    book = [" ".join(dice.choices(vocabulary, weights, k=dice.randint(6, 20))) + "." for _ in range(800)]
    read = [sentence for sentence in book[50:750] if dice.random() > 0.05]
    heard = [
        " ".join(dice.choices([word, "_", dice.choice(vocabulary)], [85, 5, 10])[0] for word in sentence.split())
        for sentence in read]
    found, passages = aligned(tmp_path, book, heard)

    right = sum(word in draft.split() for sentence, draft in zip(read, found, strict=True) for word in sentence.split())
    assert right >= 0.98 * len(" ".join(read).split())
    skipped, added = ([text for kind, text in passages if kind == each] for each in ("skipped", "added"))
    assert sorted(" ".join(found + skipped).split()) == sorted(" ".join(book + added).split())


@pytest.mark.slow_variants
@pytest.mark.parametrize("text", ["Quarterly revenue rose in the north, and fell in the south of the country.", "…"])
def test_another_text_is_refused(tmp_path, text):
    (tmp_path / "a.txt").write_text(text)
    hear(tmp_path, STORY)
    assert "does not match" in align(tmp_path, "a.txt", "--transcript", "heard.jsonl", status=2)["error"]["message"]
    assert not (tmp_path / "drafts.jsonl").exists()


@pytest.mark.slow
def test_the_output_is_imported_into_a_project_with_other_cuts(site, tmp_path):
    (tmp_path / "talk.wav").write_bytes(TALK)
    (tmp_path / "talk.json").write_text(talk.whisper().lower())
    (tmp_path / "talk.txt").write_bytes("\r\n".join(talk.SENTENCES).encode("utf-16"))
    align(tmp_path, "talk.txt", "talk.wav", "--transcript", "talk.json")
    project = talk_project(site)
    import_predictions(site, project, tmp_path / "drafts.jsonl")
    assert drafts(site, project) == WORDS
    assert "give suggestions" in import_file(site, project, tmp_path / "talk.txt", "--as=gold")["error"]["message"]


@pytest.mark.slow
def test_a_corrected_text_needs_no_new_requests(tmp_path):
    (tmp_path / "talk.wav").write_bytes(TALK)
    with ModelServer(transcribe_tones) as server:
        for text in (" ".join(TONES), " ".join(TONES).upper()):
            (tmp_path / "talk.txt").write_text(text)
            align(tmp_path, "talk.txt", "talk.wav", "--endpoint", server.url, "--model", "tiny")
            assert (" ".join(row["label"] for row in written(tmp_path)), len(server.requests)) == (text, 1)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["talk.txt", "talk.epub"])
def test_an_uploaded_text_is_aligned_when_the_projects_model_has_listened(tmp_path, name):
    text = " ".join(TONES).encode()
    with running_site(tmp_path / "data", ["--private-models"]) as site, ModelServer(transcribe_tones) as server:
        project = talk_project(site)
        site.upload(project, name, epub(["a.xhtml"], {"book/a.xhtml": text}) if name.endswith("epub") else text)
        model = ProjectModel(site.lead, project)
        model.connect(server.url)
        model.run()
        wait_for(lambda: drafts(site, project) == TONES, "the aligned drafts")
