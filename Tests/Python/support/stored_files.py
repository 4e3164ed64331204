"""A data folder with uploads, for the tests of orphaned files and their owners."""

import hashlib
import os
import subprocess
from pathlib import Path

from support.program import quorum_binary
from support.server import PASSWORD, PATIENCE_SECONDS, Client, set_up_token

DIGEST = "ab" * 32
DAY = 86_400


def quorum(*arguments: str, environment: dict[str, str] | None = None, code: int = 0) -> subprocess.CompletedProcess:
    done = subprocess.run(
        [quorum_binary(), *arguments], capture_output=True, text=True, check=False, timeout=PATIENCE_SECONDS,
        env=os.environ | (environment or {}))
    assert done.returncode == code, done.stdout + done.stderr
    return done


def set_up(visitor: Client, data: Path) -> tuple[Client, str]:
    account = {"token": set_up_token(data), "name": "lead", "password": PASSWORD}
    lead = Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"])
    project = lead.call(
        "POST", "/api/v1/projects", {"name": "P", "kind": "classification", "labels": ["glad", "sad"], "policy": "1/1"})
    return lead, f"/api/v1/projects/{project['id']}"


def upload(lead: Client, root: str, name: str, content: bytes) -> str:
    lead.call("POST", f"{root}/sources?filename={name}", content, "text/plain")
    digest = hashlib.sha256(content).hexdigest()
    return f"blobs/{digest[:2]}/{digest}"
