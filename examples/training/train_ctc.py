"""Fine-tunes wav2vec2 with the CTC loss on the normalised waveforms of an export.

    quorum export ... --format parquet --features wav2vec2 --columns normalized --out shards
    torchrun --standalone --nproc-per-node 2 train_ctc.py shards --output_dir model
"""

from functools import partial

from datasets import load_dataset
from transformers import Wav2Vec2ForCTC, Wav2Vec2Processor

from quorum_data.training import Batch, ExportTrainer, Row, padded_labels, parse_arguments


def collate(processor: Wav2Vec2Processor, rows: list[Row]) -> Batch:
    match_case = str.upper if "A" in processor.tokenizer.get_vocab() else str.lower
    texts = [match_case(row["normalized_text"]) for row in rows]
    tokens = processor.tokenizer(texts, padding=True, return_attention_mask=True, return_tensors="pt")
    waveforms = [row["input_values"] for row in rows]
    audio = processor.feature_extractor.pad({"input_values": waveforms}, return_tensors="pt")
    return {**audio, "labels": padded_labels(tokens)}


def main() -> None:
    export, name, options = parse_arguments("facebook/wav2vec2-base-960h")
    data = load_dataset(export).select_columns(["id", "input_values", "normalized_text"]).with_format("numpy")
    processor = Wav2Vec2Processor.from_pretrained(name)
    # A transcript with more characters than its clip has frames would make the loss infinite.
    model = Wav2Vec2ForCTC.from_pretrained(name, ctc_loss_reduction="mean", ctc_zero_infinity=True)
    model.freeze_feature_encoder()
    ExportTrainer(
        model, options, data_collator=partial(collate, processor), processing_class=processor,
        train_dataset=data["train"], eval_dataset=data.get("validation"),
    ).run()


if __name__ == "__main__":
    main()
