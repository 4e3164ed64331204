"""A receiver of webhooks on loopback, and a project whose events reach it."""

import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from support.server import PASSWORD, PATIENCE_SECONDS, Client, wait_for

TEXT = "\n\n".join(f"Passage {n} is about the weather, which was as it was. " * 4 for n in range(4))


class Receiver:
    """Takes messages, answering each with the next of `statuses`, else with 204."""

    def __init__(self, dribbles: bool = False):
        # Status, path, headers and body of each.
        self.log, self.statuses = [], []
        self.released = threading.Event()
        receiver = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self):
                body = self.rfile.read(int(self.headers["Content-Length"])).decode()
                status = receiver.statuses.pop(0) if receiver.statuses else 204
                receiver.log.append((status, self.path, dict(self.headers), body))
                self.send_response(status)
                if status == 302:
                    self.send_header("Location", f"http://127.0.0.1:{receiver.port}/elsewhere")
                if status == 429:
                    self.send_header("Retry-After", "3600")
                self.send_header("Content-Length", "60" if dribbles else "0")
                self.end_headers()
                if dribbles:
                    self.wfile.write(b"x")
                    receiver.released.wait(PATIENCE_SECONDS)

            def log_message(self, *_):
                pass

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.port = self.server.server_port
        self.url = f"http://127.0.0.1:{self.port}/hook"

    @property
    def messages(self) -> list:
        return [message[1:] for message in self.log]

    def __enter__(self) -> "Receiver":
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        return self

    def __exit__(self, *_):
        self.released.set()
        self.server.shutdown()
        self.server.server_close()

    def wait(self, count: int) -> list:
        wait_for(lambda: len(self.messages) >= count, f"{count} messages")
        return self.messages


def start(visitor: Client, data) -> tuple[Client, str]:
    account = {"token": (data / "setup-token").read_text().strip(), "name": "lead", "password": PASSWORD}
    admin = Client(visitor.base, visitor.call("POST", "/api/v1/setup", account)["token"])
    project = admin.call("POST", "/api/v1/projects", {
        "name": "Mood", "kind": "classification", "labels": ["glad", "sad"], "policy": "1/1"})["id"]
    return admin, f"/api/v1/projects/{project}"


def cut(admin: Client, root: str) -> None:
    admin.call("POST", f"{root}/sources?filename=a.txt", TEXT.encode(), "text/plain")
    wait_for(lambda: admin.call("GET", f"{root}/sources")["sources"][0]["state"] == "ready", "the chunks")
