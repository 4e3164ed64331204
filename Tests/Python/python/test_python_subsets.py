"""`measure`, `clean` and `init` on collections of subsets, and on folders whose reading is doubtful."""

import pickle
from pathlib import Path

import pandas as pd
import pytest

from support.python_package import TRAIN, quorum_data
from support.subset_folders import CHECKS, shop_frames, tickets, write_doubtful, write_edited_shops, write_shops

SHOPS = ["bakery", "florist", "grocer"]
LEAK, DUPLICATES = "leakage.exact_overlap", "duplicates.exact"


@pytest.fixture(autouse=True)
def in_temporary_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture
def shops():
    return write_shops(Path("shops"))


def measure(*data, **options):
    return quorum_data.measure(*data, checks=CHECKS, **options)


def places(rows):
    return list(zip(rows["split"], rows["position"], strict=True))


def test_a_collection_has_a_report_with_flagged_rows_for_each_subset(shops):
    report = measure(shops)
    assert {name: (own.verdict, bool(own)) for name, own in report.subsets.items()} == {
        "bakery": ("pass", True), "florist": ("warn", True), "grocer": ("fail", False)}
    assert (report.verdict, bool(report), report.splits) == ("fail", False, {"train": 122, "test": 33})
    assert (report.proposal, report.doubts) == (None, [])
    assert places(report.subsets["florist"][DUPLICATES].surplus) == [("train", 40), ("train", 41)]
    assert places(report.subsets["grocer"][LEAK].surplus) == [("test", 10), ("test", 11), ("test", 12)]
    assert report.subsets["bakery"][LEAK].rows.empty
    assert (report[LEAK].subset, report.problems[0].subsets) == ("grocer", ["grocer"])
    with pytest.raises(TypeError, match=r"listed in report\.subsets"):
        _ = report[LEAK].rows
    assert measure(pd.DataFrame(TRAIN)).subsets == {}


@pytest.mark.slow
def test_a_collection_prints_a_line_for_each_subset(shops):
    report = measure(shops)
    assert repr(report).splitlines()[:4] == [
        "FAIL  Subsets: 1 failed, 1 warned, 1 passed. Rows: train 122, test 33.",
        "  pass    bakery   train 40, test 10",
        "  warn    florist  train 42, test 10; duplicates.rows",
        "  fail    grocer   train 40, test 13; leakage.copies",
    ]
    assert "note  Across: No held-out row has the same input" in repr(report)
    assert repr(report.subsets["grocer"]).startswith("FAIL  Checks: 1 failed, 1 passed. Rows: train 40, test 13.")
    assert all(f">{name}</code>" in report._repr_html_() for name in SHOPS)


@pytest.mark.slow
def test_subsets_are_chosen_by_name_or_glob(shops):
    assert list(measure(shops, subset="*er*").subsets) == ["bakery", "grocer"]
    assert list(measure(shops, subset=["florist", "grocer"]).subsets) == ["florist", "grocer"]
    grocer = measure(shops, subset="grocer")
    assert not grocer.subsets and len(grocer[LEAK].surplus) == 3
    with pytest.raises(quorum_data.CommandError, match="did you mean 'grocer'"):
        measure(shops, subset="grocr")


@pytest.mark.slow
def test_names_with_several_parts_keep_their_rows_apart():
    for year in ("2023", "2024"):
        write_shops(Path("shops", year), {"grocer": shop_frames()["grocer" if year == "2024" else "bakery"]})
    report = measure("shops/{subset}/{subset2}/{split}.csv")
    assert [len(own[LEAK].surplus) for own in report.subsets.values()] == [0, 3]


@pytest.mark.slow
def test_a_failure_names_every_subset_and_the_line_that_accepts_it(shops):
    frames = shop_frames()
    pd.concat([frames["bakery"]["test"], frames["bakery"]["train"][:3]]).to_csv(shops / "bakery/test.csv", index=False)
    report = measure(settings={"data": "shops/{subset}/{split}.csv"})
    assert [reason.split(":")[0] for reason in report.failures[LEAK].split("; ")] == ["bakery", "grocer"]
    with pytest.raises(AssertionError, match='to accept: - {subset: "bakery", check: leakage'):
        quorum_data.testing.assert_passes(report)


@pytest.mark.slow
def test_the_settings_of_each_subset_apply():
    report = measure(settings=write_edited_shops(Path("shops")))
    assert [own.verdict for own in report.subsets.values()] == ["fail", "pass", "fail"]
    assert "accepted  florist: duplicates.exact: Both were sent twice." in repr(report)


@pytest.mark.slow
def test_subsets_that_train_one_model_are_checked_together(shops):
    frames = shop_frames()
    test = pd.concat([frames["bakery"]["test"], frames["florist"]["train"][9:12]])
    test.to_csv(shops / "bakery/test.csv", index=False)
    settings = {"data": "shops/{subset}/{split}.csv", "subset": ["bakery", "florist"]}
    assert measure(settings=settings)
    report = measure(settings=settings | {"together": True})
    assert not report and all(report.subsets.values())
    assert report.together[0][LEAK].verdict == "fail"


@pytest.mark.slow
def test_an_unreadable_subset_is_an_error_that_has_the_report_of_the_others(shops):
    (shops / "bakery/test.csv").write_text("text,label\n")
    with pytest.raises(quorum_data.CommandError, match="bakery/test.csv") as caught:
        measure("shops/{subset}/{split}.csv")
    report = caught.value.report
    assert list(report.subsets) == ["florist", "grocer"] and not report
    assert "1 unreadable" in repr(report) and len(report.subsets["grocer"][LEAK].surplus) == 3
    with pytest.raises(ValueError, match="incomplete"):
        report.save_baseline("baseline.json")


@pytest.mark.slow
@pytest.mark.parametrize("form", ["report", "baseline"])
def test_a_baseline_covers_all_subsets(shops, form):
    earlier = measure(shops)
    if form == "baseline":
        earlier.save_baseline("baseline.json")
        earlier = "baseline.json"
    same = measure(shops, compare=earlier, fail_on="new")
    assert same and not same.changes
    assert measure(shops, subset="grocer", compare=earlier, fail_on="new")
    tickets("fewer", 40).assign(extra=1).to_csv(shops / "bakery/train.csv", index=False)
    write_shops(shops, {"tailor": {"train": tickets("a", 40), "test": tickets("b", 10)}})
    changed = measure("shops/{subset}/{split}.csv", compare=earlier, fail_on="new")
    assert "'tailor' is new" in changed.changes["changes.rows"].summary
    assert changed.changes["changes.columns"].subset == "bakery"
    assert "changes.columns" in changed.subsets["bakery"].changes and not changed.subsets["grocer"].changes


def test_clean_writes_each_subset_and_lists_the_changes(shops):
    cleaned = quorum_data.clean(shops, out="clean")
    assert repr(cleaned) == "<CleanResult: 3 subsets with 150 rows; 5 dropped, 0 moved>"
    assert list(zip(cleaned.changes["subset"], cleaned.changes["position"], strict=True)) == [
        ("florist", 40), ("florist", 41), ("grocer", 5), ("grocer", 6), ("grocer", 7)]
    train, test = cleaned.subsets["grocer"]
    assert (train, len(pd.read_csv(train)), len(pd.read_csv(test))) == (Path("clean/grocer/train.csv"), 37, 13)
    assert places(cleaned.subsets["florist"].changes) == [("train", 40), ("train", 41)]
    assert cleaned.subsets["bakery"].changes.empty
    with pytest.raises(TypeError, match=r"\.subsets\['bakery'\]"):
        train, test = cleaned
    assert measure("clean", subset="*").verdict == "pass"


@pytest.mark.slow
def test_the_repair_that_a_report_offers_runs(shops):
    settings = {"data": "shops/{subset}/{split}.csv"}
    call = 'quorum_data.clean(divide=False, settings=settings, subset=\'*er*\', out="clean")'
    assert call in measure(settings=settings, subset="*er*").to_markdown()
    cleaned = quorum_data.clean(divide=False, settings=settings, subset="*er*", out="clean")
    assert list(cleaned.subsets) == ["bakery", "grocer"]


@pytest.mark.slow
def test_init_describes_the_subsets(shops):
    assert "shops/{subset}/{split}.csv" in quorum_data.init(shops, out="quorum.yaml")
    assert list(measure(settings="quorum.yaml").subsets) == SHOPS
    quorum_data.init(shops, subset="*er*", out="two.yaml")
    assert list(measure(settings="two.yaml").subsets) == ["bakery", "grocer"]


@pytest.mark.slow
def test_a_doubtful_report_opens_with_its_proposal_and_questions():
    report = measure(write_doubtful(Path("desk")))
    assert [doubt["files"] for doubt in report.doubts] == [["desk/<b>agents.csv"]]
    assert report.proposal["skip"] in ("desk/<b>agents.csv", ["desk/<b>agents.csv"]) and not report
    text, html = repr(report), report._repr_html_().partition("<details>")[0]
    steps = ["Check the reading first", "skip:", "would be this example", "Please check:", "If that is right",
             "leakage.copies", "settings=report.proposal"]
    for shown in (text, html):
        assert sorted(steps, key=shown.index) == steps
        assert "reading.choices" not in shown
    assert "<b>" not in html and report.problems[0].advice not in html
    assert pickle.loads(pickle.dumps(report.proposal)) == report.proposal


def test_settings_accept_the_proposal_with_or_without_its_folder():
    folder = write_doubtful(Path("desk"))
    report = measure(folder)
    edited = report.proposal | {"label": "label"}
    for confirmed in (measure(settings=report.proposal), measure(folder, settings=edited)):
        assert (confirmed.doubts, confirmed.splits, confirmed[LEAK].verdict) == ([], report.splits, "fail")
    train, _ = quorum_data.clean(folder, settings=edited, keep="test", out="clean")
    assert len(pd.read_csv(train)) == 37
    # Other data replaces that of the proposal, as it does in any settings.
    assert measure(folder / "test.csv", settings=edited).splits == {"data": 13}


@pytest.mark.slow
def test_a_doubt_about_a_collection_is_one_about_each_subset():
    write_shops(Path("seeds"), dict.fromkeys(["first", "second"], shop_frames()["bakery"]))
    report = measure("seeds")
    assert report.doubts and all(own.proposal == report.proposal for own in report.subsets.values())
    confirmed = measure(settings=report.proposal)
    assert not confirmed.doubts and list(confirmed.subsets) == ["first", "second"]
    with pytest.warns(quorum_data.QuorumWarning, match="check the reading: .* versions of the same examples"):
        quorum_data.clean("seeds", out="clean")
