"""Imports into a project, and exports from it."""

import tarfile
from pathlib import Path

import numpy
import polars
import soundfile

from .bench import Bench, Contest, peer, require_equal
from .project import YES_OR_NO, Project, write_tasks

RATE, CLIP_SECONDS = 16_000, 4


def import_texts(bench: Bench) -> Contest:
    path, tasks = write_tasks(bench, bench.scaled(100_000))

    def attempt() -> float:
        project = Project(bench, **YES_OR_NO, policy="2/3")
        cpu = project.run("import", path)
        stored = project.database.rows(
            "SELECT t.item, c.text FROM task t JOIN chunk c ON c.id = t.chunk WHERE t.state = 'open' ORDER BY t.id")
        require_equal("the open tasks", stored, tasks.rows())
        return cpu
    return Contest(attempt, {"SQLite, one table": peer("plain_service", "import", path, count=len(tasks))})


def export_texts(bench: Bench) -> Contest:
    path, tasks = write_tasks(bench, bench.scaled(50_000))
    # Two answers that differ leave the decision to the third.
    labels = numpy.random.default_rng(9).choice(["yes", "no"], len(tasks)).tolist()
    answers = [(item, f"person-{person}", answer) for item, label in zip(tasks["id"], labels, strict=True)
               for person, answer in enumerate(("yes", "no", label))]
    polars.DataFrame(answers, ["id", "annotator", "label"], orient="row").write_csv(bench.folder / "answers.csv")
    project, out = Project(bench, **YES_OR_NO, policy="2/3"), bench.folder / "export"
    project.run("import", path)
    project.freeze_with(bench.folder / "answers.csv")

    def attempt() -> float:
        cpu, shards = project.export("jsonl")
        examples = polars.read_ndjson(shards).select("text", "label").rows()
        require_equal("the examples", sorted(examples), sorted(zip(tasks["text"], labels, strict=True)))
        lineage = polars.read_ndjson(out / "lineage.jsonl")["annotations"]
        support = lineage.list.eval(polars.element().struct["supports"]).list.sort().to_list()
        require_equal("the support in the lineage", support, [[False, True, True]] * len(tasks))
        return cpu
    floor = peer("plain_service", "export", path, out, count=len(tasks) + len(answers))
    return Contest(attempt, {"SQLite and a hashed copy": floor})


def write_clips(folder: Path, count: int) -> dict[str, int]:
    """Returns a hash of the samples by transcript. FLAC halves this noise of 8 bits, as it does speech."""
    folder.mkdir()
    random, hashes = numpy.random.default_rng(10), {}
    names = [f"clip-{index}.wav" for index in range(count)]
    for index, name in enumerate(names):
        samples = random.integers(-128, 128, CLIP_SECONDS * RATE, dtype=numpy.int16)
        soundfile.write(folder / name, samples, RATE)
        hashes[f"recording number {index}"] = hash(samples.tobytes())
    polars.DataFrame({"file_name": names, "text": list(hashes)}).write_csv(folder / "metadata.csv")
    return hashes


def export_clips(bench: Bench) -> Contest:
    hashes = write_clips(bench.folder / "corpus", bench.scaled(1600))
    project = Project(bench, kind="transcription", policy="1/1")
    project.freeze_with(bench.folder / "corpus")

    def attempt() -> float:
        cpu, shards = project.export("webdataset")
        unpacked = bench.cleared("unpacked")
        for shard in shards:
            with tarfile.open(shard) as archive:
                archive.extractall(unpacked)
        clips = [(clip.with_suffix(".txt").read_text(), hash(soundfile.read(clip, dtype="int16")[0].tobytes()))
                 for clip in unpacked.rglob("*.flac")]
        require_equal("the transcripts and samples", sorted(clips), sorted(hashes.items()))
        return cpu
    return Contest(attempt, {"a hashed copy": peer("hashed_copy", bench.folder / "unpacked", count=len(hashes))})
