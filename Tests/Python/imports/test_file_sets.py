"""Folders, archives and prefixes in S3 whose files are imported one by one."""

import gzip
import io
import random
import subprocess
import tarfile
import zipfile

import pytest

from support.corpora import Project, clip, json_lines, tarred, write_folder, zipped
from support.predict import import_file
from support.program import quorum_binary
from support.run_size import quick_or_whole
from support.server import wait_for
from support.site import running_site
from support.storage import BUCKET

CAPTIONS = "1\n00:00:00,000 --> 00:00:01,400\nhello there\n"
CORPUS = {"a b+c.wav": clip(0.5), "metadata.csv": "file_name,text\na b+c.wav,hello\n"}


def test_recordings_come_before_their_transcripts_and_every_file_is_accounted_for(site, tmp_path):
    files = {
        "talk/a.srt": CAPTIONS, "talk/a.wav": clip(1.5), "talk/broken.wav": b"RIFF", "talk/README.md": "About",
        "talk/cover.png": b"\x89PNG", "talk/run.sh": "ls", "__MACOSX/talk/._a.wav": b"\0", "talk/.DS_Store": b"\0",
    }
    (tmp_path / "talk.zip").write_bytes(zipped(files))
    project = Project(site)
    said = "\n".join(project.load(tmp_path / "talk.zip")["left_out"])
    assert project.drafts() == {1.5: "hello there"}
    assert [name for name in ("broken.wav", "README.md", "cover.png", "run.sh", "MACOSX", "DS_") if name in said] == [
        "broken.wav", "README.md", "cover.png", "run.sh",
    ]
    assert not list((site.data / "tmp").glob("unpacked-*"))


@pytest.mark.slow
def test_tables_and_documents_arrive_together(site):
    files = {"a.csv": "text\nFirst\n", "b/b.jsonl": json_lines({"text": "Second"}), "c.md": "The third one."}
    project = Project(site, "classification", labels=["yes", "no"])
    assert project.post("imports?filename=texts.tar.xz", tarred(files, "xz"))["items"] == 3
    assert [text for text, _, _ in project.examples()] == ["First", "Second", "The third one."]


@pytest.mark.slow
def test_names_in_a_zip_from_windows_are_decoded(site):
    archive = zipped({"cafX.wav": clip(0.5), "metadata.csv": "file_name,text\ncafé.wav,hello\n"})
    result = Project(site).post("imports?filename=a.zip", archive.replace(b"cafX", "café".encode("cp437")))
    assert (result["items"], result["left_out"]) == (1, [])


def test_an_invalid_table_keeps_the_others_out_too(site, tmp_path):
    files = {"a.csv": "text,prediction\nFirst,yes\n", "b.csv": "text,prediction\nSecond,maybe\n"}
    folder = write_folder(tmp_path, files)
    assert "b.csv: row 1" in Project(site, "classification", labels=["yes", "no"]).refusal(folder, "--model", "m")


@pytest.mark.slow
def test_an_uploaded_archive_is_imported(site):
    project = Project(site)
    project.post("sources?filename=corpus.zip", zipped(CORPUS))
    project.post("sources?filename=escape.zip", zipped({"../a.wav": clip(0.5)}))

    def sources():
        return {each["filename"]: each for each in site.lead.call("GET", f"{project.root}/sources")["sources"]}

    wait_for(lambda: all(each["state"] in ("ready", "failed") for each in sources().values()), "the archives")
    assert project.drafts() == {0.5: "hello"}
    assert "a path outside of itself" in sources()["escape.zip"]["failure"]


def link(kind: bytes) -> bytes:
    file = io.BytesIO()
    with tarfile.open(fileobj=file, mode="w") as archive:
        member = tarfile.TarInfo("a.wav")
        member.type, member.linkname = kind, "b.wav"
        archive.addfile(member)
    return file.getvalue()


def zeros_in_a_zip() -> bytes:
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as archive, archive.open("a.wav", "w") as member:
        for _ in range(260):
            member.write(bytes(1 << 20))
    return file.getvalue()


def a_terabyte_in_a_tar() -> bytes:
    member = tarfile.TarInfo("a.wav")
    member.size = 1 << 40
    return gzip.compress(member.tobuf() + bytes(1 << 16))


@pytest.mark.parametrize(
    ("name", "make", "reason"),
    [
        ("up.zip", lambda: zipped({"a/../../a.wav": b""}), "a path outside of itself"),
        ("windows.zip", lambda: zipped({"a/..\\..\\a.wav": b""}), "a path outside of itself"),
        ("absolute.tar", lambda: tarred({"/absolute/a.wav": b""}), "a path outside of itself"),
        ("symbolic.tar", lambda: link(tarfile.SYMTYPE), "is a link"),
        ("hard.tar", lambda: link(tarfile.LNKTYPE), "is a link"),
        ("twice.tar", lambda: tarred({"a.wav": b"", "./a.wav": b""}), "twice"),
        ("large.tar.gz", a_terabyte_in_a_tar, "expands to more than 256 MiB"),
        ("nested.zip", lambda: zipped({"inner.tar.gz": a_terabyte_in_a_tar()}), "expands to more than 256 MiB"),
        pytest.param("zeros.zip", zeros_in_a_zip, "expands to more than 256 MiB", marks=pytest.mark.slow(release=True)),
        ("cut.zip", lambda: zipped(CORPUS)[:3000], "cannot be unpacked"),
        ("empty.zip", lambda: zipped({".hidden": b""}), "nothing to import"),
    ],
)
def test_an_unsafe_or_damaged_archive_is_refused(site, tmp_path, name, make, reason):
    (tmp_path / name).write_bytes(make())
    assert reason in Project(site).refusal(tmp_path / name)


@pytest.mark.slow
def test_damaged_archives_are_read_or_refused(site, tmp_path):
    project = Project(site)
    archives = [("a.zip", zipped(CORPUS)), ("a.tar", tarred(CORPUS)), ("a.tar.bz2", tarred(CORPUS, "bz2"))]
    for seed in range(quick_or_whole(9, 900)):
        rng = random.Random(seed)
        name, content = archives[seed % 3][0], bytearray(archives[seed % 3][1])
        for _ in range(rng.randint(1, 4)):
            content[rng.randrange(-250, 250)] = rng.choice([0, 255, rng.randrange(256)])
        (tmp_path / name).write_bytes(content)
        done = project.run(tmp_path / name, "--dry-run")
        assert done.returncode in (0, 2), f"seed {seed}: {done.stderr}"


@pytest.mark.slow(release=True)
def test_a_prefix_in_s3_is_imported_only_from_where_the_operator_allows(storage, tmp_path):
    objects = {f"shared/corpus/{name}": content for name, content in CORPUS.items()}
    objects |= {"shared/corpus.zip": zipped(CORPUS), "shared-not/a.wav": clip(0.6)}
    for key, content in objects.items():
        data = content.encode() if isinstance(content, str) else content
        storage.client.put_object(BUCKET, key, io.BytesIO(data), len(data))
    options = ["--import-from", f"s3://{BUCKET}/shared"]
    with running_site(tmp_path / "data", options, storage.environment) as site:
        site.options = []
        for location in ("shared/corpus", "shared/corpus.zip"):
            by_command, by_api = Project(site), Project(site)
            by_command.load(f"s3://{BUCKET}/{location}", environment=storage.environment)
            by_api.post(f"imports?filename=corpus&from=s3://{BUCKET}/{location}", b"")
            assert by_command.drafts() == by_api.drafts() == {0.5: "hello"}
        for location in (f"s3://{BUCKET}/shared-not", f"s3://{BUCKET}/shared/../shared-not", str(tmp_path)):
            with pytest.raises(AssertionError, match="imports only from within"):
                by_api.post(f"imports?filename=corpus&from={location}", b"")


def test_the_api_reads_no_s3_by_default_and_never_the_servers_own_media(site, tmp_path):
    with pytest.raises(AssertionError, match="--import-from"):
        Project(site).post("imports?filename=corpus&from=s3://bucket/corpus", b"")
    command = [quorum_binary(), "serve", "--print-config", "--data", str(tmp_path), "--media", "s3://bucket/media"]
    environment = {"AWS_ACCESS_KEY_ID": "key", "AWS_SECRET_ACCESS_KEY": "secret", "AWS_ENDPOINT_URL": site.base}
    for location, overlaps in (("bucket", True), ("bucket/media/blobs", True), ("bucket/media-2", False)):
        arguments = [*command, "--import-from", f"s3://{location}"]
        done = subprocess.run(arguments, env=environment, capture_output=True, text=True, check=False)
        assert ("overlaps with the media" in done.stderr, done.returncode != 0) == (overlaps, overlaps)


def test_a_damaged_character_in_a_list_of_texts_is_named(site, tmp_path):
    project = site.create_project("Damaged line", kind="classification", labels=["good", "bad"])
    (tmp_path / "texts.txt").write_bytes("Schöne Grüße aus Köln\n".encode() * 30 + b"Gr\xc3 Tee\n")
    assert "line 31 has bytes" in import_file(site, project, tmp_path / "texts.txt")["error"]["message"]
