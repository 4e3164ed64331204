"""Pushing exports to a local Hub, which the real huggingface_hub also uses."""

import json
import sys

import pytest

from support.exports import files_of
from support.hub import READ_TOKEN, REPOSITORY, Hub, failure
from support.program import quorum_binary
from support.publish import Response, export, extended, publish, refusal, run

STARTER = {".gitattributes": b""}
OFFICIAL_CLIENT = """
import sys
import huggingface_hub as hf

repository, folder, tag, pushed_endpoint, download = sys.argv[1:]
dataset = {"repo_id": repository, "repo_type": "dataset"}
hf.create_repo(**dataset, private=True)
hf.auth_check(**dataset, write=True)
hf.upload_folder(**dataset, folder_path=folder)
hf.create_tag(**dataset, tag=tag)
hf.snapshot_download(**dataset, revision=tag, endpoint=pushed_endpoint, local_dir=download)
"""


@pytest.fixture
def hub():
    with Hub() as running:
        yield running


def push(hub, folder, *options, code=0):
    return publish(folder, "--push", REPOSITORY, *options, env=hub.environment, code=code)


@pytest.mark.slow
def test_a_push_equals_an_upload_by_huggingface_hub_and_downloads_by_its_tag(hub, speech, exports, tmp_path):
    small = {"a.bin": b"twice", "b.bin": b"twice", "empty.bin": b""}
    folder = extended(exports["speech", "parquet"], tmp_path / "export", small)
    tag = f"sha256-{speech.digest}"
    assert tag in push(hub, folder).stdout
    with Hub() as reference:
        settings = {"HF_HOME": str(tmp_path / "home"), "HF_HUB_DISABLE_XET": "1", "HF_HUB_DISABLE_TELEMETRY": "1"}
        arguments = [REPOSITORY, folder, tag, hub.api.url, tmp_path / "download"]
        run(sys.executable, "-c", OFFICIAL_CLIENT, *arguments, env=reference.environment | settings)
    assert hub.files(tag) == files_of(folder) | STARTER
    assert (hub.commits, hub.refs, hub.objects) == (reference.commits, reference.refs, reference.objects)
    assert any(name.endswith("/2") for name in hub.objects), "no file was uploaded in parts"
    assert hub.private and reference.private
    run(quorum_binary(), "export", "verify", tmp_path / "download")


@pytest.mark.slow
def test_an_export_needs_no_folder_and_a_second_push_changes_nothing(hub, texts, tmp_path):
    for _ in range(2):
        done = export(texts, "--push", REPOSITORY, env=hub.environment | {"TMPDIR": str(tmp_path)})
        assert "(private)" in done.stdout and "warning" not in done.stderr
        assert len(hub.commits) == 2
    assert json.loads(hub.files()["croissant.json"])["url"] == f"{hub.api.url}/datasets/{REPOSITORY}"
    assert list(tmp_path.iterdir()) == []


def test_a_new_export_replaces_the_old_one_and_keeps_other_files(hub, speech, exports):
    push(hub, exports["speech", "jsonl"])
    hub.add_commit(hub.files() | {"data/notes.md": b"mine"})
    others = STARTER | {"data/notes.md": b"mine"}
    assert "has been moved" in push(hub, exports["speech", "parquet"]).stderr
    push(hub, exports["text", "webdataset"])
    assert hub.files(f"sha256-{speech.digest}") == files_of(exports["speech", "parquet"]) | others
    assert hub.files() == files_of(exports["text", "webdataset"]) | others


def test_a_public_repository_needs_the_flag(hub, texts, exports):
    assert "(public)" in push(hub, exports["text", "parquet"], "--public").stdout
    assert refusal(texts, "--push", REPOSITORY, env=hub.environment)["code"] == "public_repository"
    assert not hub.private and len(hub.commits) == 2


@pytest.mark.slow_variants
@pytest.mark.parametrize(("name", "token", "code"), [
    (REPOSITORY, "", "invalid_settings"),
    (REPOSITORY, "hf_secret\nline", "invalid_settings"),
    ("words", READ_TOKEN, "invalid_settings"),
    ("../words", READ_TOKEN, "invalid_settings"),
    (REPOSITORY, "hf_wrong_secret", "refused"),
    (REPOSITORY, READ_TOKEN, "refused"),
])
def test_bad_settings_stop_the_export_early_without_showing_the_token(hub, texts, name, token, code):
    hub.add_commit(STARTER)
    error = refusal(texts, "--push", name, env=hub.environment | {"HF_TOKEN": token})
    assert error["code"] == code and "secret" not in error["message"]


@pytest.mark.slow
def test_a_repository_with_other_data_is_refused(hub, texts):
    hub.add_commit({"data/train-00000-of-00009.parquet": b"theirs"})
    assert "train-00000-of-00009" in refusal(texts, "--push", REPOSITORY, env=hub.environment)["message"]


@pytest.mark.slow
def test_a_refused_export_deletes_only_the_repository_that_it_created(hub, texts):
    options = ["--push", REPOSITORY, "--group", "nobody"]
    refusal(texts, *options, env=hub.environment)
    assert "/api/repos/create" in [request.path for request in hub.api.requests] and not hub.commits
    hub.add_commit(STARTER)
    refusal(texts, *options, env=hub.environment)
    assert hub.files() == STARTER


@pytest.mark.slow
@pytest.mark.parametrize("moment", ["/api/repos/create", "/auth-check/write"])
def test_a_refused_export_keeps_a_new_repository_that_somebody_else_has_used(hub, texts, moment):
    def commit_meanwhile(request):
        response = hub.handle(request)
        if request.path.endswith(moment):
            hub.add_commit(STARTER | {"README.md": b"theirs"})
        return response

    hub.api.handle = commit_meanwhile
    refusal(texts, "--push", REPOSITORY, "--group", "nobody", env=hub.environment)
    assert "README.md" in hub.files()


def test_the_token_stays_with_the_hub(hub, exports):
    hub.verify_url = f"{hub.storage.url}/verify"
    for _ in range(2):
        push(hub, exports["speech", "jsonl"])
    assert {request.method for request in hub.storage.requests} == {"PUT", "POST", "GET"}
    assert not any("secret" in str(request.headers) for request in hub.storage.requests)


@pytest.mark.slow
def test_rate_limits_outages_and_lost_responses_are_retried(hub, texts, exports):
    seen = set()

    def failing_once(handle, response):
        def unreliable(request):
            if request.path in seen:
                return handle(request)
            seen.add(request.path)
            if "/commit/" in request.path or "/tag/" in request.path:
                handle(request)
                return None
            return response

        return unreliable

    hub.api.handle = failing_once(hub.handle, Response(status=429, headers={"RateLimit": '"api";r=0;t=0'}))
    hub.storage.handle = failing_once(hub.handle_storage, Response(status=503, headers={"Retry-After": "0"}))
    push(hub, exports["text", "webdataset"])
    assert hub.files(f"sha256-{texts.digest}") == files_of(exports["text", "webdataset"]) | STARTER
    assert len(hub.commits) == 2


@pytest.mark.slow
def test_a_failed_upload_changes_no_file_and_keeps_the_folder(hub, texts, tmp_path):
    hub.storage.handle = lambda _: failure(403, "Expired")
    done = export(texts, "--out", tmp_path / "out", "--push", REPOSITORY, format="parquet", env=hub.environment, code=2)
    assert "quorum export publish" in done.stderr and hub.files() == STARTER
    hub.storage.handle = hub.handle_storage
    push(hub, tmp_path / "out")
    assert hub.files() == files_of(tmp_path / "out") | STARTER


@pytest.mark.slow
def test_a_repository_that_needs_xet_is_refused_before_any_upload(hub, exports):
    hub.large_file_mode = "xet"
    done = push(hub, exports["speech", "parquet"], code=2)
    assert '"xet"' in done.stderr and f"hf upload {REPOSITORY} FOLDER . --repo-type dataset" in done.stderr
    assert (hub.files(), hub.objects) == (STARTER, {})


@pytest.mark.slow
@pytest.mark.parametrize("resumes", [True, False])
def test_an_interrupted_series_of_commits_has_no_manifest_or_tag(hub, texts, exports, tmp_path, resumes):
    many = extended(exports["text", "jsonl"], tmp_path / "many", {f"notes/{n}.txt": b"%d" % n for n in range(300)})
    push(hub, exports["speech", "parquet"])
    hub.api.handle = lambda request: failure(400, "Stop") if b", part 2" in request.body else hub.handle(request)
    push(hub, many, code=2)
    assert "notes/0.txt" in hub.files() and "manifest.json" not in hub.files()
    assert f"sha256-{texts.digest}" not in hub.refs
    hub.api.handle = hub.handle
    for folder in [many] if resumes else [exports["text", "parquet"], many]:
        push(hub, folder)
        assert hub.files(f"sha256-{texts.digest}") == files_of(folder) | STARTER


def commit_sizes(hub) -> list[int]:
    return [request.body.count(b"\n") - 1 for request in hub.api.requests if request.path.endswith("/commit/main")]


@pytest.fixture(scope="module")
def notes(exports, tmp_path_factory):
    files = {f"notes/{n}.txt": b"%d" % n for n in range(1400)}
    return extended(exports["text", "jsonl"], tmp_path_factory.mktemp("notes") / "export", files)


@pytest.mark.slow
def test_commits_grow_and_the_limit_of_commits_is_waited_out(hub, notes):
    limit = failure(429, "You have exceeded the rate limit for repository commits (128 per hour).")
    refusals = [limit] * 2
    hub.api.handle = lambda request: refusals.pop() if refusals and b", part 3" in request.body else hub.handle(request)
    assert "limit of commits" in push(hub, notes).stderr
    assert hub.files() == files_of(notes) | STARTER
    assert commit_sizes(hub)[:2] == [251, 500] and len(hub.commits) == 4


@pytest.mark.slow
def test_commits_shrink_again_if_a_large_one_fails(hub, notes):
    hub.api.handle = lambda request: failure(413, "Large") if request.body.count(b"\n") > 300 else hub.handle(request)
    push(hub, notes)
    assert hub.files() == files_of(notes) | STARTER and commit_sizes(hub)[:4] == [251, 500, 250, 250]


@pytest.mark.slow
def test_unchanged_files_are_recognised_in_a_sha256_repository(hub, exports):
    hub.object_format = "sha256"
    for _ in range(2):
        push(hub, exports["text", "jsonl"])
    assert len(commit_sizes(hub)) == 1
