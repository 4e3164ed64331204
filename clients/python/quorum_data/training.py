"""What training scripts share: their arguments, and a trainer that uses each example exactly once per epoch.

It needs `quorum-data[training]`.
"""

import json
import math
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import torch
from torch.utils.data import DataLoader, Sampler
from transformers import HfArgumentParser, Trainer, TrainingArguments, set_seed
from transformers.trainer_utils import get_last_checkpoint

Row = dict[str, Any]
Batch = dict[str, Any]


def argument_parser(default_model: str, config: type = TrainingArguments) -> HfArgumentParser:
    """A parser of the export's folder, `--model` and the trainer's options."""
    parser = HfArgumentParser(config)
    parser.add_argument("export", help="the folder that `quorum export` wrote")
    parser.add_argument("--model", default=default_model, help="a model on the Hugging Face Hub, or a folder")
    parser.set_defaults(dataloader_num_workers=2, remove_unused_columns=False, use_cpu=not torch.cuda.is_available())
    return parser


def parse_arguments(default_model: str, config: type = TrainingArguments) -> tuple[str, str, TrainingArguments]:
    """Returns the export's folder, the model's name and the trainer's options."""
    options, inputs = argument_parser(default_model, config).parse_args_into_dataclasses()
    # The trainer does this only after the model has drawn the weights of its new layers.
    set_seed(options.seed)
    return inputs.export, inputs.model, options


def padded_labels(tokens: Batch) -> Any:
    """Token ids with -100 in place of padding, which the loss then ignores."""
    return tokens["input_ids"].masked_fill(tokens["attention_mask"] == 0, -100)


@dataclass
class CollatorWithIds:
    collate: Callable[[list[Row]], Batch]

    def __call__(self, rows: list[Row]) -> Batch:
        return {**self.collate(rows), "ids": [str(row["id"]) for row in rows]}


class ExactBatches(Sampler[list[int]]):
    """Shuffles the examples and gives every rank the same number of batches.

    `DistributedSampler` evens out the ranks by repeating or dropping examples. This makes batches smaller instead.
    """

    def __init__(self, examples: int, options: TrainingArguments) -> None:
        self.options = options
        self.examples = examples
        self.epoch = 0
        steps = math.ceil(self.examples / (options.train_batch_size * options.world_size))
        self.batch_count = steps * options.world_size
        if self.batch_count > self.examples:
            raise ValueError(f"{self.examples} examples leave a rank idle; use larger batches or fewer ranks")

    def set_epoch(self, epoch: int) -> None:
        self.epoch = epoch

    def __len__(self) -> int:
        return int(self.batch_count // self.options.world_size)

    def __iter__(self) -> Iterator[list[int]]:
        order = torch.randperm(self.examples, generator=torch.Generator().manual_seed(self.options.seed + self.epoch))
        for batch in order.tensor_split(self.batch_count)[self.options.process_index :: self.options.world_size]:
            yield batch.tolist()


class ExactLoader(DataLoader[Row]):
    """Loads `ExactBatches`. When the trainer resumes within an epoch, it builds another loader around them."""

    def __init__(self, data: Any, collate: Callable[[list[Row]], Batch], options: TrainingArguments) -> None:
        self.batches = ExactBatches(len(data), options)
        super().__init__(
            data, batch_sampler=self.batches, collate_fn=collate, num_workers=options.dataloader_num_workers
        )

    def set_epoch(self, epoch: int) -> None:
        self.batches.set_epoch(epoch)


class ExportTrainer(Trainer):
    """Logs the example ids of each step to `steps-RANK.jsonl`, so that a spike in the loss leads back to the data."""

    def get_train_dataloader(self) -> ExactLoader:
        return ExactLoader(self.train_dataset, CollatorWithIds(self.data_collator), self.args)

    def training_step(self, model: torch.nn.Module, inputs: Batch, num_items_in_batch: int | None = None) -> Any:
        ids = inputs.pop("ids")
        loss = super().training_step(model, inputs, num_items_in_batch)
        step = {"epoch": int(self.state.epoch), "step": self.state.global_step, "loss": loss.item(), "ids": ids}
        with self.step_log.open("a") as log:
            print(json.dumps(step), file=log)
        return loss

    @property
    def step_log(self) -> Path:
        return Path(self.args.output_dir, f"steps-{self.args.process_index}.jsonl")

    def run(self) -> None:
        """Trains, saves the model, and reports the validation loss if the export has that split."""
        self.step_log.parent.mkdir(parents=True, exist_ok=True)
        self._forget_unsaved_steps()
        self.train(self.args.resume_from_checkpoint)
        self.save_model()
        if self.eval_dataset is not None:
            self.log_metrics("eval", self.evaluate())

    def _forget_unsaved_steps(self) -> None:
        """The steps after the checkpoint are taken again. A killed process may also have left half a line."""
        kept = []
        checkpoint = self.args.resume_from_checkpoint
        if checkpoint and self.step_log.exists():
            folder = get_last_checkpoint(self.args.output_dir) if checkpoint is True else checkpoint
            saved = json.loads(Path(folder, "trainer_state.json").read_bytes())["global_step"]
            lines = self.step_log.read_text().splitlines(keepends=True)
            kept = [line for line in lines if line.endswith("\n") and json.loads(line)["step"] < saved]
        self.step_log.write_text("".join(kept))
