"""A data set from elsewhere is checked, cleaned and corrected, and its files stay no longer than promised."""

import base64
import io
import json
import subprocess
import urllib.request
from datetime import timedelta
from urllib.parse import quote

import pandas
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from support.data_checks import HEADER, SEEDS, SHOPS, TEST, TRAIN, DataCheck, as_csv, table, write_files, zipped
from support.gate import sentence
from support.histories.clock import Clock
from support.pictures import encoded, scene
from support.program import quorum_binary
from support.server import PASSWORD, wait_for
from support.site import running_site


def result(check: DataCheck, path: str) -> bytes:
    headers = {"Authorization": f"Bearer {check.admin.token}"}
    request = urllib.request.Request(f"{check.admin.base}{check.root}/results/{quote(path)}", headers=headers)
    with urllib.request.urlopen(request) as response:
        return response.read()


def answer_all(client, project: int, label: str) -> None:
    while served := client.call("POST", f"/api/v1/projects/{project}/assignments"):
        client.call("POST", f"/api/v1/assignments/{served['assignment']['id']}/annotation", {"answer": label})


def test_cleaning_can_keep_the_test_split_and_names_no_path_of_the_server(site):
    check = DataCheck(site.lead, {"train [1].csv": as_csv(TRAIN), "test.csv": as_csv(TEST)})
    cleaned = check.run(keep_test=True)["outcome"]["cleaned"]
    assert (cleaned["dropped"], cleaned["rows"]) == (3, {"train": 29, "test": 12})
    assert result(check, "clean/test.csv").decode().replace('"', "") == as_csv(TEST).decode()
    for name in ("report.json", "report.html", "findings.json", "clean/changes.csv"):
        assert str(site.data).encode() not in result(check, name)
    leak = json.loads(result(check, "findings.json"))["checks"]["leakage.exact_overlap"]
    assert leak["splits"] == {"train": 2, "test": 2}
    assert [(row["file"], row["row"]) for row in leak["examples"][1]] == [("train [1].csv", 1), ("test.csv", 1)]


@pytest.mark.slow
@pytest.mark.parametrize("names", [("train.jsonl", "test.jsonl"), ("all.jsonl", "all.jsonl")])
def test_embedded_pictures_are_compared_but_no_path_is_opened(site, tmp_path, names):
    def url(picture) -> str:
        return "data:image/png;base64," + base64.b64encode(encoded(picture)).decode()

    scene(2).save(tmp_path / "private.png")
    splits = {"train": [url(scene(1)), str(tmp_path / "private.png")], "test": [url(scene(1).reduce(2)), url(scene(2))]}
    files = dict.fromkeys(names, b"")
    for name, (split, cells) in zip(names, splits.items(), strict=True):
        files[name] += "".join(json.dumps({"image": cell, "split": split}) + "\n" for cell in cells).encode()
    check = DataCheck(site.lead, files)
    check.run()
    checks = {each["id"]: each for each in json.loads(result(check, "report.json"))["checks"]}
    assert checks["stats.pictures"]["values"]["problems"] == [{"problem": "elsewhere", "pictures": 1}]
    assert len(checks["leakage.pictures"]["examples"]) == 1 and checks["leakage.exact_overlap"]["verdict"] == "pass"


def semicolons(rows) -> bytes:
    """As a German spreadsheet writes it, with an empty row in between."""
    lines = [";".join(f'"{cell}ä"' if ";" in cell else cell for cell in row) for row in [HEADER, *rows]]
    return "\r\n".join([*lines[:3], ";;;", *lines[3:]]).encode("windows-1252")


def json_lines(rows) -> bytes:
    """With numbers as labels, uneven spaces and a member that only one row has."""
    records = [{"text": text, "label": int(label == "yes")} | ({"x": {"label": 1.0}} if note else {})
               for _, text, label, note in rows]
    return "".join(json.dumps(record, separators=(" ,", ":  ")) + "\n" for record in records).encode()


@pytest.mark.parametrize("name, write, answer", [("a.csv", semicolons, "yes"), ("a.jsonl", json_lines, "1")])
def test_a_corrected_file_differs_only_in_the_settled_label(site, name, write, answer):
    check = DataCheck(site.lead, {name: write(TRAIN)})
    outcome = check.run()["outcome"]
    assert (outcome["doubted_rows"], outcome["doubted_tasks"]) == (2, 1)
    project = check.ask()
    assert check.correct()["corrected"]["changed"] == 0
    answer_all(site.lead, project, answer)
    corrected = check.correct()["corrected"]
    # With its new label, the conflicting row is a second duplicate.
    assert corrected.pop("cleaned")["dropped"] == 2
    assert corrected == {"files": [f"corrected/{name}"], "converted": [], "settled": 1, "changed": 1}
    assert result(check, f"corrected/{name}") == write([*TRAIN[:31], ["31", TRAIN[31][1], "yes", ""]])


@pytest.mark.slow
def test_a_corrected_file_that_is_written_anew_keeps_its_semicolons(site):
    """In a file with commas, `59,273` would be a thousand times as much."""
    content = "id;text;label;weight\n" + "".join(f"{n};{text};{label};59,273\n" for n, text, label, _ in TRAIN)
    check = DataCheck(site.lead, {"a.csv": content.encode("utf-16")})
    check.run(text="text")
    answer_all(site.lead, check.ask(), "yes")
    assert check.correct()["corrected"]["converted"] == ["corrected/a.csv"]
    corrected = pandas.read_csv(io.BytesIO(result(check, "corrected/a.csv")), sep=";", decimal=",")
    assert set(corrected["weight"]) == {59.273}


@pytest.mark.slow(release=True)
def test_people_see_the_names_of_parquet_classes_and_the_file_gets_their_numbers(site):
    features = {"info": {"features": {"label": {"_type": "ClassLabel", "names": ["bad", "good"]}}}}
    labels = [int(row[2] == "yes") for row in TRAIN]
    columns = {"text": [row[1] for row in TRAIN], "label": labels}
    uploaded = pa.table(columns, metadata={"huggingface": json.dumps(features)})
    pq.write_table(uploaded, file := io.BytesIO())
    check = DataCheck(site.lead, {"a.parquet": file.getvalue()})
    check.run()
    answer_all(site.lead, check.ask(), "bad")
    check.correct()
    corrected = pq.read_table(io.BytesIO(result(check, "corrected/a.parquet")))
    assert corrected.to_pydict() == uploaded.to_pydict() | {"label": [*labels[:3], 0, *labels[4:]]}
    assert json.loads(corrected.schema.metadata[b"huggingface"]) == features


@pytest.mark.slow
def test_bad_files_and_choices_are_explained(site):
    check = DataCheck(site.lead, {"a.parquet": b"not a table"})
    for name, message in [("a.parquet", "already has a file"), ("b/c.csv", "plain name"), ("b.wav", "not a supported")]:
        with pytest.raises(AssertionError, match=message):
            check.add(name, b"text\nA\n")
    with pytest.raises(AssertionError, match="at least one of the uploaded"):
        check.run(files=[{"name": "other.csv", "split": "train"}])
    with pytest.raises(AssertionError, match="no likely wrong labels"):
        check.ask()
    failed = check.run()
    assert failed["state"] == "failed" and failed["failure"].startswith("a.parquet: ")


def test_files_are_private_and_go_when_they_expire_or_their_project_or_owner_is_erased(tmp_path):
    clock = Clock(tmp_path / "clock")
    with running_site(tmp_path / "data", environment=clock.environment) as site:
        site.lead.call("POST", "/api/v1/users", {"name": "eve", "password": PASSWORD, "role": "admin"})
        eve = site.visitor.log_in("eve")
        files = {"a.csv": as_csv(TRAIN)}
        idle, linked, _ = DataCheck(site.lead, files), DataCheck(site.lead, files), DataCheck(eve, files)
        with pytest.raises(AssertionError, match="404"):
            eve.call("GET", idle.root)
        linked.run()
        root = f"/api/v1/projects/{linked.ask()}"

        def wait_until_only(*checks: DataCheck) -> None:
            kept = lambda: {int(path.name.split("-")[1]) for path in (site.data / "checks").iterdir()}  # noqa: E731
            wait_for(lambda: kept() == {check.id for check in checks}, "the sweep")

        subprocess.run([quorum_binary(), "erase", "--data", site.data, "--user", "eve", "--yes"], check=True)
        clock.advance(timedelta(minutes=2))
        wait_until_only(idle, linked)
        clock.advance(timedelta(days=8))
        wait_until_only(linked)
        lead = site.visitor.log_in("lead")
        [source] = lead.call("GET", f"{root}/sources")["sources"]
        lead.call("POST", f"{root}/erasures", {"source": source["id"], "confirm": True})
        clock.advance(timedelta(minutes=2))
        wait_until_only()


def run_with_settings(admin, settings, files=None, **options):
    uploads = {"rules.yaml": settings.encode(), "a.csv": as_csv(TRAIN), "b.csv": as_csv(TEST)}
    check = DataCheck(admin, uploads | (files or {}))
    tables = [{"name": name, "split": "train"} for name in check.names if name.endswith(".csv")]
    return check, check.run(files=tables, settings_file="rules.yaml", **options)


@pytest.mark.slow
def test_a_settings_file_names_the_uploaded_files_and_their_rules(site):
    admin = site.lead
    settings = """
        train: data/a.csv
        test: /home/ann/b.*
        lexicon: words.txt
        columns: {id: {max: 110}}
        accept: [{check: leakage.exact_overlap, size: 2, reason: Known.}]
    """
    check, state = run_with_settings(admin, settings, {"words.txt": b"rude: zounds\n"}, drop_violations=True)
    report = admin.call("GET", f"{check.root}/results/report.json")
    verdicts = {each["id"]: each["verdict"] for each in report["checks"]}
    assert [(split["split"], split["path"]) for split in report["inputs"]] == [("train", "a.csv"), ("test", "b.csv")]
    assert (verdicts["rules.range"], verdicts["leakage.exact_overlap"]) == ("fail", "pass")
    # One row breaks the rule. The two accepted copies stay.
    assert state["outcome"]["cleaned"]["rows"]["test"] == len(TEST) - 1


@pytest.mark.parametrize("key", ["test", "reference", "lexicon", "compare"])
def test_paths_in_a_settings_file_reach_only_the_uploads(site, tmp_path, key):
    admin = site.lead
    (tmp_path / "secret.csv").write_bytes(as_csv(TEST))
    for path in (tmp_path / "secret.csv", "../" * 12 + str(tmp_path / "secret.csv"), "../check.json", ".."):
        check, state = run_with_settings(admin, f"{key}: {path}")
        assert state["state"] == "failed" and "is not among the uploaded files" in state["failure"]
        admin.call("DELETE", check.root)


@pytest.mark.slow
def test_an_archive_adds_its_tables_and_names_its_other_members(site):
    members = {"data/train/0.csv": as_csv(TRAIN), "data/test/0.csv": as_csv(TEST), "data/README.md": b"# Data"}
    check = DataCheck(site.lead, {"data.zip": zipped(members)})
    state = site.lead.call("GET", check.root)
    check.names = [file["name"] for file in state["files"]]
    assert (check.names, state["unread"]) == (["test-0.csv", "train-0.csv"], ["data/README.md"])
    assert check.run()["outcome"]["cleaned"]["rows"]["test"] == len(TEST) - 2

    for content, problem in (zipped({"a.md": b"a"}), "has no table"), (zipped(members)[:200], "422.*more.zip"):
        with pytest.raises(AssertionError, match=problem):
            check.add("more.zip", content)
    with pytest.raises(AssertionError, match="already has a file"):
        check.add("more.zip", zipped({"a.csv": as_csv(TEST), "train-0.csv": as_csv(TEST)}))
    assert site.lead.call("GET", check.root)["files"] == state["files"]
    site.lead.call("DELETE", check.root)


@pytest.mark.slow
def test_a_misspelt_label_is_shown_as_the_file_has_it(site):
    check = DataCheck(site.lead, {"train.csv": as_csv([*TRAIN, ["32", "One more row to label", "Yes", ""]])})
    check.run()
    examples = json.loads(result(check, "findings.json"))["checks"]["integrity.values"]["examples"]
    assert [row["label"] for (row,) in examples] == ["Yes"]
    site.lead.call("DELETE", check.root)


@pytest.mark.slow_variants
@pytest.mark.parametrize("extension", ["csv", "jsonl", "parquet"])
def test_cleaning_unifies_labels_and_drops_empty_texts_but_not_in_a_kept_split(site, extension):
    def encode(rows) -> bytes:
        frame = pandas.DataFrame(rows, columns=["text", "label"])
        if extension == "parquet":
            return frame.to_parquet()
        text = frame.to_csv(index=False) if extension == "csv" else frame.to_json(orient="records", lines=True)
        return text.encode()

    def cleaned(split: str) -> list:
        read = {"csv": pandas.read_csv, "parquet": pandas.read_parquet}.get(
            extension, lambda file: pandas.read_json(file, lines=True))
        return read(io.BytesIO(result(check, f"clean/{split}.{extension}"))).values.tolist()

    train = [row[1:3] for row in TRAIN[:30]] + [[":)", "yes"], ["👍", "yes"]]
    test = [[TEST[2][1], "NO"]] + [row[1:3] for row in TEST[3:]]
    faulty = [[train[0][0], "No"], *train[1:], ["", "yes"], ["  ", "no"]]
    check = DataCheck(site.lead, {f"train.{extension}": encode(faulty), f"test.{extension}": encode(test)})
    check.run(drop_empty=True, unify_labels=True, keep_test=True)
    assert (cleaned("train"), cleaned("test")) == (train, test)
    assert result(check, "clean/changed-labels.csv").replace(b'"', b"").decode().split()[1:] == [
        f"train.{extension},0,No,no"]


@pytest.mark.slow
def test_a_row_with_other_inputs_is_kept_without_its_text(site):
    rows = [f"{20 + n},{n * 37 % 101},{row[1] if n else ''},{row[2]}\n" for n, row in enumerate(TRAIN[:30])]
    check = DataCheck(site.lead, {"train.csv": "".join(["age,income,comment,label\n", *rows]).encode()})
    assert check.run(drop_empty=True)["outcome"]["cleaned"]["dropped"] == 0


@pytest.fixture
def upload(site):
    """Uploads files as one archive. Earlier checks are deleted, since a user can keep only 20."""
    for earlier in site.lead.call("GET", "/api/v1/data-checks")["checks"]:
        site.lead.call("DELETE", f"/api/v1/data-checks/{earlier['id']}")
    return lambda members: DataCheck(site.lead, {"upload.zip": zipped(members)})


def measured_with_download(check: DataCheck, members: dict[str, bytes], folder) -> dict:
    """The report of the command line for the user's own files and the description that they have downloaded."""
    write_files(folder, members | {"quorum.yaml": result(check, "quorum.yaml")})
    command = [quorum_binary(), "measure", "--settings", "quorum.yaml", "--json", "-"]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), done.stdout + done.stderr
    return json.loads(done.stdout)


def essence(report: dict) -> tuple:
    inputs = [(each.get("subset"), each["split"], each["sha256"]) for each in report["inputs"]]
    roles = [(each["role"], each["column"]) for each in report["reading"]["roles"]]
    return inputs, roles, [(each["id"], each["severity"], each.get("subsets")) for each in report["problems"]]


@pytest.mark.slow
def test_subsets_are_checked_cleaned_and_accepted_each_by_itself(site, upload, tmp_path):
    check = upload(SHOPS)
    cleaned = check.run_as_folder()["outcome"]["cleaned"]
    report = check.report()
    assert {name: each["verdict"] for name, each in report["subsets"].items()} == {
        "de": "fail", "fr": "pass", "it": "fail"}
    assert "doubts" not in report and cleaned["dropped"] == 4
    assert result(check, "clean/de/train.csv") == table(range(1000, 1058))
    assert result(check, "clean/de/test.csv") == SHOPS["shops/de/test.csv"]
    for name in ("report.json", "report.html", "findings.json", "quorum.yaml", *cleaned["files"]):
        assert str(site.data).encode() not in result(check, name)

    assert check.run_as_folder(subset="de")["outcome"]["cleaned"]["rows"] == {"train": 60, "test": 20}
    assert check.report()["subset"] == "de"
    check.accept("leakage.copies", 'Our "samples".')
    check.run_as_folder()
    assert [each["subsets"] for each in check.report()["problems"] if each["severity"] == "fail"] == [["it"]]
    assert essence(measured_with_download(check, SHOPS, tmp_path)) == essence(check.report())


@pytest.mark.slow
@pytest.mark.parametrize("top", ["seeds/", ""])
def test_a_doubtful_reading_is_not_cleaned_until_it_is_confirmed(upload, tmp_path, top):
    members = {name.replace("seeds/", top): content for name, content in SEEDS.items()}
    check = upload(members)
    outcome = check.run_as_folder()["outcome"]
    assert [doubt["topic"] for doubt in check.report()["doubts"]] == ["variants"]
    assert (outcome.get("cleaned"), outcome["not_cleaned"]) == (None, "unconfirmed_reading")
    assert top + "{split}{variant}.csv" in outcome["description"]
    assert check.run_as_folder(description=outcome["description"], label="none")["outcome"]["cleaned"]["dropped"] == 0
    report = check.report()
    assert "doubts" not in report and list(report["subsets"]) == ["0", "1", "2"]
    assert essence(measured_with_download(check, members, tmp_path)) == essence(report)


def test_chosen_roles_replace_those_of_an_uploaded_description(upload, tmp_path):
    rows = "".join(f"{sentence(n)},{sentence(500 + n)},{n % 2},{n % 3}\n" for n in range(60))
    members = {"qa/all.csv": f"ask,reply,good,tone\n{rows}".encode()}
    check = upload(members | {"qa/quorum.yaml": b"version: 2\ndata: all.csv\ntext: ask\nlabel:\n  good\n"})
    check.run_as_folder(settings_file="quorum.yaml", input=["ask", "reply"], label="tone")
    assert essence(check.report())[1] == [("input", "ask"), ("input", "reply"), ("label", "tone")]
    own = measured_with_download(check, {"all.csv": members["qa/all.csv"]}, tmp_path)
    assert essence(own) == essence(check.report())


@pytest.mark.slow
def test_a_reference_is_not_taken_for_data_and_a_later_archive_can_repeat_names(upload):
    check = upload({"de/train.csv": table(range(30)), "de/test.csv": table(range(30, 40))})
    check.add("fr.zip", zipped({"fr/train.csv": table(range(40, 70)), "fr/test.csv": table(range(70, 80))}))
    check.add("bench.csv", table(range(28, 30)))
    check.add("rules.yaml", b"version: 2\nreference: /home/ann/bench.csv\n")
    check.run_as_folder(settings_file="rules.yaml")
    report = check.report()
    assert "doubts" not in report and list(report["subsets"]) == ["de", "fr"]
    assert [each["subsets"] for each in report["problems"] if each["severity"] == "fail"] == [["de"]]


@pytest.mark.slow
def test_a_folder_keeps_its_card_and_files_that_are_not_named_like_tables(upload):
    def tagged(numbers) -> bytes:
        return "".join(sentence(n).replace(" ", "\tO\n") + "\tB-LOC\n\n" for n in numbers).encode()

    check = upload({"ner/train.txt": tagged(range(30)), "ner/test.txt": tagged(range(29, 40))})
    check.run_as_folder()
    assert [(each["split"], each["rows"]) for each in check.report()["inputs"]] == [("train", 30), ("test", 11)]
    card = b"---\nconfigs:\n- data_files: [{split: train, path: b.csv}, {split: test, path: a.csv}]\n---\n"
    check = upload({"README.md": card, "a.csv": table(range(10)), "b.csv": table(range(10, 40))})
    check.run_as_folder()
    assert [(each["split"], each["rows"]) for each in check.report()["inputs"]] == [("train", 30), ("test", 10)]


@pytest.mark.slow
def test_the_files_outside_named_subsets_can_be_opened_too(upload):
    check = upload(SHOPS)
    description = "train: shops/de/train.csv\nsubsets: {fr: {train: shops/fr/test.csv}}\n"
    assert check.run_as_folder(description=description, subset="default")["outcome"]["cleaned"]["rows"] == {"train": 60}


@pytest.mark.slow
def test_labels_are_corrected_in_the_files_of_one_subset(site, upload):
    check = upload({"clean/de/train.csv": as_csv(TRAIN), "clean/fr/train.csv": as_csv(TEST[2:])})
    assert check.run_as_folder(description='data: "clean/{subset}/{split}.csv"', subset="de")["outcome"]["doubted_rows"]
    answer_all(site.lead, check.ask(), "yes")
    corrected = check.correct()["corrected"]
    assert (corrected["files"], corrected["cleaned"]["dropped"]) == (["corrected/files/clean/de/train.csv"], 2)
    assert result(check, corrected["files"][0]) == as_csv([*TRAIN[:31], ["31", TRAIN[31][1], "yes", ""]])


@pytest.mark.slow
def test_a_mistake_in_a_description_names_its_line(upload):
    check = upload(SHOPS)
    for text, message in [
        ("data: shop/*.csv", "no file matches"), ('data: "shops/{language}/test.csv"', "is no placeholder"),
        ("train: shops/train.csv", "not among the uploaded"), ("lable: label", "label"), ("data: a: b", "neither YAML"),
    ]:
        failure = check.run_as_folder(description=f"version: 2\n{text}\n")["failure"]
        assert failure.startswith("quorum.yaml: line 2") and message in failure
    with pytest.raises(AssertionError, match="either a description or a list"):
        check.run_as_folder(description="version: 2", files=[{"name": "de-train.csv", "split": "train"}])


@pytest.mark.slow
def test_a_description_or_a_card_reaches_only_the_uploads(upload, tmp_path):
    (tmp_path / "secret.csv").write_bytes(table(range(40)))
    secret = str(tmp_path / "secret.csv")
    paths = [secret, "../" * 12 + secret, "{..,a}/" * 10 + secret[1:], f"{{{secret},a}}"]
    check = upload({"a.csv": table(range(40))})
    for key in ("data", "test", "skip", "join", "reference"):
        for path in paths:
            failure = check.run_as_folder(description=f'version: 2\n{key}: "{path}"\n')["failure"]
            assert "line 2" in failure and "not among the uploaded files" in failure

    card = f'---\nconfigs:\n- data_files: "{paths[2]}"\n---\n'
    check = upload({"README.md": card.encode(), "a.csv": table(range(40))})
    assert "is not a file below this folder" in check.run_as_folder()["failure"]

    # These braces close only once the folder and the pattern are joined.
    card = '---\nconfigs:\n- data_dir: "{a,.."\n  data_files: "a.csv}"\n---\n'
    check = upload({"bench/README.md": card.encode(), "a.csv": table(range(40))})
    assert "not a file below this folder" in check.run_as_folder(description="data: a.csv\nreference: bench")["failure"]

    # A placeholder can take its value from any part of a file's name.
    check = upload({"a...csv": table(range(40)), "ab.csv": table(range(40, 80))})
    assert "cannot have this name" in check.run_as_folder(description='data: "a{subset}.csv"')["failure"]
