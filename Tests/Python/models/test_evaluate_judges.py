"""`quorum evaluate` on a judge's verdicts and people's labels, against pandas, scikit-learn and SciPy."""

import json
from itertools import permutations

import numpy as np
import pandas as pd
import pytest
from scipy import stats
from sklearn import metrics

from support.lifecycle import quorum
from support.python_package import quorum_data
from support.run_size import quick_or_whole


def chats(count=2000, seed=0, answers=("fail", "pass"), shares=(0.3, 0.7)):
    """Chats in random order, with a lenient judge that gives the last answer to 40 % of them unread."""
    dice = np.random.default_rng(seed)
    label = dice.choice(answers, count, p=shares)
    return pd.DataFrame({"id": [f"c{row}" for row in range(count)], "topic": dice.choice(["a", "<b>"], count),
                         "label": label, "prediction": np.where(dice.random(count) < 0.4, answers[-1], label)})


def corrected(data, predictions, **options):
    return quorum_data.evaluate(data, predictions, random_sample=True, **options)


def sampled(frame, count=200, **options):
    """The figures from a file with the first rows' labels, and a file with all verdicts."""
    return corrected(frame[["id", "label"]][:count], frame.drop(columns="label"), **options)


def overall(result, label="pass", figure="share"):
    [row] = [row for row in result.to_dict()["figures"]
             if row["column"] is None and row["figure"] == figure and row["label"] in (label, None)]
    return row


def width(row):
    return row["interval"][1] - row["interval"][0]


def stratified_mean(frame, values, count=200):
    means = values[:count].groupby(frame.prediction[:count]).mean()
    return (means * frame.prediction.value_counts(normalize=True)).sum()


def test_share_and_interval_equal_pandas_and_a_scipy_simulation():
    frame = chats()
    row, passed = overall(sampled(frame)), frame.label == "pass"
    assert row["value"] == pytest.approx(stratified_mean(frame, passed))
    assert row["judge"] == pytest.approx((frame.prediction == "pass").mean())
    assert row["interval"][0] < passed.mean() < row["interval"][1] < row["judge"]

    totals = passed[:200].sum()
    for seed, (verdict, undrawn) in enumerate(frame.prediction[200:].value_counts().items()):
        known = passed[:200][frame.prediction[:200] == verdict]
        totals += stats.betabinom.rvs(undrawn, known.sum() + 0.5, (~known).sum() + 0.5, size=10**5, random_state=seed)
    assert row["interval"] == pytest.approx(np.quantile(totals, [0.025, 0.975]) / len(frame), abs=0.001)


@pytest.mark.slow
def test_one_file_or_two_give_the_same_figures(tmp_path):
    frame = chats()
    expected = sampled(frame, slice="topic").figures.drop(columns="model")
    sparse = frame.assign(label=frame.label.where(frame.index < 200))
    separate = corrected(sparse.drop(columns="prediction"), frame[["id", "prediction"]][::-1], slice="topic")
    pd.testing.assert_frame_equal(separate.figures.drop(columns="model"), expected)

    sparse.rename(columns={"label": "human", "prediction": "verdict"}).to_csv(tmp_path / "all.csv", index=False)
    done = quorum("evaluate", tmp_path / "all.csv", "--label", "human", "--prediction", "verdict", "--random-sample",
                  "--slice", "topic", "--json", tmp_path / "out.json", "--html", tmp_path / "out.html")
    result = json.loads((tmp_path / "out.json").read_text())
    pd.testing.assert_frame_equal(pd.DataFrame(result["figures"]).drop(columns="model"), expected)
    assert result["warnings"] == []
    page = (tmp_path / "out.html").read_text()
    assert "&lt;b&gt;" in page and "<b>" not in page
    for text in (done.stdout, page):
        assert all(f"{100 * value:.1f} %" in text for value in expected.value)


@pytest.mark.slow
def test_slices_are_corrected_separately_and_need_20_labels():
    frame = chats()
    frame.loc[frame.index % 25 == 0, "topic"] = "rare"
    figures = sampled(frame, slice="topic").figures.query("label == 'pass'").set_index("slice")
    part = frame[frame.topic == "a"].reset_index()
    labeled = (part["index"] < 200).sum()
    assert (figures.rows["a"], figures.labeled["a"]) == (len(part), labeled)
    assert figures.value["a"] == pytest.approx(stratified_mean(part, part.label == "pass", labeled))
    assert figures.labeled["rare"] == 8 and pd.isna(figures.value["rare"]) and figures.judge["rare"] > 0
    assert "takes 20 labeled rows" in repr(sampled(frame, 19))


@pytest.mark.slow
@pytest.mark.parametrize(("figure", "values", "kind"), [
    ("mean", {1: 1, 2: 2, 3: 3, 4: 4, 10: 10}, "rating"),
    ("win_rate", {"model_b": 0, "tie": 0.5, "model_a": 1}, None),
])
def test_mean_rating_and_win_rate(figure, values, kind):
    frame = chats(answers=list(values), shares=None)
    result = sampled(frame, kind=kind)
    row = overall(result, None, figure)
    assert row["value"] == pytest.approx(stratified_mean(frame, frame.label.map(values)))
    assert row["judge"] == pytest.approx(frame.prediction.map(values).mean())
    assert row["interval"][0] < frame.label.map(values).mean() < row["interval"][1] < row["judge"]
    assert result.figures.query("figure == 'share'").value.sum() == pytest.approx(1)


@pytest.mark.slow
def test_numbers_in_a_csv_file_are_ratings_if_the_column_is_named_so(tmp_path):
    frame = chats(answers=(1, 2, 3), shares=None)
    frame["label"] = frame.label.where(frame.index < 200)
    for name in ("label", "rating"):
        frame.rename(columns={"label": name}).to_csv(tmp_path / f"{name}.csv", index=False)
    classes, ratings = (corrected(tmp_path / name, frame.prediction) for name in ("label.csv", "rating.csv"))
    assert "kind='rating' gives their mean" in classes.to_dict()["notes"][-1]
    assert overall(ratings, None, "mean")["value"] == pytest.approx(stratified_mean(frame, frame.label))


@pytest.mark.slow
def test_intervals_cover_the_true_share():
    """Each slice is a population of its own, with another pass rate."""
    rates = np.linspace(0.02, 0.98, quick_or_whole(200, 1000))
    frame = pd.concat(chats(200, seed, shares=(1 - rate, rate)).assign(topic=f"t{seed}")
                      for seed, rate in enumerate(rates)).sort_index(kind="stable")
    frame = frame.assign(id=frame.topic + frame.id).reset_index(drop=True)
    truth = (frame.label == "pass").groupby(frame.topic).mean()
    rows = sampled(frame, 40 * len(rates), slice="topic").figures.query("label == 'pass' and column == 'topic'")
    covered = sum(low <= truth[topic] <= high for topic, (low, high) in zip(rows.slice, rows.interval, strict=True))
    assert len(rows) == len(rates) and covered >= stats.binom.ppf(0.01, len(rates), 0.95)


@pytest.mark.slow
def test_a_sample_of_only_passes_does_not_prove_that_all_pass():
    row = overall(sampled(chats(shares=(0, 1)), 100))
    assert row["value"] == 1 and row["interval"] == pytest.approx([0.965, 1], abs=0.002)


@pytest.mark.slow
def test_no_figure_unless_the_sample_is_declared_random():
    frame = chats()
    with pytest.warns(quorum_data.QuorumWarning, match="1,800 surplus"):
        result = quorum_data.evaluate(frame[["id", "label"]][:200], frame[["id", "prediction"]]).to_dict()
    assert result["figures"] == [] and "add random_sample=True" in result["notes"][-1]
    complete = quorum_data.evaluate(frame[["id", "label"]], frame[["id", "prediction"]]).to_dict()
    assert "random" not in str(complete["notes"])


@pytest.mark.slow
@pytest.mark.parametrize("column", ["prediction", "topic"])
def test_a_declared_sample_that_is_plainly_not_random_is_reported(column):
    frame = chats().sort_values(column, kind="stable")
    with pytest.warns(quorum_data.QuorumWarning, match=f"does not look random.*'{column}' is"):
        result = sampled(frame, slice="topic")
    assert "does not look random" in result.to_dict()["conclusions"][0]


@pytest.mark.slow
def test_drawn_rows_without_a_label_widen_the_interval():
    frame = chats(shares=(0.5, 0.5))
    truth = (frame.label == "pass").mean()
    with pytest.warns(quorum_data.QuorumWarning, match="without a label, which widen"):
        row = overall(sampled(frame.assign(label=frame.label.where(frame.label == frame.prediction))))
    assert row["interval"][0] < truth < row["value"] - 0.1


@pytest.mark.slow
def test_a_judge_that_stopped_early_is_not_used():
    frame = chats()
    with pytest.warns(quorum_data.QuorumWarning, match="1,500, so the figures rest on people's labels alone"):
        row = overall(sampled(frame.assign(prediction=frame.prediction.where(frame.index < 500))))
    assert not row["uses_judge"] and row["value"] == pytest.approx((frame.label[:200] == "pass").mean())


@pytest.mark.slow
def test_whole_groups_widen_the_interval():
    frame = chats(400).loc[np.repeat(range(400), 5)].rename(columns={"id": "conversation_id"}).reset_index(drop=True)
    frame["id"] = frame.index
    data, verdicts = frame[["id", "conversation_id", "label"]][:200], frame.drop(columns="label")
    grouped, single = (overall(corrected(data, verdicts, ignore_groups=ignored)) for ignored in (False, True))
    assert grouped["value"] == single["value"] and width(grouped) / width(single) == pytest.approx(5**0.5, rel=0.1)


@pytest.mark.slow
def test_bad_input_is_refused_with_its_place():
    frame = chats(answers=("1", "2", "3"), shares=None)
    with pytest.raises(quorum_data.CommandError, match="no column 'theme' for all judged rows"):
        sampled(frame, slice="theme")
    with pytest.raises(quorum_data.CommandError, match="needs one label or rating"):
        sampled(frame, kind="text")
    frame.loc[1234, "prediction"] = "unsure"
    with pytest.raises(quorum_data.CommandError, match='row 1234 is "unsure"'):
        sampled(frame, kind="rating")


@pytest.mark.slow
@pytest.mark.parametrize("classes", [3, 12])
def test_recall_and_confusion_equal_scikit_learn(classes):
    frame = chats(600, answers=[f"Class {number:02}" for number in range(classes)], shares=None)
    result = quorum_data.evaluate(frame[["id", "label"]], frame.prediction.str.upper())
    assert result.recall.recall.tolist() == pytest.approx(
        metrics.recall_score(frame.label, frame.prediction, average=None))
    matrix = result.confusion.pivot_table(index="label", columns="prediction", values="rows", fill_value=0)
    assert (matrix.to_numpy() == metrics.confusion_matrix(frame.label, frame.prediction)).all()
    assert ("Most frequent error" in result.to_html()) == (classes == 12)


@pytest.mark.slow
@pytest.mark.parametrize("layout", ["wide", "long"])
def test_several_peoples_answers_give_labels_and_agreement(layout):
    frame, dice = chats(), np.random.default_rng(1)
    flipped = frame.label[:200].map({"pass": "fail", "fail": "pass"})
    people = pd.DataFrame({f"rater_{n}": flipped.where(dice.random(200) < 0.1, frame.label[:200]) for n in range(3)})
    data = people.assign(id=frame.id)
    if layout == "long":
        data = data.melt("id", var_name="worker", value_name="label")
    result = corrected(data, frame[["id", "prediction"]])
    assert overall(result)["value"] == pytest.approx(stratified_mean(frame, people.mode(axis=1)[0] == "pass"))

    [row] = result.to_dict()["agreement"]
    person = np.mean([metrics.accuracy_score(people[one], people[other]) for one, other in permutations(people, 2)])
    judge = np.mean([metrics.accuracy_score(people[one], frame.prediction[:200]) for one in people])
    assert [row[key] for key in ("tasks", "person", "judge", "difference")] == pytest.approx(
        [200, person, judge, judge - person])
    assert quorum_data.evaluate(data, frame[["id", "prediction"]][:200]).to_dict()["agreement"] == [row]


@pytest.mark.slow
def test_a_models_labels_are_no_sample(tmp_path):
    frame = chats(300).assign(label_source=["people"] * 100 + ["model"] * 200)
    frame.to_csv(tmp_path / "export.csv", index=False)
    done = quorum("evaluate", tmp_path / "export.csv", "--prediction", "prediction", "--random-sample")
    assert done.returncode == 2 and "'label_source' is 'model' in 200 of the labeled rows" in done.stderr
    frame.loc[100:, "label"] = None
    assert overall(corrected(frame.drop(columns="prediction"), frame[["id", "prediction"]]))["labeled"] == 100


@pytest.mark.slow
def test_one_table_can_hold_the_labels_and_the_verdicts():
    frame = chats()
    table = frame.assign(human=frame.label[:200]).drop(columns="label").rename(columns={"prediction": "verdict"})
    result = quorum_data.evaluate(table, label="human", prediction="verdict", random_sample=True, slice="topic")
    assert overall(result)["value"] == pytest.approx(stratified_mean(frame, frame.label == "pass"), abs=1e-4)
    with pytest.raises(TypeError, match="pass the predictions"):
        quorum_data.evaluate(table, label="human")


@pytest.mark.slow
def test_slice_that_the_verdicts_lack_comes_from_the_file_of_all_rows():
    frame = chats()
    verdicts = frame[["id", "prediction"]]
    with pytest.raises(quorum_data.CommandError, match="the file of all rows"):
        corrected(frame[["id", "label"]][:200], verdicts, slice="topic")
    whole = frame[["id", "topic"]].assign(human=frame.label[:200])
    figures = corrected(whole, verdicts, label="human", slice="topic").to_dict()["figures"]
    assert {row["column"] for row in figures} == {None, "topic"}
