"""Transcripts as trainers read them: without tags if asked, and with their punctuation."""

import csv
import json

import pytest
from playwright.sync_api import expect

from support.browser import log_in
from support.exports import lineage_of, manifest_of
from support.gate import Project, items
from support.recordings import recording
from support.server import wait_for
from support.text_projects import exported

WITHOUT_TAGS = {
    "[silence]": "",
    "[Noise] [ music ].": "",
    '[S1]: "Come here, [cough], Watson,': '"Come here, Watson,',
    "at 3:30 [door slams shut]! Now [noise] go": "at 3:30! Now go",
    "你好[noise]再见 and[noise]so": "你好再见 and so",
    "a [remark of more than three words] and a [ bracket": "a [remark of more than three words] and a [ bracket",
    "Then [cough] User.find(params[:id]) and rows[0][i].": "Then User.find(params[:id]) and rows[0][i].",
    "[T]he list [1, 2] or [] [01:30] and x = [y] or [:a]": "[T]he list [1, 2] or [] and x = [y] or [:a]",
    "[S2]Yes[beep][?] and hash[key] or params[:noise]": "Yes and hash[key] or params[:noise]",
    "[♪ upbeat music ♪] f([item]) -> [Int], [a, b] [a-z] [pʰa˥]": "f([item]) -> [Int], [a, b] [a-z] [pʰa˥]",
}


def set_tags(project, tags: list[str]) -> None:
    aids = project.call("GET", "transcription-aids") | {"tags": tags}
    project.lead.call("PUT", f"{project.root}/transcription-aids", aids, headers={"If-Match": "*"})


@pytest.fixture(scope="module")
def project(site):
    project = Project(site.lead, site.data, "transcription")
    set_tags(project, ["beep"])
    for index in range(len(WITHOUT_TAGS)):
        path = f"{project.root}/sources?filename={index}.wav&group=reader"
        site.lead.call("POST", path, recording([f"digits/{index}"], index), "application/octet-stream")
    wait_for(lambda: all(each["state"] == "ready" for each in project.call("GET", "sources")["sources"]), "chunks")
    for answer in WITHOUT_TAGS:
        assignment = project.call("POST", "assignments")["assignment"]["id"]
        site.lead.call("POST", f"/api/v1/assignments/{assignment}/annotation", {"answer": answer})
    return project.freeze()


def texts_of(manifest, column: str = "text") -> list[str]:
    return sorted(json.loads(line)[column] for line in manifest.read_text().splitlines())


def test_tags_stay_by_default(project, tmp_path):
    assert texts_of(exported(project.frozen, "nemo", tmp_path) / "train_manifest.json") == sorted(WITHOUT_TAGS)


@pytest.mark.slow
def test_tags_are_emptied_but_stay_in_the_lineage(project, tmp_path):
    exported(project.frozen, "nemo", tmp_path, "--tags", "empty", "--columns", "normalized")
    assert texts_of(tmp_path / "train_manifest.json") == sorted(WITHOUT_TAGS.values())
    normalized = texts_of(tmp_path / "train_manifest.json", "normalized_text")
    assert {"", "come here watson", "你好再见 and so", "then userfindparams[id] and rows[0][i]"} < set(normalized)
    assert {line["consensus"]["label"] for line in lineage_of(tmp_path)} == set(WITHOUT_TAGS)
    assert manifest_of(tmp_path)["options"]["tags"] == "empty"


@pytest.mark.slow
def test_the_export_counts_the_tags_that_it_removed_and_names_those_that_it_doubts(project, tmp_path):
    done = project.frozen.export("nemo", tmp_path / "out", "--tags", "empty")
    assert "Tags removed: 15 ([noise] 4, [cough] 2, " in done.stdout
    assert "In 5 of the rows, text in square brackets was kept" in done.stderr
    removed = manifest_of(tmp_path / "out")["removed_tags"]
    assert (removed["count"], removed["most_common"][0]) == (15, {"tag": "[noise]", "count": 4})
    assert "Tags were removed from the transcripts: 15 " in (tmp_path / "out/README.md").read_text()


@pytest.mark.slow
def test_the_download_page_counts_the_tags(project, site, new_page):
    page = new_page(site.base)
    log_in(page, "lead", project.root.removeprefix("/api/v1") + "/export")
    with page.expect_download():
        page.get_by_role("button", name="Check and export").click()
    expect(page.locator("#warnings")).to_contain_text("Tags removed from the transcripts: 15.")


@pytest.mark.slow
def test_the_api_leaves_out_examples_that_have_only_tags(project):
    job = project.export("nemo", tags="omit")
    folder = project.stored_exports / job["export_name"]
    assert texts_of(folder / "train_manifest.json") == sorted(filter(None, WITHOUT_TAGS.values()))
    assert manifest_of(folder)["skipped"] == [{"reason": "only tags", "rows": 2}]


@pytest.mark.slow
def test_piper_and_coqui_read_every_line_with_its_punctuation(project, tmp_path):
    metadata = exported(project.frozen, "ljspeech", tmp_path, "--tags", "omit") / "train/metadata.csv"
    with metadata.open(encoding="utf-8") as file:
        piper = [row[-1] for row in csv.reader(file, delimiter="|")]
    coqui = [line.split("|")[2] for line in metadata.read_text().splitlines()]
    assert sorted(piper) == sorted(coqui) == sorted(text.replace('"', "“") for text in WITHOUT_TAGS.values() if text)


@pytest.mark.slow
def test_kaldi_has_no_line_without_words(project, tmp_path):
    exported(project.frozen, "kaldi", tmp_path, "--tags", "empty")
    lines = (tmp_path / "data/train/text").read_text().splitlines()
    assert [len(line.split()) > 1 for line in lines] == [True] * 8


@pytest.mark.slow
def test_each_format_suggests_what_its_trainers_need(project, site):
    suggested = {format["name"]: format["tags"] for format in project.call("GET", "export-options")["formats"]}
    assert [suggested[name] for name in ("parquet", "nemo", "ljspeech", "srt")] == ["empty", "empty", "omit", "keep"]
    labels = Project(site.lead, site.data).add_items(items(leaks=False)).freeze()
    assert not any("tags" in format for format in labels.call("GET", "export-options")["formats"])
    with pytest.raises(AssertionError, match="Only transcripts have tags"):
        labels.export(tags="empty")


@pytest.mark.slow
def test_a_stored_export_is_made_again_if_it_removed_other_tags(project):
    def export():
        return project.stored_exports / project.export("nemo", tags="empty")["export_name"]

    # Quorum 1.0.0 recorded no tags, and removed code too.
    folder = export()
    manifest = manifest_of(folder)
    assert manifest.pop("project_tags") == ["[beep]"]
    (folder / "manifest.json").write_text(json.dumps(manifest))
    assert manifest_of(export())["project_tags"] == ["[beep]"]

    set_tags(project, ["beep", "key"])
    assert "Yes and hash or params[:noise]" in texts_of(export() / "train_manifest.json")
    set_tags(project, ["beep"])
