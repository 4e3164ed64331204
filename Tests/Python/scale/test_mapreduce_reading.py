"""Reading a dataset in parts gives the columns, roles, notes and cells that one machine reads."""

import json
import random

import pandas
import pyarrow
import pyarrow.feather
import pytest

from support.mapreduce import Job, assert_same_report, mapreduce, measure_both_ways, without_paths, write_parts
from support.measure import measure

GROUPS = ("--checks", "leakage.group")


def both_ways(folder, *arguments):
    job = Job(folder / "job").start(*arguments, "--buckets", 2).finish()
    report = job.report()
    assert_same_report(report, measure(*arguments))
    return report, [header["step"] for header in job.rounds]


def roles(report):
    def named(role):
        return [each["column"] for each in role] if isinstance(role, list) else role["column"]

    return {name: named(role) for name, role in report["settings"]["columns"].items() if role}


def reviews(rows, start=0):
    generator = random.Random(start)
    words = "the a film plot was is very not good bad long dull and but".split()
    return pandas.DataFrame({
        "n": range(start, start + rows),
        "opinion": [" ".join(generator.choices(words, k=9)) for _ in range(rows)],
        "author": [generator.randrange(25) for _ in range(rows)],
        "sex": generator.choices("fm", k=rows),
        "label": generator.choices(["good", "bad"], k=rows),
    })


def supplied(folder, parts, *options, split="data"):
    """A job whose parts come in temporary files."""
    paths = [folder / f"temporary-{number}.arrow" for number in range(len(parts))]
    for part, path in zip(parts, paths, strict=True):
        pyarrow.feather.write_feather(pyarrow.Table.from_pandas(part, preserve_index=False), path)
    return Job(folder / "supplied", inputs=paths).start("--parts", f"{split}={len(parts)}", *options)


def test_typed_columns_get_their_roles_in_two_passes(tmp_path):
    train, test = reviews(150), reviews(60, start=150)
    train.loc[140:, "label"] = "Good "
    test["author"] = test["author"].astype(float)
    files = write_parts(tmp_path, {"train": train, "test": test}, parts=2)
    report, steps = both_ways(tmp_path, *files, "--checks", "none")
    assert roles(report) == {"label": "label", "text": "opinion", "id": "n", "groups": ["author"], "protected": ["sex"]}
    assert "'Good ' as 'good'" in report["notes"][0]
    # The third pass counts the rewritten cells. The checks would share it.
    assert steps == ["map", "map", "map"]


@pytest.mark.slow
def test_no_third_pass_is_made_if_no_cell_is_rewritten(tmp_path):
    files = write_parts(tmp_path, {"train": reviews(150), "test": reviews(60, start=150)}, parts=2)
    report, steps = both_ways(tmp_path, *files, "--checks", "none")
    assert report["reading"]["rewritten"] == {} and steps == ["map", "map"]


@pytest.mark.slow
def test_identifiers_are_distinct_across_parts(tmp_path):
    generator = random.Random(1)
    rows = 2400
    table = pandas.DataFrame({
        "size": [generator.random() for _ in range(rows)],
        "shuffled": generator.sample(range(rows), rows),
        "code": [f"PID-{generator.getrandbits(40):011x}" for _ in range(rows)],
        # These look like identifiers in every part and in the first rows.
        "restarts": [row % 1600 for row in range(rows)],
        "key": [f"K-{row % 1600:05}" for row in range(rows)],
    })
    report, _ = both_ways(tmp_path, *write_parts(tmp_path, {"train": table}), "--checks", "none")
    assert report["settings"]["compared_columns"] == ["size", "restarts", "key"]


@pytest.mark.slow
def test_one_part_decides_how_all_are_read(tmp_path):
    def table(rows, evidence):
        """Only the last row has the evidence."""
        return pandas.DataFrame({
            "amount": [f"{1 + row % 12}.{100 + row % 3}" for row in range(rows - 1)] + [evidence["amount"]],
            "day": [f"{1 + row % 12:02}/02/2024" for row in range(rows - 1)] + [evidence["day"]],
            "weight": [str(row % 12) for row in range(rows - 1)] + [evidence["weight"]],
            "height": [str(row % 15) for row in range(rows - 1)] + [evidence["height"]],
            "colour": ["?", "red"] * (rows // 2),
        })

    train = table(60, {"amount": "1.234,50", "day": "25/02/2024 10:30", "weight": "?", "height": "tall"})
    test = pandas.DataFrame({"amount": ["1100", "2101"], "day": ["2024-02-01", "2024-02-03"], "weight": ["1.0", "2.0"],
                             "height": ["1", "2"], "colour": ["?", "blue"]})
    groups = [word for column in train for word in ("--group", column)]
    checks, job = measure_both_ways(tmp_path, {"train": train, "test": test}, *GROUPS, *groups, "--time", "day",
                                    parts=2, buckets=1, suffix=".csv")
    assert checks["leakage.group"]["verdict"] == "fail"
    assert any("'height' holds numbers except for 'tall'" in note for note in job.report()["notes"])


@pytest.mark.slow
def test_keys_and_types_are_reconciled(tmp_path):
    def chat(number):
        return [{"role": "user", "content": f"question {number}"}, {"role": "assistant", "content": "answer"}]

    parts = {
        "train-0": [{"messages": chat(row), "score": row, "meta": {}, "note": None} for row in range(5)],
        "train-1": [{"score": 0.5, "messages": chat(9), "meta": {"user": 7}, "note": True, "late": 1}],
        "test-0": [{"Messages": chat(1), "score": 3, "meta": {"user": 7.0}}],
    }
    for name, rows in parts.items():
        (tmp_path / f"{name}.jsonl").write_text("".join(json.dumps(row) + "\n" for row in rows))
    report, _ = both_ways(tmp_path, "--train", tmp_path / "train-*", "--test", tmp_path / "test-*", *GROUPS,
                          "--group", "meta.user", "--group", "score")
    assert roles(report)["text"] == "messages.asked"
    assert report["checks"][0]["verdict"] == "fail"


@pytest.mark.slow
def test_partition_folders_can_divide_the_rows(tmp_path):
    for number, split in enumerate(["train", "Train", "test"]):
        (tmp_path / f"data/usage={split}").mkdir(parents=True)
        reviews(40 - number, start=100 * number).to_parquet(tmp_path / f"data/usage={split}/part.parquet")
    report, _ = both_ways(tmp_path, tmp_path / "data/*/part.parquet", *GROUPS)
    assert [(split["split"], split["rows"]) for split in report["inputs"]] == [("train", 79), ("test", 38)]


@pytest.mark.slow
@pytest.mark.parametrize("numbered", [True, False])
def test_origins_order_and_name_the_rows(tmp_path, numbered):
    table = reviews(90).assign(split=["train", "train", "test"] * 30)
    for number in range(3):
        table[30 * number:30 * number + 30].to_parquet(tmp_path / f"data-{number}.parquet", index=False)
    table["__quorum_file"] = [str(tmp_path / f"data-{row // 30}.parquet") for row in range(90)]
    if numbered:
        table["__quorum_row"] = [row % 30 for row in range(90)]
    # One part has two files in the wrong order, two share a file, and one has neither rows nor columns.
    pieces = [table[30:50], pandas.DataFrame(), table[50:60]]
    parts = [pandas.concat([table[60:], table[:30]]), *(reversed(pieces) if numbered else pieces)]
    report = supplied(tmp_path, parts, *GROUPS).finish().report()
    assert_same_report(report, without_paths(measure(tmp_path / "data-*.parquet", *GROUPS)))
    assert report["checks"][0]["examples"]


@pytest.mark.slow
def test_shuffled_rows_keep_their_order_unless_some_are_missing(tmp_path):
    table = reviews(60)[["author", "sex"]]
    table.to_parquet(tmp_path / "data.parquet")
    table = table.assign(__quorum_file=str(tmp_path / "data.parquet"), __quorum_row=range(60))
    options = ("--checks", "duplicates.exact,labels.agreement,stats.audio", "--text", "author")
    report = supplied(tmp_path, [table[1::2], table[::2]], *options).finish().report()
    assert_same_report(without_paths(report), without_paths(measure(tmp_path / "data.parquet", *options)))

    (tmp_path / "filtered").mkdir()
    report = supplied(tmp_path / "filtered", [table[3::2], table[::2]], "--checks", "none").finish().report()
    assert "ordered by part" in report["notes"][0]


def failure(job):
    """The error of the first task or merge that fails."""
    with pytest.raises(AssertionError) as raised:
        job.finish()
    message = str(raised.value).splitlines()[0]
    assert "temporary" not in message
    return message


@pytest.mark.slow
def test_a_bad_time_is_named_by_its_file_and_row(tmp_path):
    def part(file, rows, times):
        return pandas.DataFrame({"t": times, "__quorum_file": file, "__quorum_row": rows})

    parts = [part("s3://b/2.parquet", [0], ["never"]), part("s3://b/1.parquet", [3, 70], ["2024-01-01", "soon"])]
    assert "s3://b/1.parquet: row 70: 'soon' in column 't'" in failure(supplied(tmp_path, parts, "--time", "t"))


@pytest.mark.slow
def test_parts_must_have_the_same_columns(tmp_path):
    job = supplied(tmp_path, [reviews(3), reviews(3).drop(columns="sex")])
    assert "part 1 (data): there is no column 'sex', which part 0 (data) has" in failure(job)


@pytest.mark.slow
def test_a_part_must_not_change(tmp_path):
    job = supplied(tmp_path, [reviews(30)])
    mapreduce("merge", "--plan", job.plan, "--out", job.plan, *job.run_tasks())
    pyarrow.feather.write_feather(reviews(30)[::-1].reset_index(drop=True), job.inputs[0])
    assert "part 0 (data): its rows or their order differ" in failure(job)
    job.inputs[0].write_bytes(b"ARROW1 and nothing else")
    assert "part 0 (data): " in failure(job)


@pytest.mark.slow
def test_votes_are_recognised_but_not_measured(tmp_path):
    votes = pandas.DataFrame({"task": [1, 2, 3] * 2, "worker": list("aaabbb"), "label": list("xyxxyy")})
    votes["text"] = [f"this is the text of task number {task}" for task in votes["task"]]
    options = ("--checks", "labels.agreement,duplicates.near", "--text", "text")
    report = supplied(tmp_path, [votes[:3], votes[3:]], *options).finish().report()
    assert report["settings"]["votes"] == "columns 'task', 'worker' and 'label' of the file"
    summaries = {check["id"]: check["summary"] for check in report["checks"]}
    assert "only on one machine" in summaries["labels.agreement"]
    assert summaries["duplicates.near"].startswith("rows are answers")
