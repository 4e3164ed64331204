"""Replays the image's last stage and the systemd unit on a bare Debian, without Docker or a running systemd."""

import json
import re
import shlex
import shutil

from samples import run_every_job
from support.program import REPOSITORY
from support.storage import free_ports


def last_stage() -> list[list[str]]:
    """The instructions from the Dockerfile's last FROM on, each with its argument."""
    text = (REPOSITORY / "Dockerfile").read_text().replace("\\\n", "")
    return [line.split(maxsplit=1) for line in text[text.rindex("\nFROM ") :].splitlines() if line[:1].isupper()]


def test_image(debian, wheel, tmp_path):
    image = dict(last_stage())
    assert image["FROM"] == f"debian:{debian.suite}-slim"
    for name in ("hosts", "resolv.conf"):
        shutil.copy(f"/etc/{name}", debian.root / "etc")
    shutil.copytree(wheel.parent, debian.root / "wheel")
    for instruction, argument in last_stage():
        if instruction == "RUN":
            debian.run(re.sub(r"--mount=\S+", "", argument))

    [port] = free_ports(1)
    debian.user = image["USER"]
    debian.environment |= dict(pair.split("=", 1) for pair in shlex.split(image["ENV"]))
    debian.environment |= {"QUORUM_HOST": "127.0.0.1", "QUORUM_PORT": str(port)}
    # compose.yaml makes the rest read-only.
    debian.writable = [image["VOLUME"], "/tmp", "/var/tmp"]
    health_check = shlex.join(json.loads(image["HEALTHCHECK"].partition("CMD")[2])).replace(":8080/", f":{port}/")
    with debian.server(shlex.join(json.loads(image["ENTRYPOINT"]) + json.loads(image["CMD"]))) as server:
        debian.run(health_check)
        run_every_job(server.create_admin(), tmp_path / "shards")
    # Existing volumes have this path and owner.
    assert (debian.root / "srv/quorum/quorum.sqlite").stat().st_uid == 10001


def test_systemd_unit(debian, wheel, tmp_path):
    shutil.copytree(wheel.parent, debian.data / "dist")
    shutil.copytree(REPOSITORY / "deploy", debian.data / "deploy")
    for step in re.findall(r"^#   (?!systemctl)(.+)", (debian.data / "deploy/quorum.service").read_text(), re.M):
        debian.run(step)

    unit = dict(re.findall(r"^(\w+)=(.*)", (debian.root / "etc/systemd/system/quorum.service").read_text(), re.M))
    debian.user = f"{unit['User']}:{unit['Group']}"
    debian.writable = [unit["ReadWritePaths"].removeprefix("-"), "/tmp"]
    with debian.server(f"setpriv --no-new-privs env {unit['Environment']} QUORUM_PORT=0 {unit['ExecStart']}") as server:
        run_every_job(server.create_admin(), tmp_path / "shards")
