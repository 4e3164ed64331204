"""The headings of a judge's figures claim only clear differences."""

import pytest
from scipy.stats import binomtest

from support.page_scripts import call_script

# Calls the heading that `name` gives, with the subject of the figures.
HEADING = """async (module, [name, figures, ...more]) => {
  const { Subject } = await import(new URL("subject.js", url));
  const form = { fields: [{ name: "text", type: "text" }], questions: [{ name: "label" }] };
  return module[name](new Subject(form, figures), figures, ...more);
}"""


def headings(name: str, cases: list[dict], *more) -> list:
    return call_script("model/judge/headings.js", HEADING, [[name, figures, *more] for figures in cases])


def share(value=0.72, low=0.67, high=0.77, judge=0.81, answer="pass") -> dict:
    interval = None if value is None else {"low": low, "high": high}
    return {"answer": answer, "corrected": {"value": value, "interval": interval}, "judge": judge}


def figures(cells: dict[tuple[str, str], int] | None = None, **changes) -> dict:
    table = [{"label": label, "verdict": verdict, "tasks": tasks} for (label, verdict), tasks in (cells or {}).items()]
    return {
        "question": "label", "kind": "label", "answers": ["fail", "pass"], "tasks": 4000, "judged": 4000,
        "basis": "sample", "problem": None, "sample": {"labeled": 200, "groups": 200}, "shares": [share()],
        "table": table, "compared": sum(cell["tasks"] for cell in table),
        "matched": sum(cell["tasks"] for cell in table if cell["label"] == cell["verdict"]),
    } | changes


def two_labels(lenient: int, strict: int, good="pass", bad="fail", **changes) -> dict:
    cells = {(good, good): 138, (good, bad): strict, (bad, good): lenient, (bad, bad): 32}
    return figures(cells, answers=[bad, good], **changes)


def test_headline_says_what_the_figure_rests_on():
    assert headings("figureHeadline", [
        figures(),
        figures(basis="all_labeled", shares=[share(0.72, 0.72, 0.72)]),
        figures(basis=None, problem="not_random", judged=3000, shares=[share(None)]),
        figures(basis=None, problem="too_many_lost", judged=3000, shares=[share(None)]),
        figures(answers=["toxic", "fine"], shares=[share(answer="toxic", judge=None)]),
    ]) == [
        ["About 72% of the 4,000 tasks pass.", "Very likely between 67% and 77%. The judge alone says 81%."],
        ["72% of the 4,000 tasks pass.", "People labeled all of them. The judge alone says 81%."],
        ["The judge alone passes 81% of 3,000 tasks.",
         "This figure is not corrected, because the labeled tasks are no random sample. It can be far off."],
        ["The judge alone passes 81% of 3,000 tasks.",
         "This figure is not corrected, because too many tasks of the sample were discarded, erased or flagged as "
         "private. Undo that, or draw a new sample."],
        ["About 72% of the 4,000 tasks are “toxic”.", "Very likely between 67% and 77%."],
    ]


def test_judge_has_no_figure_of_its_own_from_few_verdicts():
    uncorrected = {"basis": None, "problem": "no_sample", "shares": [share(None)]}
    few, some, none, small = headings("figureHeadline", [
        figures(judged=2), figures(judged=30), figures(judged=29, **uncorrected),
        figures(judged=12, tasks=12, **uncorrected)])
    assert few[1] == "Very likely between 67% and 77%."
    assert some[1].endswith("The judge alone says 81%, from the 30 tasks that it has graded.")
    assert none == ["The judge graded 29 of 4,000 tasks.", "That is too few for a figure."]
    assert small[0] == "The judge alone passes 81% of 12 tasks."


@pytest.mark.slow
def test_leniency_is_claimed_exactly_where_mcnemar_test_rejects():
    counts = [(lenient, strict) for lenient in range(30) for strict in range(1, 30)] + [(5200, 5000), (5150, 5000)]
    shown = headings("tableHeading", [two_labels(*pair) for pair in counts])
    for (lenient, strict), heading in zip(counts, shown, strict=True):
        is_clear = binomtest(lenient, lenient + strict).pvalue < 0.05
        claim = "is too lenient" if lenient > strict else "is too strict"
        assert heading.startswith(f"The judge {claim if is_clear else 'matched people'}"), (lenient, strict)


def test_leniency_needs_a_known_good_label_and_a_random_sample():
    groups = {"labeled": 200, "groups": 25}
    assert headings("tableHeading", [
        two_labels(24, 6),
        two_labels(24, 6, good="yes", bad="no"),
        two_labels(24, 6, basis=None),
        two_labels(24, 6, sample=groups, shares=[share(high=0.85)]),
        two_labels(24, 6, sample=groups),
    ]) == [
        "The judge is too lenient: it passed 24 of the 56 tasks that people failed.",
        "The judge says “yes” too often: for 24 of the 56 tasks where people did not.",
        "The judge matched people on 170 of 200 tasks.",
        "The judge matched people on 170 of 200 tasks.",
        "The judge is too lenient: it passed 24 of the 56 tasks that people failed.",
    ]


def test_many_labels_share_the_chance_of_a_false_alarm():
    cases = [figures({("a", "a"): 50, ("a", "b"): wrong}, answers=list("abcdefghij")) for wrong in (7, 9)]
    assert [heading.split(":")[0] for heading in headings("tableHeading", cases)] == [
        "The judge matched people on 50 of 57 tasks.", "The judge says “b” too often"]


@pytest.mark.slow
def test_slice_is_named_only_if_it_clearly_differs():
    def sliced(*estimates) -> dict:
        return figures(slices=[{"value": chr(65 + n), "shares": [share(*each)]} for n, each in enumerate(estimates)])

    usual, doubtful = (0.74, 0.64, 0.84), (0.57, 0.45, 0.69)
    assert headings("sliceHeading", [
        sliced((0.55, 0.42, 0.68), usual, usual, usual, (None,)),
        sliced(doubtful, usual),
        sliced(doubtful, *[usual] * 7),
        sliced((0.95, 0.88, 0.99), usual),
        sliced((0.71, 0.71, 0.71), (0.73, 0.73, 0.73)),
        sliced(usual, (None,)),
    ], "topic") == [
        "“A” passes less often than the rest.",
        "“A” passes less often than the rest.",
        "There is no clear difference by topic.",
        "“A” passes more often than the rest.",
        "There is no clear difference by topic.",
        "Comparing by topic needs more random labels.",
    ]


def test_person_is_better_only_if_the_interval_excludes_no_difference():
    def compared(person: float, low: float, high: float, basis="sample") -> dict:
        difference = {"interval": {"low": low, "high": high}}
        agreement = {"person": {"value": person}, "judge": {"value": 0.82}, "difference": difference}
        return {"basis": basis, "agreement": agreement}

    cases = [
        compared(0.89, -0.12, -0.02), compared(0.89, -0.15, 0.01), compared(0.7, 0.04, 0.2),
        compared(0.89, -0.12, -0.02, basis=None)]
    assert call_script("model/judge/headings.js", "(module, each) => module.agreementHeading(each)", cases) == [
        "A person still does better than the judge.", "A person and the judge do not clearly differ.",
        "The judge does better than a single person.", "A person and the judge, on the labeled tasks only"]


def test_version_lists_added_and_removed_sentences():
    def version(prompt, labels="a") -> dict:
        return {"prompt": prompt, "guidelines": "Be fair.", "instructions": f"Labels:\n{labels}\nBe fair.\n{prompt}"}

    cases = [[version(None)], [version("One. Three."), version("One. Two.")], [version("", "b"), version("")]]
    changes = call_script("model/judge/instruction-changes.js", "(m, each) => m.describeChange(...each)", cases)
    assert changes == ["Be fair.", "+ Three. − Two.", "+ b − a"]
