"""Fine-tunes Whisper on the log-mel features of an export, without decoding any audio.

    quorum export ... --format parquet --features whisper-80 --dtype float16 --out shards
    torchrun --standalone --nproc-per-node 2 train_whisper.py shards --output_dir model
"""

from functools import partial
from pathlib import Path

import torch
from datasets import load_dataset
from huggingface_hub import DatasetCard
from transformers import WhisperForConditionalGeneration, WhisperProcessor

from export_trainer import Batch, ExportTrainer, Row, padded_labels, parse_arguments


def collate(processor: WhisperProcessor, rows: list[Row]) -> Batch:
    # For a recording without speech, the model should write nothing.
    texts = [row["text"].replace("[silence]", "").strip() for row in rows]
    tokens = processor.tokenizer(texts, padding=True, return_tensors="pt")
    return {
        "input_features": torch.stack([row["input_features"] for row in rows]),
        # The model puts the start token back when it shifts the labels.
        "labels": padded_labels(tokens)[:, 1:],
    }


def main() -> None:
    export, name, options = parse_arguments("openai/whisper-small")
    data = load_dataset(export).select_columns(["id", "input_features", "text"]).with_format("torch")
    model = WhisperForConditionalGeneration.from_pretrained(name, dtype=torch.float32)
    processor = WhisperProcessor.from_pretrained(name)
    if getattr(model.generation_config, "is_multilingual", True):
        languages = DatasetCard.load(Path(export, "README.md")).data.get("language") or []
        if len(languages) != 1:
            raise SystemExit(f"{export} must have one language; record it with the uploads, or export with --language")
        processor.tokenizer.set_prefix_tokens(language=languages[0], task="transcribe")
    ExportTrainer(
        model, options, data_collator=partial(collate, processor), processing_class=processor,
        train_dataset=data["train"], eval_dataset=data.get("validation"),
    ).run()


if __name__ == "__main__":
    main()
