"""Tunes a language model on pairwise comparisons with TRL's direct preference optimisation (DPO).

    quorum export ... --format preference --out pairs
    torchrun --standalone --nproc-per-node 2 train_preference.py pairs --output_dir model
"""

from datasets import load_dataset
from trl import DPOConfig, DPOTrainer

from quorum_data.training import ExportTrainer, parse_arguments


class PreferenceTrainer(ExportTrainer, DPOTrainer):
    pass


def main() -> None:
    export, name, options = parse_arguments("HuggingFaceTB/SmolLM2-135M-Instruct", DPOConfig)
    data = load_dataset(export)
    PreferenceTrainer(name, args=options, train_dataset=data["train"], eval_dataset=data.get("validation")).run()


if __name__ == "__main__":
    main()
