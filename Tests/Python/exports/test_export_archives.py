"""Exports as zip and tar archives, from the command line and from the API."""

import io
import shutil
import sqlite3
import tarfile
import zipfile
from contextlib import closing

import pytest

from support.exports import files_of
from support.gate import Project, items
from support.publish import export, extended, publish, refusal
from support.s3_server import answer


def unpacked(archive: bytes) -> dict[str, bytes]:
    if archive.startswith(b"PK"):
        with zipfile.ZipFile(io.BytesIO(archive)) as opened:
            return {name: opened.read(name) for name in opened.namelist()}
    with tarfile.open(fileobj=io.BytesIO(archive), mode="r|") as opened:
        return {member.name: opened.extractfile(member).read() for member in opened}


def under(root: str, folder) -> dict[str, bytes]:
    return {f"{root}/{path}": content for path, content in files_of(folder).items()}


@pytest.mark.slow
@pytest.mark.parametrize("type", ["zip", "tar"])
def test_an_archive_holds_the_export_and_always_has_the_same_bytes(texts, exports, tmp_path, type):
    first, second = tmp_path / "new" / f"first.{type}", tmp_path / "new" / f"second.{type}"
    export(texts, "--out", first)
    publish(exports["text", "jsonl"], "--out", second, env={"TZ": "Asia/Tokyo"})
    assert refusal(texts, "--out", first, format="parquet")["code"] == "output_exists"
    assert unpacked(first.read_bytes()) == under("text-lengths-v1-jsonl", exports["text", "jsonl"])
    assert first.read_bytes() == second.read_bytes()
    assert sorted(first.parent.iterdir()) == [first, second]


@pytest.mark.parametrize("type", ["zip", "tar"])
def test_unusual_files_are_packed_and_unlisted_ones_are_not(exports, tmp_path, type):
    unusual = {"é" * 90: b"long name", "empty": b"", "large": bytes(range(251)) * 10_000}
    folder = extended(exports["speech", "jsonl"], tmp_path / "export", unusual)
    expected = under("spoken-digits-v1-jsonl", folder)
    (folder / "private-notes.txt").write_text("not for others")
    publish(folder, "--out", tmp_path / f"out.{type}")
    assert unpacked((tmp_path / f"out.{type}").read_bytes()) == expected


def test_a_damaged_export_is_not_published(exports, tmp_path):
    folder = shutil.copytree(exports["speech", "jsonl"], tmp_path / "export")
    clip = next(folder.rglob("*.flac"))
    clip.write_bytes(clip.read_bytes()[::-1])
    assert f"{clip.name} is changed" in publish(folder, "--out", tmp_path / "out.zip", code=2).stderr
    assert list(tmp_path.iterdir()) == [folder]


@pytest.mark.slow_variants
@pytest.mark.parametrize("out", ["words.tar.gz", "gs://bucket/words", "s3://bucket/words.zip"])
def test_an_unsupported_destination_does_not_become_a_folder(texts, tmp_path, out):
    assert "not supported" in refusal(texts, "--out", out, cwd=tmp_path)["message"]
    assert list(tmp_path.iterdir()) == []


@pytest.mark.slow
def test_the_api_streams_the_same_archive_and_records_the_reader(site, tmp_path):
    def readers():
        with closing(sqlite3.connect(site.data / "quorum.sqlite")) as database:
            return database.execute("SELECT count(*) FROM version_reader").fetchone()[0]

    project = Project(site.lead, site.data).add_items(items(leaks=False)).freeze()
    project.export("jsonl")
    url = f"{project.root}/versions/v1/archives/jsonl"
    assert answer(site.visitor, "GET", url)[0] == 401
    assert readers() == 0
    for type, query in (("zip", ""), ("tar", "?type=tar")):
        publish(project.stored_exports / "jsonl", "--out", tmp_path / f"local.{type}")
        status, headers, body = answer(site.lead, "GET", url + query)
        assert (status, body) == (200, (tmp_path / f"local.{type}").read_bytes())
        assert headers["Content-Disposition"] == f'attachment; filename="{project.frozen.name}-v1-jsonl.{type}"'
        assert answer(site.lead, "HEAD", url + query)[1]["Content-Length"] == str(len(body))
    assert readers() == 1
    assert answer(site.lead, "GET", url + "?type=rar")[0] == 422
    assert answer(site.lead, "GET", url.replace("jsonl", "parquet"))[0] == 404
    (project.stored_exports / "jsonl" / "lineage.jsonl").unlink()
    assert answer(site.lead, "GET", url)[0] == 404
