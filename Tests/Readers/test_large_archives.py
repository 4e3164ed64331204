"""Archives beyond the size limits of plain zip and tar. The large files are sparse, so they take no space."""

import json
import os
import tarfile
import urllib.request
import zipfile

from support.exports import manifest_of
from support.gate import Project, items


def download(site, type: str, size: int):
    """Opens the archive of an export whose first file has `size` bytes."""
    project = Project(site.lead, site.data).add_items(items(leaks=False)).freeze()
    project.export("jsonl")
    folder = project.stored_exports / "jsonl"
    with open(folder / "LARGE", "wb") as file:
        file.truncate(size)
    manifest = manifest_of(folder)
    manifest["files"].append({"path": "LARGE", "bytes": size, "sha256": "0" * 64})
    (folder / "manifest.json").write_text(json.dumps(manifest))
    url = f"{site.base}{project.root}/versions/v1/archives/jsonl?type={type}"
    request = urllib.request.Request(url, headers={"Authorization": f"Bearer {site.lead.token}"})
    return urllib.request.urlopen(request, timeout=120)


def test_a_zip_holds_a_file_of_over_4_gib_and_others_after_it(site, tmp_path):
    size, zeros = (4 << 30) + 1, bytes(1 << 20)
    with download(site, "zip", size) as response, open(tmp_path / "large.zip", "wb") as file:
        while block := response.read(len(zeros)):
            if block == zeros:
                file.seek(len(block), os.SEEK_CUR)
            else:
                file.write(block)
        assert file.tell() == int(response.headers["Content-Length"])
    with zipfile.ZipFile(tmp_path / "large.zip") as archive:
        large, following, *_ = archive.infolist()
        assert large.file_size == size < following.header_offset
        assert archive.testzip() is None


def test_a_tar_declares_a_file_of_over_8_gib(site):
    with download(site, "tar", 9 << 30) as response, tarfile.open(fileobj=response, mode="r|") as archive:
        member = archive.next()
    assert member.name.endswith("/LARGE") and member.size == 9 << 30
