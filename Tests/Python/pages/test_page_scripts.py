"""The pages' scripts that need no page. PageRuleTests.swift holds the server to the same cases."""

import base64
import graphlib
import io
import json
import random
import re
import tarfile

import jiwer
import numpy
import pytest
import soundfile

from support.page_scripts import call_script
from support.program import REPOSITORY

CASES = json.loads((REPOSITORY / "Tests/Swift/consensus/ConsensusTests/Fixtures/page-rules.json").read_text())


def test_no_scripts_import_each_other_in_a_circle():
    imports = {
        script: [(script.parent / name).resolve() for name in re.findall(r' from "(\.[^"]+)";', script.read_text())]
        for script in (REPOSITORY / "static/js").resolve().rglob("*.js")}
    assert set(graphlib.TopologicalSorter(imports).static_order()) == set(imports)


def test_words_are_split_as_on_the_server():
    split = "({ splitWords }, { text }) => splitWords(text).map((word) => word.text)"
    assert call_script("answers/word-breaks.js", split, CASES["words"]) == [case["words"] for case in CASES["words"]]


def test_words_match_as_on_the_server():
    match = "({ normaliseWord: key }, { one, other }) => ({ one, other, match: key(one) === key(other) })"
    assert call_script("answers/words.js", match, CASES["matches"]) == CASES["matches"]


def test_questions_are_asked_as_on_the_server():
    is_asked = """({ isAsked }, [form, { question, element, answer }]) => {
      const stored = (value) => (typeof value === "string" ? value : JSON.stringify(value));
      const values = new Map(Object.entries(answer).map(([name, value]) => [name, [stored(value)]]));
      const part = { question: form.questions.find(({ name }) => name === question), position: element };
      return { question, element, answer, asked: isAsked(form, part, values) };
    }"""
    inputs = [[CASES["form"], case] for case in CASES["conditions"]]
    assert call_script("answers/forms.js", is_asked, inputs) == CASES["conditions"]


def test_aligned_texts_keep_their_words_and_differ_in_as_few_as_jiwer_counts():
    source = random.Random(1)
    pairs = [[" ".join(source.choices("abcd", k=source.randint(1, 9))) for _ in range(2)] for _ in range(200)]
    align = "({ alignWords }, texts) => alignWords(texts).map((slot) => slot.map((word) => word?.text ?? null))"
    for texts, slots in zip(pairs, call_script("review/alignment.js", align, pairs), strict=True):
        assert [" ".join(filter(None, words)) for words in zip(*slots, strict=True)] == texts
        errors = jiwer.process_words(*texts)
        assert sum(one != other for one, other in slots) == errors.substitutions + errors.insertions + errors.deletions


def test_python_reads_the_archive_of_a_folder():
    # The lengths of these names cross the point at which a header line's own length gains a digit.
    members = {"ü/" + "n" * length: "x" * (length * 6) for length in range(82, 94)} | {"empty": ""}
    pack = """async ({ tar }, members) => {
      const files = Object.entries(members).map(([path, text]) => ({ path, file: new File([text], "f") }));
      return [...new Uint8Array(await tar("a.tar", files).arrayBuffer())];
    }"""
    [archive] = call_script("ui/tar.js", pack, [members])
    with tarfile.open(fileobj=io.BytesIO(bytes(archive))) as read:
        assert {each.name: read.extractfile(each).read().decode() for each in read} == members


@pytest.mark.parametrize(
    ("rate", "subtype", "level"), [(8000, "PCM_16", 0), (11_025, "PCM_16", 0.375), (48_000, "PCM_24", 1)])
def test_flac_is_decoded_as_libsndfile_does(rate, subtype, level):
    noise = numpy.random.default_rng(1)
    tone = 0.7 * numpy.sin(numpy.arange(20_000) / 9)
    # Enough silence for frame numbers of two bytes, then what gives predicted, verbatim and wasted-bit subframes.
    parts = [numpy.zeros(600_000), tone, noise.uniform(-1, 1, 20_000), numpy.round(tone * 64) / 64, tone[:777]]
    target = io.BytesIO()
    soundfile.write(target, numpy.concatenate(parts), rate, format="FLAC", subtype=subtype, compression_level=level)
    expected = soundfile.read(io.BytesIO(target.getvalue()), start=590_000)[0]
    decode = """({ FlacFile }, [file, start, count]) => {
      const samples = new Float32Array(count);
      new FlacFile(new Uint8Array(Buffer.from(file, "base64"))).read(start, samples);
      return [...samples];
    }"""
    request = [base64.b64encode(target.getvalue()).decode(), 590_000, expected.size]
    assert numpy.array_equal(call_script("player/worker/flac.js", decode, [request])[0], expected)


def test_formulas_are_found_across_lines_and_in_quotes():
    cases = r"$$f = \begin{cases} 1 & \text{if $x$ is odd} \end{cases}$$"
    formulas = {
        "> $$\n> a = b\n> > c\n> $$": ["$$\n a = b\n > c\n $$"],
        "Let $a\n+ b\n> c$ hold.": ["$a\n+ b\n> c$"],
        f"{cases}\n\nThus the value is\n\n$$y = 2$$": [cases, "$$y = 2$$"],
        "It costs $(5)\n\nor 6$.": [],
        "- $5 for tea\n- $6 for coffee": [],
        "He pays 2 x $3=$<<2+4=6>>6 today": [],
    }
    found = call_script("fields/formulas.js", "(script, text) => script.withoutFormulas(text).formulas", list(formulas))
    assert found == list(formulas.values())


def test_a_row_of_a_ranking_lands_where_it_is_dropped():
    drop = "({ placed }, side) => placed([[0], [1, 2], [3]], 3, side, 0)"
    assert call_script("answers/rankings/tiers.js", drop, ["before", "with", "after"]) == [
        [[3], [0], [1, 2]], [[0, 3], [1, 2]], [[0], [3], [1, 2]]]
