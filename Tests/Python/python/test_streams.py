"""Responses that arrive in pieces, or are cut short."""

import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from quorum_client import Client, Event, Unreachable
from quorum_client.events import parse_events


def test_events_are_parsed_wherever_the_stream_is_split():
    stream = ':\n\nid: 1\nevent: jobs\ndata: {"stage": "é: x"}\n\nevent: progress\ndata: {"incompl'.encode()
    for offset in range(len(stream)):
        assert list(parse_events([stream[:offset], stream[offset:]])) == [Event("jobs", {"stage": "é: x"}, "1")]


def test_a_truncated_download_is_an_error():
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Length: 10\r\n\r\nfLaC")

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        client = Client(f"http://127.0.0.1:{server.server_port}", use_proxies=False)
        with pytest.raises(Unreachable, match="6 bytes early"):
            list(client.api.get_task_audio(1))
