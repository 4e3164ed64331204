"""A server without users, together with its clock and its database."""

import contextlib
import functools
import subprocess
from pathlib import Path

from support import backups
from support.histories.api import Api
from support.histories.clock import Clock
from support.histories.database import PostgreSQL, SQLite
from support.postgres import postgres_database
from support.program import quorum_binary
from support.server import Server, set_up_token


class Deployment:
    def __init__(self, folder: Path, postgres: str | None):
        self.folder, self.postgres, self.clock = folder, postgres, Clock(folder / "clock")
        self.options = ["--database", postgres] if postgres else []
        options = ["--private-models", "--private-webhooks", *self.options]
        self.server = Server(folder / "data", options, self.clock.environment)
        self.running = contextlib.ExitStack()

    def start(self) -> None:
        self.running.enter_context(self.server)
        self.log = Path(self.server.log.name)
        self.database = PostgreSQL(self.postgres) if self.postgres else SQLite(self.server.data / "quorum.sqlite")
        self.running.callback(self.database.close)
        self.api = Api(self.server.port)
        self.running.callback(self.api.connection.close)

    @functools.cached_property
    def setup_token(self) -> str:
        """Its file is deleted once it has been used."""
        return set_up_token(self.server.data)

    def quorum(self, *arguments, check: bool = True) -> subprocess.CompletedProcess:
        command = [quorum_binary(), *arguments, "--data", self.server.data, *self.options]
        done = subprocess.run(command, capture_output=True, text=True, check=False, env=self.server.environment)
        assert done.returncode == 0 or not check, done.stderr
        return done

    def back_up(self, backup: Path) -> None:
        backups.back_up(self.quorum, self.postgres, backup)

    def restore(self, backup: Path) -> None:
        """Afterwards, `api` and `database` are new objects."""
        self.running.close()
        backups.restore(self.quorum, self.postgres, backup, self.server.data)
        self.start()

    def restart(self) -> None:
        """Afterwards, `api` and `database` are new objects, and the log is empty."""
        self.running.close()
        self.start()

    def fix_draws(self, project: int, seed: int) -> None:
        """Replaces the secrets from which a new project draws gold tasks, holdouts and spot checks."""
        self.database.execute(f"UPDATE project SET gold_secret = {seed} WHERE id = {project}")
        self.database.execute(
            "INSERT INTO spot_check_sample (project, share, seed, drawn_through) "
            f"VALUES ({project}, 0, {seed}, 0) ON CONFLICT (project) DO UPDATE SET seed = {seed}")


@contextlib.contextmanager
def running_deployment(folder: Path, engine: str):
    """`engine` is `sqlite` or `postgres`."""
    with postgres_database() if engine == "postgres" else contextlib.nullcontext() as url:
        deployment = Deployment(folder, url)
        with deployment.running:
            deployment.start()
            yield deployment
