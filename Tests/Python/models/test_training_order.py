"""The trainer of `quorum_data.training`."""

import json

import pytest

from support.python_package import quorum_data  # noqa: F401


@pytest.mark.slow(release=True)
def test_resuming_within_an_epoch_keeps_the_order_of_the_examples(tmp_path):
    import torch
    from transformers import TrainingArguments

    from quorum_data.training import ExportTrainer

    class Model(torch.nn.Linear):
        def forward(self, values):
            return {"loss": super().forward(values).sum()}

    def batches(checkpoint: str | None) -> list[list[str]]:
        options = TrainingArguments(
            str(tmp_path), per_device_train_batch_size=4, num_train_epochs=3, save_steps=9, use_cpu=True,
            resume_from_checkpoint=checkpoint)
        trainer = ExportTrainer(
            Model(1, 1), options, data_collator=lambda rows: {"values": torch.ones(len(rows), 1)},
            train_dataset=[{"id": number} for number in range(24)])
        trainer.run()
        return [json.loads(line)["ids"] for line in trainer.step_log.read_text().splitlines()]

    whole = batches(None)
    assert whole[:6] != whole[6:12]
    assert batches(str(tmp_path / "checkpoint-9")) == whole
