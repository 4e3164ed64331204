"""A server without users, together with its clock and its database."""

import contextlib
from dataclasses import dataclass
from pathlib import Path

from support.histories.api import Api
from support.histories.clock import Clock
from support.histories.database import PostgreSQL, SQLite
from support.postgres import postgres_database
from support.server import Server, set_up_token


@dataclass
class Deployment:
    api: Api
    clock: Clock
    database: SQLite | PostgreSQL
    setup_token: str
    log: Path

    def fix_draws(self, project: int, seed: int) -> None:
        """Replaces the secrets from which a new project draws gold tasks, holdouts and spot checks."""
        self.database.execute(f"UPDATE project SET gold_secret = {seed} WHERE id = {project}")
        self.database.execute(
            "INSERT INTO spot_check_sample (project, share, seed, drawn_through) "
            f"VALUES ({project}, 0, {seed}, 0) ON CONFLICT (project) DO UPDATE SET seed = {seed}")


@contextlib.contextmanager
def running_deployment(folder: Path, engine: str):
    """`engine` is `sqlite` or `postgres`."""
    clock = Clock(folder / "clock")
    with contextlib.ExitStack() as stack:
        url = stack.enter_context(postgres_database()) if engine == "postgres" else None
        options = ["--private-models", "--private-webhooks", *(["--database", url] if url else [])]
        server = Server(folder / "data", options, clock.environment)
        stack.enter_context(server)
        database = PostgreSQL(url) if url else SQLite(server.data / "quorum.sqlite")
        stack.callback(database.close)
        api = Api(server.port)
        stack.callback(api.connection.close)
        yield Deployment(api, clock, database, set_up_token(server.data), Path(server.log.name))
