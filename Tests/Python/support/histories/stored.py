"""A history's own record of the captions, trained models and exports that a project must have."""

import hashlib
from dataclasses import dataclass, field
from pathlib import PurePath

from support.histories.database import Row
from support.histories.snapshot import Snapshot

DAY = 86_400
# The server keeps finished captions for this long.
CAPTION_SECONDS = 30 * DAY


@dataclass
class Caption:
    uploader: int
    filename: str
    content: bytes = field(repr=False)
    group: str | None
    uploaded_at: float
    keeps_recording: bool = False
    # Retention was due at some time, or a source has taken the recording over.
    may_lack_recording: bool = False
    # The source that it has become, while that exists.
    source: int | None = None

    @property
    def sha256(self) -> str:
        return hashlib.sha256(self.content).hexdigest()

    def is_of(self, source: Row) -> bool:
        return self.sha256 == source.sha256 or PurePath(self.filename).stem == PurePath(source.filename).stem

    def may_have_expired(self, now: float) -> bool:
        return self.source is None and now - self.uploaded_at >= CAPTION_SECONDS


@dataclass
class TrainedModel:
    # The tasks that it has learned from.
    tasks: set[int]
    # By path: the SHA-256, once its training is done.
    files: dict[str, str] | None = None

    def has_lost_data(self, state: Snapshot) -> bool:
        return not all(task in state.tasks and state.tasks[task].has_content for task in self.tasks)


@dataclass
class StoredExport:
    request: dict
    # While these stay the same, so do its files.
    inputs: tuple
    # By path: the SHA-256.
    files: dict[str, str]
    # It was written at the first time, and last asked for at the second.
    written_at: float
    requested_at: float
    jobs: set[int]
    is_deleted: bool = False


@dataclass
class Stored:
    # By job. What is deleted or erased leaves these two.
    captions: dict[int, Caption] = field(default_factory=dict)
    models: dict[int, TrainedModel] = field(default_factory=dict)
    # The SHA-256 of every file that was uploaded for captions.
    captioned_files: set[str] = field(default_factory=set)
    # By version and name.
    exports: dict[tuple[str, str], StoredExport] = field(default_factory=dict)
    # The jobs whose export a manager or the retention rule has deleted.
    deleted_results: set[int] = field(default_factory=set)
    # By version: how often a problem was accepted, which outdates its exports.
    acceptances: dict[str, int] = field(default_factory=dict)

    def delete_export(self, key: tuple[str, str]) -> None:
        self.exports[key].is_deleted = True
        self.deleted_results |= self.exports[key].jobs

    def erased_by(self, subject: dict, state: Snapshot) -> tuple[set[int], set[int]]:
        """The captions and the models that erasing a source or a speaker must remove."""
        speaker = subject.get("speaker")
        tasks = [
            task for task in state.tasks.values()
            if task.source == subject.get("source") or speaker and task.speaker == speaker]
        touched = {subject.get("source"), *(task.source for task in tasks)}
        sources = [row for row in state.rows["sources"] if row.id in touched or speaker and row.speaker == speaker]
        captions = {
            job for job, caption in self.captions.items()
            if speaker and caption.group in (None, speaker) or any(map(caption.is_of, sources))}
        models = {job for job, model in self.models.items() if model.tasks & {task.id for task in tasks}}
        return captions & state.captions.keys(), models & state.models
