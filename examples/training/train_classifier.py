"""Fine-tunes a text classifier on the annotators' full vote distribution, with a weight per example.

    quorum export ... --format parquet --columns soft-labels,weight --out shards
    torchrun --standalone --nproc-per-node 2 train_classifier.py shards --output_dir model
"""

import json
from functools import partial
from pathlib import Path
from typing import Any

import torch
from datasets import load_dataset
from transformers import AutoModelForSequenceClassification, AutoTokenizer, PreTrainedTokenizerBase

from quorum_data.training import Batch, ExportTrainer, Row, parse_arguments


def collate(tokenizer: PreTrainedTokenizerBase, rows: list[Row]) -> Batch:
    tokens = tokenizer([row["text"] for row in rows], padding=True, truncation=True, return_tensors="pt")
    # Cross-entropy is linear in its targets, so scaling them weights the example.
    targets = [[row["weight"] * share for share in row["soft_label"]] for row in rows]
    return {**tokens, "labels": torch.tensor(targets)}


class SoftLabelTrainer(ExportTrainer):
    def compute_loss(self, model: torch.nn.Module, inputs: Batch, return_outputs: bool = False, **_: object) -> Any:
        targets = inputs.pop("labels")
        outputs = model(**inputs)
        loss = torch.nn.functional.cross_entropy(outputs.logits, targets)
        return (loss, outputs) if return_outputs else loss


def main() -> None:
    export, name, options = parse_arguments("distilbert/distilbert-base-uncased")
    data = load_dataset(export).select_columns(["id", "text", "soft_label", "weight"])
    classes = json.loads(Path(export, "manifest.json").read_bytes())["project"]["classes"]
    tokenizer = AutoTokenizer.from_pretrained(name)
    model = AutoModelForSequenceClassification.from_pretrained(
        name, id2label=dict(enumerate(classes)), label2id={label: index for index, label in enumerate(classes)}
    )
    # The loss is a mean per batch, so the trainer must average it over accumulation steps.
    model.accepts_loss_kwargs = False
    SoftLabelTrainer(
        model, options, data_collator=partial(collate, tokenizer), processing_class=tokenizer,
        train_dataset=data["train"], eval_dataset=data.get("validation"),
    ).run()


if __name__ == "__main__":
    main()
