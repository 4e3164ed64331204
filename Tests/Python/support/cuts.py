"""Helpers for tests of a chunk's context and of moving cuts."""

import io
import urllib.request

import numpy
import soundfile

from support.server import PATIENCE_SECONDS, Client


def bursts(count: int, rate: int = 16_000, subtype: str = "PCM_16") -> bytes:
    """A WAV file of rising tones of 1.2 s with pauses of faint noise."""
    noise = numpy.random.default_rng(count)
    time = numpy.arange(int(1.2 * rate)) / rate
    parts = []
    for index in range(count):
        tone = 0.4 * numpy.sin(2 * numpy.pi * (300 + 100 * index) * time) * numpy.sin(numpy.pi * time / 1.2)
        parts += [tone + noise.normal(0, 0.01, time.size), noise.normal(0, 0.0002, int(0.6 * rate))]
    target = io.BytesIO()
    soundfile.write(target, numpy.concatenate(parts), rate, format="WAV", subtype=subtype)
    return target.getvalue()


def samples_of(content: bytes) -> numpy.ndarray:
    return soundfile.read(io.BytesIO(content), dtype="int32")[0]


def download(client: Client, path: str) -> bytes:
    request = urllib.request.Request(client.base + path, headers={"Authorization": f"Bearer {client.token}"})
    with urllib.request.urlopen(request, timeout=PATIENCE_SECONDS) as response:
        return response.read()


def tasks_of(client: Client, project: dict) -> list[dict]:
    return client.call("GET", f"/api/v1/projects/{project['id']}/tasks?limit=500")["tasks"]


def current_tasks(client: Client, project: dict) -> list[dict]:
    """The tasks that are not discarded, in time order."""
    tasks = [task for task in tasks_of(client, project) if task["state"] != "discarded"]
    return sorted(tasks, key=lambda task: task["chunk"]["start"])


def context_of(client: Client, task: dict) -> dict:
    return client.call("GET", f"/api/v1/tasks/{task['id']}/context")


def move_end(client: Client, task: dict, samples: int) -> dict:
    sample = context_of(client, task)["after"]["start_sample"] + samples
    return client.call("POST", f"/api/v1/tasks/{task['id']}/cut", {"edge": "end", "sample": sample})
