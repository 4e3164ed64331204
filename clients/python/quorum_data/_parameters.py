"""Rewording the program's notes, so that they name parameters instead of command-line options."""

import re
from collections.abc import Callable
from typing import Any

_COLUMN_OPTIONS = "label|text|id|split|group|time|protected|audio|input|target|ignore|probabilities|config|keep"
_OTHER_OPTIONS = "reference|train|validation|test|checks|fail-on|compare|thresholds|separator|encoding|sheet|max-loss"
_OTHER_OPTIONS += "|settings|drop"
_PHRASES = {
    "--rows lists": ".rows lists",
    "--drop rules": "drop='rules'",
    "--write-baseline": ".save_baseline()",
    "replace it with --force, or choose another file with --out": "remove it, or choose another out=",
    "--no-header": "header=False",
    "--header": "header=True",
    "--exact-labels": "exact_labels=True",
    "--join-similar": "join_similar=True",
    "--thorough": "thorough=True",
    "--embed-endpoint": "embed_endpoint=",
    "--embed MODEL": "embed=",
    "--embed": "embed=",
    "--heard": "heard=",
    "--recogniser-endpoint": "recogniser_endpoint=",
    "--recogniser": "recogniser=",
    "--missing empty or --missing skip": "missing='empty' or missing='skip'",
    "--ignore-groups": "ignore_groups=True",
    "--kind class": "kind='class'",
    "--prediction": "prediction=",
    "--vectors": "vectors=",
    "--clean-format input": "out_format='input'",
    "--max-loss 1": "max_loss=1",
    "--id none": "id='none'",
    "--train FILE --test FILE": "train= and test=",
}


def with_parameters(text: str) -> str:
    for option, parameter in _PHRASES.items():
        text = text.replace(option, parameter)
    text = re.sub(r"(add |\()--(label|keep) '?([^')]+)'?", r"\1\2='\3'", text)
    option = rf"(?<![\w-])--({_COLUMN_OPTIONS}|{_OTHER_OPTIONS})(?![\w-])(?: (?:COLUMN|FILE|PREFIX))?"
    return re.sub(option, lambda match: match[1].replace("-", "_") + "=", text)


def _names_options(check: dict[str, Any]) -> bool:
    """Return whether a summary suggests options. The others may quote data that only looks like one."""
    return bool(check["verdict"] == "skipped" or check["id"].endswith(".semantic"))


def reworded_report(document: dict[str, Any]) -> dict[str, Any]:
    """Return a report whose notes, advice and reasons for skipping name parameters."""
    checks = [
        check
        | {"advice": check["advice"] and with_parameters(check["advice"])}
        | ({"summary": with_parameters(check["summary"])} if _names_options(check) else {})
        for check in document["checks"]
    ]
    reworded = document | {"notes": [with_parameters(note) for note in document["notes"]], "checks": checks}
    if gate := document.get("gate"):
        summaries = {old["summary"]: new["summary"] for old, new in zip(document["checks"], checks, strict=True)}
        failures = [each | {"reason": summaries.get(each["reason"], each["reason"])} for each in gate["failures"]]
        reworded["gate"] = gate | {"failures": failures}
    return reworded


def reworded_page(page: str, document: dict[str, Any], escape: Callable[[str], str]) -> str:
    """Reword the same sentences in a rendering of the report. The data that it quotes stays as it is."""
    texts = [*document["notes"], *(check["advice"] or "" for check in document["checks"])]
    texts += [check["summary"] for check in document["checks"] if _names_options(check)]
    for text in sorted({text for text in texts if "--" in text}, key=len, reverse=True):
        page = page.replace(escape(text), escape(with_parameters(text)))
    return page
