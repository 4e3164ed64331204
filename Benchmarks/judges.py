"""Replays recorded people and LLM judges through the corrected figure, and checks that its intervals and bounds hold.

    python Benchmarks/judges.py ALTTEST/data

The folder is from github.com/nitaytech/AltTest (Calderon, Reichart and Dror 2025). People have labeled all its items,
so the true figure is known. Each draw hides all labels but a random sample's. The script compiles `JudgedTasks` with
judges/main.swift, and fails if a target is missed.
"""

import argparse
import json
import subprocess
import sys
import tempfile
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from statistics import mean, median, median_low
from typing import Any

from common import ROOT, report

STATISTICS = ROOT / "Sources/Algorithms/Statistics"
SOURCES = [
    ROOT / "Benchmarks/judges/main.swift",
    *ROOT.glob("Sources/Core/QuorumCore/**/SplitMix64.swift"),
    *STATISTICS.glob("Evaluation/Corrected/*.swift"),
    *(STATISTICS / f"Distributions/{name}.swift" for name in ("ChiSquare", "IncompleteBeta", "Normal", "StudentT")),
    *(STATISTICS / f"{name}.swift" for name in ("Inference/DesignEffect", "Inference/PearsonSum", "Numerics")),
]
ASPECTS = ("coherence", "consistency", "fluency", "relevance")
# Each question is a dataset and the ending of its items' names. A share also names the answers that count.
SHARES: list[tuple[str, str, set[Any]]] = [
    ("cebab_aspects", "", {"Positive"}), ("cebab_aspects", "", {"Negative"}), ("cebab_stars", "", {4, 5}),
    ("framing", "", {"yes"}), ("lgbteen", "", {"Yes"}), ("10k_prompts", "", {4, 5}),
    *(("summeval", aspect, {4, 5}) for aspect in ASPECTS),
]
RATINGS = [("cebab_stars", ""), ("10k_prompts", ""), *(("summeval", aspect) for aspect in ASPECTS)]
LABELS = 100
# MT-Bench has only 120 items.
WIN_RATE_LABELS = 40


@dataclass(frozen=True)
class Pair:
    """A question and a judge. Verdicts and labels are indices of `values`."""

    name: str
    items: list[str]
    verdicts: list[int]
    labels: list[int]
    values: list[float]
    kept: list[int]
    sample_size: int = LABELS

    def groups(self) -> list[list[int]]:
        """The items about one review, article, post or summarised document, whose names start alike."""
        groups = defaultdict(list)
        for index, item in enumerate(self.items):
            source = item.split("__")[0]
            # The last three digits of a CEBaB review number its edited versions.
            groups[source[:-3] if self.name.startswith("cebab") else source].append(index)
        return list(groups.values())


@cache
def load(folder: Path) -> tuple[dict[str, list[Any]], dict[str, dict[str, Any]]]:
    """Returns people's answers by item, and each judge's answer by item."""
    votes = defaultdict(list)
    for answers in json.loads((folder / "human_annotations.json").read_text()).values():
        for item, answer in answers.items():
            votes[item].append(answer)
    return votes, json.loads((folder / "llm_annotations.json").read_text())


def majority(answers: Sequence[int]) -> int | None:
    """The most frequent answer, or None after a tie."""
    (first, count), *others = Counter(answers).most_common(2)
    return None if others and others[0][1] == count else first


def pairs(
    folder: Path, ending: str, index: Callable[[Any], int], settle: Callable[[list[int]], int | None], **figure: Any
) -> Iterator[Pair]:
    """One pair for each judge, on the items that have a label and a verdict."""
    votes, judges = load(folder)
    settled = {item: settle([index(vote) for vote in given]) for item, given in votes.items() if item.endswith(ending)}
    for judge, answers in judges.items():
        labels = {item: label for item, label in settled.items() if label is not None and answers.get(item) is not None}
        verdicts = [index(answers[item]) for item in labels]
        yield Pair(f"{folder.name} {ending} {judge}", list(labels), verdicts, list(labels.values()), **figure)


def shares(data: Path) -> Iterator[Pair]:
    for name, ending, wanted in SHARES:
        yield from pairs(data / name, ending, wanted.__contains__, majority, values=[0, 100], kept=[1])


def ratings(data: Path) -> Iterator[Pair]:
    steps = [1, 2, 3, 4, 5]
    for name, ending in RATINGS:
        yield from pairs(data / name, ending, steps.index, median_low, values=steps, kept=[3, 4])


def win_rates(data: Path) -> Iterator[Pair]:
    sides = ["model_a", "tie", "model_b"]
    return pairs(
        data / "mtbench", "", sides.index, median_low, values=[100, 50, 0], kept=[0], sample_size=WIN_RATE_LABELS
    )


def rare_shares(data: Path) -> Iterator[Pair]:
    """Each label's share in a question with many labels, where most strata are thin."""
    votes, judges = load(data / "wax")
    labels = sorted({vote for given in votes.values() for vote in given}.union(*map(dict.values, judges.values())))
    for index, label in enumerate(labels):
        values = [100 * (other == label) for other in labels]
        yield from pairs(data / "wax", "", labels.index, majority, values=values, kept=[index])


def replay(
    program: Path, chosen: list[Pair], options: argparse.Namespace, *, groups: bool = False, loss: str = "none"
) -> list[dict[str, float]]:
    """Returns each pair's means over the draws."""
    replays = [
        {
            "verdicts": list(map(int, pair.verdicts)), "labels": list(map(int, pair.labels)), "values": pair.values,
            "units": pair.groups() if groups else [[index] for index in range(len(pair.items))], "kept": pair.kept,
            "sample_size": pair.sample_size, "draws": options.draws, "loss": loss,
        }
        for pair in chosen
    ]
    command = [str(program), str(options.seed)]
    outcomes: list[dict[str, float]] = json.loads(subprocess.check_output(command, input=json.dumps(replays).encode()))
    return outcomes


def summary(outcomes: list[dict[str, float]]) -> list[object]:
    def rates(key: str) -> list[str]:
        return [f"{combine([outcome[key] for outcome in outcomes]):.1%}" for combine in (mean, min)]

    medians = [median(outcome[key] for outcome in outcomes) for key in ("width", "width_alone", "error", "judge_error")]
    return [len(outcomes), *rates("coverage"), *medians, *rates("bound_held")]


def missed_targets(results: dict[str, list[dict[str, float]]]) -> list[str]:
    coverage = [outcome["coverage"] for outcome in results["shares"]]
    targets = {
        "mean coverage of 94 %": mean(coverage) >= 0.94,
        "coverage of 92 % for each pair": min(coverage) >= 0.92,
        "median width of 14.5 points": median(outcome["width"] for outcome in results["shares"]) <= 14.5,
        "coverage of 93 % with groups": mean(outcome["coverage"] for outcome in results["shares, groups"]) >= 0.93,
    }
    for name, outcomes in results.items():
        targets[f"bound in 95 % of the draws ({name})"] = mean(outcome["bound_held"] for outcome in outcomes) >= 0.95
    return [target for target, is_met in targets.items() if not is_met]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("data", type=Path, help="the folder `data` of AltTest")
    parser.add_argument("--draws", type=int, default=1000, help="samples for each pair")
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    if not (options.data / "mtbench").is_dir():
        parser.error(f"{options.data} has no folder mtbench. Name the folder `data` of github.com/nitaytech/AltTest.")

    def grouped(chosen: list[Pair]) -> list[Pair]:
        return [pair for pair in chosen if len(pair.groups()) < len(pair.items)]

    share_pairs, rating_pairs = list(shares(options.data)), list(ratings(options.data))
    with tempfile.TemporaryDirectory() as work:
        program = Path(work) / "judges"
        flags = ["-O", "-wmo", "-swift-version", "6", "-package-name", "quorum"]
        subprocess.run(["swiftc", *flags, "-o", program, *SOURCES], check=True)
        results = {
            "shares": replay(program, share_pairs, options),
            "shares, groups": replay(program, grouped(share_pairs), options, groups=True),
            "shares, errors unlabeled": replay(program, share_pairs, options, loss="unlabeled"),
            "shares, errors erased": replay(program, share_pairs, options, loss="erased"),
            "shares, groups, errors erased": replay(program, grouped(share_pairs), options, groups=True, loss="erased"),
            "shares of many labels": replay(program, list(rare_shares(options.data)), options),
            "mean ratings": replay(program, rating_pairs, options),
            "mean ratings, groups": replay(program, grouped(rating_pairs), options, groups=True),
            "win rates": replay(program, list(win_rates(options.data)), options),
        }
    header = ["figure", "pairs", "coverage", "lowest", "width", "people alone", "error", "judge's", "bound", "lowest"]
    report(
        "Widths and errors are medians over the pairs, in percentage points or steps of the rating", header,
        [[name, *summary(outcomes)] for name, outcomes in results.items()],
    )
    if missed := missed_targets(results):
        sys.exit("Missed: " + "; ".join(missed))


if __name__ == "__main__":
    main()
