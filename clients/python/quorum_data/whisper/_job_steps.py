"""`train` as a server runs it: in the job's folder, with progress, and resuming after a crash."""

import errno
import os
import shutil
import sys
import time
from pathlib import Path
from typing import Any

import torch
from transformers import TrainerCallback, TrainerControl, TrainerState

from . import _train

CHECKPOINT_SECONDS = 300
#: Marks a checkpoint whose files are all on disk.
COMPLETE = "complete"
#: A weight and the optimiser's two moments.
CHECKPOINT_BYTES_PER_PARAMETER = 12
#: What a checkpoint leaves free for the server's database.
RESERVED_BYTES = 250_000_000


def train(folder: Path, base: str, options: list[str]) -> None:
    """Trains on `export`. The folder `model` appears once it is complete."""
    output = folder / "training"
    arguments = [
        str(folder / "export"), f"--model={base}", f"--output_dir={output}",
        "--warmup_steps=0.1", "--save_strategy=epoch", "--dataloader_num_workers=0", "--disable_tqdm=true",
        "--report_to=none", f"--fp16={torch.cuda.is_available()}", *options,
    ]
    complete = [marker.parent for marker in output.glob(f"checkpoint-*/{COMPLETE}")]
    latest = max(complete, key=lambda path: int(path.name.removeprefix("checkpoint-")), default=None)
    _remove_checkpoints(output, keeping=latest)
    if latest:
        arguments.append(f"--resume_from_checkpoint={latest}")
    _train.main(arguments, [Checkpoints(output)])
    _sync(output)
    output.rename(folder / "model")


class Checkpoints(TrainerCallback):
    """Reports progress, and keeps one recent checkpoint that is known to be complete."""

    def __init__(self, output: Path) -> None:
        self._output = output
        self._saved_at = time.monotonic()

    def on_step_end(self, args: Any, state: TrainerState, control: TrainerControl, **others: Any) -> None:
        _report(state.global_step / state.max_steps)
        needed = others["model"].num_parameters() * CHECKPOINT_BYTES_PER_PARAMETER + RESERVED_BYTES
        if shutil.disk_usage(self._output).free < needed:
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))
        is_due = time.monotonic() - self._saved_at > CHECKPOINT_SECONDS
        control.should_save = is_due and not control.should_training_stop

    def on_epoch_end(self, args: Any, state: TrainerState, control: TrainerControl, **others: Any) -> None:
        # Saving the same step again would overwrite the only complete checkpoint.
        control.should_save = not control.should_training_stop and not self._folder(state).exists()

    def on_save(self, args: Any, state: TrainerState, control: TrainerControl, **others: Any) -> None:
        checkpoint = self._folder(state)
        _sync(checkpoint)
        (checkpoint / COMPLETE).touch()
        _remove_checkpoints(self._output, keeping=checkpoint)
        self._saved_at = time.monotonic()

    def _folder(self, state: TrainerState) -> Path:
        return self._output / f"checkpoint-{state.global_step}"


def _remove_checkpoints(output: Path, keeping: Path | None = None) -> None:
    for checkpoint in set(output.glob("checkpoint-*")):
        if checkpoint != keeping:
            shutil.rmtree(checkpoint)


def _sync(folder: Path) -> None:
    for path in filter(Path.is_file, folder.iterdir()):
        with path.open("rb") as file:
            os.fsync(file.fileno())


def _report(share: float) -> None:
    print(f"progress {share:.4f}", file=sys.stderr, flush=True)
