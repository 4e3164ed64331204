"""Archives that are sound, but were packed on another system or with options that cannot be read."""

import struct
import subprocess

import pytest

from support.cuts import bursts
from support.erasure import deployment
from support.form_imports import zipped
from support.program import quorum_binary


@pytest.fixture(scope="module")
def service(tmp_path_factory):
    with deployment(tmp_path_factory.mktemp("archives"), "sqlite") as running:
        yield running


@pytest.mark.slow_variants
@pytest.mark.parametrize(("encoding", "names"), [
    ("cp932", ["会議の録音", "インタビュー"]), ("cp932", ["録音"]), ("gbk", ["会议的记录", "中国人"]),
    ("cp949", ["회의 기록", "인사하기"]), ("cp866", ["запись", "Встреча"]), ("cp437", ["Größe", "café crème"]),
    ("cp932", ["インタビュー"]), ("cp437", ["Größe"]),
])
def test_names_in_the_code_page_of_windows(service, encoding, names):
    raw = {str(number) * len(name.encode(encoding)) + ".wav": f"{name}.wav" for number, name in enumerate(names)}
    manifest = "file_name,text\n" + "".join(f"{name},words\n" for name in raw.values())
    archive = zipped({name: bursts(number) for number, name in enumerate(raw, 1)} | {"metadata.csv": manifest})
    for placeholder, name in raw.items():
        archive = archive.replace(placeholder.encode(), name.encode(encoding))
    root = service.project(" ".join(names), kind="transcription", labels=[])
    service.call("POST", f"{root}/imports", archive, filename="corpus.zip")
    assert {source["filename"] for source in service.call("GET", f"{root}/sources")["sources"]} == set(raw.values())


@pytest.mark.slow
def test_a_recording_in_a_second_field_is_not_reported_as_left_out(service):
    fields = [{"name": name, "type": "audio"} for name in ("audio", "reference")]
    form = {"fields": fields, "questions": [{"name": "likeness", "kind": "rating"}]}
    service.project("Two recordings", kind="form", labels=[], form=form)
    files = {f"{count}.wav": bursts(count) for count in (1, 2, 3)} | {"metadata.csv": "audio,reference\n1.wav,2.wav\n"}
    (service.folder / "pairs.zip").write_bytes(zipped(files))
    report = service.quorum("import", service.folder / "pairs.zip", "--project", "Two recordings")
    assert "3.wav" in report and "2.wav" not in report


def zip_with(flags: int, method: int) -> bytes:
    archive = bytearray(zipped({"rows.csv": "text\n" + "A row\n" * 9}))
    for signature, offset in [(b"PK\3\4", 6), (b"PK\1\2", 8)]:
        struct.pack_into("<HH", archive, archive.index(signature) + offset, flags, method)
    return bytes(archive)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("name", "content", "advice"), [
    ("rows.zip", zip_with(flags=1, method=0), "password"),
    ("rows.zip", zip_with(flags=0, method=9), "Deflate64"),
    # A frame with a window of 2 GiB, and one raw block.
    ("rows.csv.zst", b"\x28\xb5\x2f\xfd\x00\xa8\x39\x00\x00text\nA\n", "--long=31"),
], ids=["password", "Deflate64", "long window"])
def test_what_cannot_be_unpacked_is_not_called_damaged(tmp_path, name, content, advice):
    (tmp_path / name).write_bytes(content)
    done = subprocess.run([quorum_binary(), "measure", tmp_path / name], capture_output=True, text=True, check=False)
    assert done.returncode == 2 and advice in done.stderr and "fresh copy" not in done.stderr
