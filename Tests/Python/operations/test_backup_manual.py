"""The commands of the manual's page on backups, as they stand there, with a trained model and captions."""

import contextlib
import io
import os
import re
import shutil
import subprocess
import zipfile
from pathlib import Path

import pytest

from support.erasure import Deployment, deployment
from support.postgres import postgres_database
from support.program import REPOSITORY, quorum_binary
from support.recordings import recording
from support.server import wait_for
from support.storage import ACCESS_KEY, SECRET_KEY
from support.training import Voice, save_toy_whisper

pytestmark = pytest.mark.slow(release=True)


def commands(heading: str) -> list[str]:
    manual = (REPOSITORY / "docs/reference/operating/backup.md").read_text()
    section = manual.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
    return re.findall(r"```sh\n(.*?)```", section, re.DOTALL)


def run(script: str, service: Deployment) -> None:
    variables = {
        "PATH": f"{Path(quorum_binary()).parent}:{os.environ['PATH']}", "DATA": str(service.data),
        "BACKUP": str(service.folder / "backup/2026-03-01"), "DATABASE": service.postgres or "",
        "BUCKET": "storage:quorum/erased",
    }
    if service.storage:
        remote = {
            "TYPE": "s3", "PROVIDER": "Other", "ENDPOINT": service.storage.endpoint, "ACCESS_KEY_ID": ACCESS_KEY,
            "SECRET_ACCESS_KEY": SECRET_KEY,
        }
        variables |= {f"RCLONE_CONFIG_STORAGE_{name}": value for name, value in remote.items()}
    environment = os.environ | service.environment | variables
    environment.pop("AWS_CA_BUNDLE", None)
    done = subprocess.run(["bash", "-e", "-c", script], env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


@contextlib.contextmanager
def worker(service: Deployment):
    """With S3, it has a data folder of its own, as on another machine."""
    place = [service.folder / "elsewhere", "--media", "s3://quorum/erased"] if service.storage else [service.data]
    command = [quorum_binary(), "worker", *service.database, "--data", *place]
    with subprocess.Popen(command, env=os.environ | service.environment | {"QUORUM_WORKERS": "1"}) as process:
        try:
            yield
        finally:
            process.terminate()


def lose_all_but_the_revocation_log(service: Deployment) -> None:
    for key in service.storage.keys("erased/") if service.storage else []:
        service.storage.client.remove_object("quorum", key)
    for path in service.data.iterdir():
        if path.name != "revocations":
            shutil.rmtree(path) if path.is_dir() else path.unlink()
    if service.storage:
        shutil.rmtree(service.data)


@pytest.mark.parametrize("heading", ["SQLite", "PostgreSQL", "PostgreSQL and S3"])
def test_a_restore_has_the_models_and_captions_that_were_not_deleted(heading, tmp_path, request):
    back_up, restore = commands(heading)
    storage = request.getfixturevalue("storage") if "S3" in heading else None
    database = "sqlite" if heading == "SQLite" else "postgres"
    models = save_toy_whisper(tmp_path / "models/toy").parent
    environment = {"QUORUM_WHISPER_MODELS": str(models), "QUORUM_WORKERS": "0"}
    with contextlib.ExitStack() as stack:
        fresh = stack.enter_context(postgres_database(migrated=False)) if database == "postgres" else None
        service = stack.enter_context(deployment(tmp_path, database, storage, **environment))
        voice = Voice(service)
        with worker(service):
            kept, deleted = (voice.ended(voice.start(max_steps=1)) for _ in range(2))
            for name in ("kept.wav", "zqxmarker.wav"):
                voice.call("POST", "captions", recording(["vm-goodbye"], len(name)), filename=name, model=kept["model"])
            files = voice.captions()
        assert [file["job"]["state"] for file in files] == ["done", "done"]
        assert not service.undeclared_files()
        downloads = [f"trainings/{kept['id']}/model", f"captions/{files[0]['id']}/file"]
        before = [voice.download(path) for path in downloads]
        model_bytes = sum(member.file_size for member in zipfile.ZipFile(io.BytesIO(before[0][1])).infolist())

        run(back_up, service)
        voice.call("DELETE", f"trainings/{deleted['id']}/model")
        voice.call("DELETE", f"captions/{files[1]['id']}")
        service.running.close()
        lose_all_but_the_revocation_log(service)
        service.postgres, service.database = fresh, ["--database", fresh] if fresh else []
        run(restore, service)
        service.tokens.clear()
        service.start()

        assert [voice.download(path) for path in downloads] == before
        assert voice.training(deleted["id"])["removed"] == "deleted"
        assert service.stored(voice.root)["models"] == model_bytes
        with worker(service):
            wait_for(lambda: not voice.stored(f"models/{deleted['id']}/"), "the deleted model's files to go")
            voice.call("POST", "captions", recording(["vm-goodbye"], 3), filename="new.wav", model=kept["model"])
            assert [(file["filename"], file["job"]["state"]) for file in voice.captions()] == [
                ("kept.wav", "done"), ("new.wav", "done")]
        service.assert_erased("zqxmarker")
        assert "0 missing, 0 orphaned" in service.quorum("media", "verify")
