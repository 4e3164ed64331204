"""`quorum evaluate` against jiwer, scikit-learn and SciPy."""

import json

import datasets
import jiwer
import numpy as np
import pandas as pd
import pytest
from scipy import stats
from sklearn import metrics

from support.lifecycle import quorum
from support.python_package import quorum_data


def sentences(count, seed=0):
    dice = np.random.default_rng(seed)
    return [" ".join("".join(dice.choice(list("abcdeéfghik"), 5)) for _ in range(words))
            for words in dice.integers(5, 14, count)]


def labeled(count):
    return pd.DataFrame({"id": [f"r{row}" for row in range(count)], "text": sentences(count),
                         "label": np.random.default_rng(1).integers(0, 3, count)})


def answers(frame, wrong):
    return (frame.label + wrong) % 3


def values(*arguments, **options):
    return quorum_data.evaluate(*arguments, **options).scores.set_index("metric").value.to_dict()


def test_error_rates_equal_jiwer():
    truth = sentences(40)
    heard = [text.replace("ab", " x ").strip().replace("  ", " ").capitalize() for text in truth[:-1]] + [""]
    for normalise, compared in [("none", heard), (None, [text.lower() for text in heard])]:
        assert values(pd.DataFrame({"text": truth}), heard, normalise=normalise) == pytest.approx(
            {"wer": jiwer.wer(truth, compared), "cer": jiwer.cer(truth, compared)})


def test_classes_equal_scikit_learn_by_number_or_name(tmp_path):
    frame, predicted = labeled(90), np.random.default_rng(2).integers(0, 4, 90)
    expected = pytest.approx({"accuracy": metrics.accuracy_score(frame.label, predicted),
                              "macro_f1": metrics.f1_score(frame.label, predicted, average="macro")})
    assert values(frame, frame.assign(prediction=predicted)[::-1]) == expected
    named = datasets.Dataset.from_pandas(frame).cast_column("label", datasets.ClassLabel(names=list("wxyz")))
    named.to_parquet(tmp_path / "test.parquet")
    assert values(tmp_path / "test.parquet", ["wxyz"[number] for number in predicted]) == expected


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["labels", "indicators", "spans", "tags"])
def test_sets_equal_scikit_learn(kind):
    truth, predicted = np.random.default_rng(3).integers(0, 2, (2, 60, 3))
    column, write = {
        "labels": ("labels", lambda row: ["xyz"[at] for at in range(3) if row[at]]),
        "indicators": ("labels", lambda row: row.tolist()),
        "spans": ("spans", lambda row: [{"start": at, "end": 4, "label": "xyz"[at]} for at in range(3) if row[at]]),
        "tags": ("ner_tags", lambda row: [f"{tag}-{'XYZ'[at]}" if row[at] else "O" for at in range(3) for tag in "BI"]),
    }[kind]
    texts = sentences(60)
    inputs = {"tokens": [(text.split() * 2)[:6] for text in texts]} if kind == "tags" else {"text": texts}
    precision, recall, f1, _ = metrics.precision_recall_fscore_support(truth, predicted, average="micro")
    assert values(pd.DataFrame({**inputs, column: map(write, truth)}), list(map(write, predicted))) == pytest.approx({
        "f1": f1, "precision": precision, "recall": recall, "accuracy": metrics.accuracy_score(truth, predicted),
        "macro_f1": metrics.f1_score(truth, predicted, average="macro")})


@pytest.mark.slow
def test_intervals_and_tests_draw_whole_groups():
    speaker = np.arange(600) // 20
    frame = labeled(600).assign(speaker=speaker)
    models = {"base": answers(frame, speaker < 10), "tuned": answers(frame, speaker > 24)}
    base, tuned = quorum_data.evaluate(frame, models, group="speaker").to_dict()["scores"][:2]
    assert base["interval"] == pytest.approx(stats.binom.ppf([0.025, 0.975], 30, 2 / 3) / 30, abs=0.034)
    assert (tuned["outcome"], tuned["p"]) == ("unclear", pytest.approx(stats.binomtest(5, 15).pvalue, abs=0.03))
    assert quorum_data.evaluate(frame, models, group="speaker", ignore_groups=True).scores.outcome[1] == "better"


def test_a_gain_that_comes_from_leaked_rows_is_shown():
    frame = labeled(200)
    train, test = frame[:130], frame[100:]
    wrong = test.index % 2 == 0
    models = {"base": answers(test, wrong), "tuned": answers(test, wrong & (test.index >= 130))}
    scores = quorum_data.evaluate({"train": train, "test": test}, models).scores
    assert scores.query("metric == 'accuracy' and model == 'tuned'")[["subset", "rows", "outcome"]].values.tolist() == [
        ["all", 100, "better"], ["not_leaked", 70, "unclear"], ["leaked", 30, "better"]]


@pytest.mark.slow
def test_only_the_slice_that_got_worse_is_named(tmp_path):
    dice = np.random.default_rng(4)
    frame = labeled(1200).assign(language=["<cy>"] * 50 + ["en"] * 1150, shop=[f"s{row % 40}" for row in range(1200)])
    files = [tmp_path / f"{name}.csv" for name in ("test", "base", "tuned")]
    frame.to_csv(files[0], index=False)
    for path, rate in zip(files[1:], [0.3, np.where(frame.language == "en", 0.27, 0.9)], strict=True):
        answers(frame, dice.random(1200) < rate).to_csv(path, index=False)
    done = quorum("evaluate", *files, "--slice=shop", "--json", tmp_path / "e.json", "--html", tmp_path / "e.html")
    (worse,) = [each for each in json.loads((tmp_path / "e.json").read_text())["slices"] if each["worse"]]
    assert [each["truth"] == each["baseline"] != each["prediction"] for each in worse["examples"]] == [True] * 5
    assert "Worse where language is <cy>" in done.stdout
    assert "Worse where language is &lt;cy&gt;" in (tmp_path / "e.html").read_text()
    assert "is not a report" in quorum("evaluate", *files, "--json", files[1]).stderr


@pytest.mark.slow
def test_small_slices_get_mcnemars_exact_test():
    frame = labeled(40).assign(text="", language=["cy"] * 20 + ["en"] * 20)
    models = {"base": answers(frame, frame.index < 1), "tuned": answers(frame, frame.index.isin(range(1, 11)))}
    expected = stats.false_discovery_control([stats.binomtest(10, 11, alternative="greater").pvalue, 1])
    assert quorum_data.evaluate(frame, models).slices.p.tolist() == pytest.approx(expected)


def test_predictions_that_do_not_match_are_never_passed_over():
    frame = labeled(20)
    full = frame[["id"]].assign(prediction=frame.label)
    for predictions, message in [
        (full[2:], "no prediction for 2 rows"), (frame.label[2:], "18 predictions for 20 rows"),
        (full.assign(id=full.id + "x"), "no prediction matches"), (["LABEL_0"] * 20, "none of those"),
        (pd.concat([full, full.assign(prediction=7)]), "2 predictions that differ"),
        (full.assign(text=sentences(20, seed=9)), "by .id. and .text."),
    ]:
        with pytest.raises(quorum_data.CommandError, match=message):
            quorum_data.evaluate(frame, predictions)
    for missing, accuracy in [("empty", 0.9), ("skip", 1)]:
        with pytest.warns(quorum_data.QuorumWarning, match="no prediction for 2 rows"):
            assert values(frame, full[2:], missing=missing)["accuracy"] == accuracy
    with pytest.warns(quorum_data.QuorumWarning, match="3 surplus predictions"):
        quorum_data.evaluate(frame[3:], full)


@pytest.mark.slow
def test_rows_in_another_order_are_matched_or_refused():
    frame = labeled(40)
    reverse = frame.assign(predicted_intent=answers(frame, np.arange(40) < 10))[::-1]
    for name, renamed in [("id", "ID"), ("text", "sentence")]:
        table = reverse[[name, "label", "predicted_intent"]].rename(columns={name: renamed})
        assert values(frame, table)["accuracy"] == 0.75
    with pytest.raises(Exception, match="another order"):
        values(frame, reverse[["id", "predicted_intent"]].rename(columns={"id": "example"}))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("recordings", "improved", "outcome"), [(4, 30, "better"), (4, 3, "unclear"), (6, 20, "unclear")])
def test_few_recordings_are_compared_by_their_clips(recordings, improved, outcome):
    texts = sentences(60)
    test = pd.DataFrame({"text": texts, "recording": [f"talk {row * recordings // 60}" for row in range(60)]})
    base = [text + " um" for text in texts]
    models = {"base": base, "tuned": texts[:improved] + base[improved:]}
    result = quorum_data.evaluate(test, models, group="recording", kind="text").to_dict()
    assert result["scores"][1]["outcome"] == outcome
    assert ("on these recordings" in result["conclusions"][0]) == (recordings < 6)


def test_terms_count_only_where_they_were_said():
    test = pd.DataFrame({"text": ["Siobhán dips it in celadon.", "Celadon is green in New York", "我住在北京"]})
    heard = ["siobhán dips it in sell it on", "salad is green in new old york celadon", "我住在北京"]
    terms = ["Siobhán", "celadon", "Celadon", "New York", "北京", "dip", "?"]
    result = quorum_data.evaluate(test, heard, kind="text", term=terms).to_dict()
    scores = result["models"][0]["terms"]
    assert [(term["term"], term["right"], term["count"], term["heard_as"]) for term in scores] == [
        ("celadon", 0, 2, "salad"), ("Siobhán", 1, 1, None), ("New York", 0, 1, "new old york celadon"),
        ("北京", 1, 1, None)]
    assert "model 2 of 5" in result["conclusions"][-1]
