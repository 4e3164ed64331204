"""Label cycles over HTTP: a durable answer and the next task, in one request."""

from labeling import PORT, Load
from labeling_store import add_people

from .bench import Bench, Contest, peer, require_equal, require_near
from .project import YES_OR_NO, Project, write_tasks

CLIENTS = 32


def label(bench: Bench) -> Contest:
    cycles, load = bench.scaled(5000), Load(bench.folder)
    path, _ = write_tasks(bench, cycles + 1000)
    tokens = [f"token-{client}" for client in range(CLIENTS)]

    def attempt() -> float:
        project = Project(bench, **YES_OR_NO, policy="1/1")
        project.run("import", path)
        project.database.run(*add_people(tokens, str(project.number)))
        with project.server() as server:
            idle = server.cpu
            result = load.run(PORT, project.number, tokens, CLIENTS, "ahead", "--cycles", str(cycles),
                              "--seconds", "120", may_fail=True)
            cpu = server.cpu - idle
            # An orderly shutdown could write answers that were acknowledged too early.
            server.process.kill()
        require_equal(f"failed requests ({result['first_error']})", result["errors"], 0)
        # The requests that are under way at the end still finish.
        answered: int = result["cycles"]
        require_near("cycles", answered, cycles, CLIENTS)
        stored = project.database.rows(
            "SELECT COUNT(*), (SELECT COUNT(*) FROM task WHERE state = 'settled') FROM annotation")
        require_equal("answers and settled tasks", stored, [(answered, answered)])
        return cpu * cycles / answered
    return Contest(attempt, {"SQLite, bare cycles": peer("plain_service", "cycle", path, str(cycles), count=cycles)})
