"""`evaluate`: score and compare models' predictions."""

from __future__ import annotations

import json
import os
import warnings
from collections.abc import Mapping, Sequence
from typing import Any, Generic, Literal, cast

from . import _html
from ._command import Command, comma_separated
from ._errors import QuorumWarning
from ._frames import Adapter, column_name
from ._inputs import Inputs, add_references, column_list
from ._source import Source
from ._types import Column, Columns, Data, FrameT, References, StrPath


class Evaluation(Generic[FrameT]):
    """The result of `evaluate`. A notebook shows it as a page.

    Example:
        >>> result = quorum_data.evaluate(pd.DataFrame({"label": [1, 0]}), [1, 1])
        >>> result
        model: accuracy 50.0 %
    """

    def __init__(self, document: dict[str, Any], html: str, adapter: Adapter) -> None:
        self._document = document
        self._html = html
        self._adapter = adapter

    @property
    def scores(self) -> FrameT:
        """A row for each subset, metric and model, with the difference from the first model.

        Example:
            >>> result = quorum_data.evaluate(pd.DataFrame({"label": [1, 0]}), [1, 1])
            >>> result.scores.metric.tolist()
            ['accuracy', 'macro_f1']
        """
        return self._frame(self._document["scores"])

    @property
    def slices(self) -> FrameT:
        """A row for each slice and model, worst first.

        Example:
            >>> test = pd.DataFrame({"label": [1, 0] * 5, "language": ["en", "de"] * 5})
            >>> result = quorum_data.evaluate(test, [1] * 10)
            >>> result.slices.slice.tolist()
            ['de', 'en']
        """
        return self._frame(self._document["slices"])

    @property
    def recall(self) -> FrameT:
        """A row for each model and true label, with the share of its rows that the model got right.

        Example:
            >>> result = quorum_data.evaluate(pd.DataFrame({"label": [1, 0]}), [1, 1])
            >>> result.recall.recall.tolist()
            [0.0, 1.0]
        """
        return self._frame(self._document["recall"])

    @property
    def confusion(self) -> FrameT:
        """The confusion matrix, as a row for each model, true label and prediction that occur together.

        Example:
            >>> result = quorum_data.evaluate(pd.DataFrame({"label": [1, 0]}), [1, 1])
            >>> result.confusion[["label", "prediction", "rows"]].values.tolist()
            [['0', '1', 1], ['1', '1', 1]]
        """
        return self._frame(self._document["confusion"])

    @property
    def agreement(self) -> FrameT:
        """A row for each model, with its and a person's agreement with the other people, if the data has their answers.

        Example:
            >>> test = pd.DataFrame({"label": [1, 0], "rater_1": [1, 0], "rater_2": [1, 0]})
            >>> quorum_data.evaluate(test, [1, 1]).agreement[["person", "judge"]].values.tolist()
            [[1.0, 0.5]]
        """
        return self._frame(self._document["agreement"])

    @property
    def figures(self) -> FrameT:
        """With `random_sample`, a row for each model, slice and figure: a label's share, the mean or the win rate.

        Example:
            >>> chats = pd.DataFrame({"label": ["pass", "fail"] * 20 + [None] * 160})
            >>> result = quorum_data.evaluate(chats, ["pass"] * 200, random_sample=True)
            >>> result.figures[["label", "value", "judge"]].values.tolist()
            [['fail', 0.5, 0.0], ['pass', 0.5, 1.0]]
        """
        return self._frame(self._document["figures"])

    def to_dict(self) -> dict[str, Any]:
        """Return the command's JSON, which also has the examples.

        Example:
            >>> result = quorum_data.evaluate(pd.DataFrame({"label": [1, 0]}), [1, 1])
            >>> result.to_dict()["rows"]
            2
        """
        return self._document

    def to_html(self) -> str:
        """Return a self-contained page.

        Example:
            >>> result = quorum_data.evaluate(pd.DataFrame({"label": [1, 0]}), [1, 1])
            >>> result.to_html()[:15]
            '<!doctype html>'
        """
        return self._html

    def __repr__(self) -> str:
        return "\n".join(self._document["conclusions"])

    def _repr_html_(self) -> str:
        return _html.embedded_page("Evaluation", self._html)

    def _frame(self, rows: list[dict[str, Any]]) -> FrameT:
        columns = {name: [row[name] for row in rows] for first in rows[:1] for name in first if name != "examples"}
        return cast(FrameT, self._adapter.from_columns(columns))


def evaluate(
    data: Data[FrameT],
    predictions: object = None,
    *,
    on: str | None = None,
    question: str | None = None,
    kind: Literal["text", "class", "labels", "spans", "tags", "rating", "ranking", "segments", "relations"]
    | None = None,
    prediction: str | None = None,
    missing: Literal["refuse", "empty", "skip"] = "refuse",
    slice: Columns | None = None,
    term: str | Sequence[str] | None = None,
    normalise: str | Sequence[str] | None = None,
    ignore_groups: bool = False,
    random_sample: bool = False,
    reference: References | None = None,
    target: Column | None = None,
    label: Column | None = None,
    text: Column | None = None,
    id: Column | None = None,
    split: Column | None = None,
    group: Columns | None = None,
    audio: Column | None = None,
    exact_labels: bool = False,
    thorough: bool = False,
    examples: int | None = None,
    config: str | None = None,
    temporary: StrPath | None = None,
) -> Evaluation[FrameT]:
    """Score models on the test split, and find whether and where they differ.

    The arguments that are not listed here are those of `measure`.

    Args:
        data: The dataset. Include its training split to get the scores without leaked rows.
        predictions: A table, a path, or one answer for each row in order. For several models, a mapping of their
            names to these, with the baseline first. Leave it out if `data` is one table that holds the
            predictions too, and name their column with `prediction`.
        on: The split to score. The default is test, or else validation.
        question: The question to score, if the data is the export of a form.
        kind: What the answers are. By default it is detected.
        prediction: The column with the predictions. By default it is found by name.
        missing: Whether to refuse rows without a prediction, score them as empty answers, or skip them.
        slice: Further columns to compare the models by.
        term: Names and terms to score in transcripts.
        normalise: What to ignore in texts, or `"none"`. The default is case, punctuation and space.
        ignore_groups: Treat rows as independent.
        random_sample: Declare that the labeled rows were drawn at random from all predicted rows. `figures` then has
            the models' figures for all rows, corrected by the labels.

    Raises:
        CommandError: The predictions do not match the data.

    Example:
        >>> test = pd.DataFrame({"text": ["great", "dull", "fine", "bad"], "label": [1, 0, 1, 0]})
        >>> quorum_data.evaluate(test, {"mine": [1, 0, 0, 0]})
        mine: accuracy 75.0 %
    """
    if predictions is None:
        if prediction is None or isinstance(data, Mapping):
            raise TypeError("pass the predictions, or one table as the data and its column of them as `prediction`")
        predictions = {prediction: data}
    models = predictions if isinstance(predictions, Mapping) else {"model": predictions}
    inputs = Inputs(data)
    with Command("evaluate", temporary) as command:
        inputs.add_to(command, target=target, label=label, text=text, id=id, split=split, group=group, audio=audio)
        add_references(command, reference)
        command.add_operands([_file(command, f"model-{number}", each) for number, each in enumerate(models.values())])
        command.add_options(name=list(models), on=on, kind=kind, prediction=prediction, missing=missing, config=config)
        command.add_options(term=[term] if isinstance(term, str) else list(term or []))
        command.add_options(slice=list(map(column_name, column_list(slice))), normalise=comma_separated(normalise))
        command.add_options(question=question)
        command.add_flags(random_sample=random_sample)
        command.add_flags(ignore_groups=ignore_groups, exact_labels=exact_labels, thorough=thorough)
        html = command.folder / "evaluation.html"
        command.add_options(examples=examples, json="-", html=html)
        document = command.run()
        for message in document["warnings"]:
            warnings.warn(message, QuorumWarning, stacklevel=2)
        return Evaluation(document, command.read(html), inputs.adapter)


def _file(command: Command, name: str, predictions: Any) -> str:
    is_table = isinstance(predictions, str | os.PathLike) or any(
        hasattr(type(predictions), attribute) for attribute in ("columns", "column_names")
    )
    if is_table:
        return Source(name, predictions).pattern(command)
    # The position keeps empty answers at the end from counting as blank lines.
    rows = (
        answer if isinstance(answer, Mapping) else {"position": position, "prediction": answer}
        for position, answer in enumerate(predictions)
    )
    path = command.folder / f"{name}.jsonl"
    path.write_text("".join(json.dumps(row, default=_plain) + "\n" for row in rows))
    return str(path)


def _plain(value: Any) -> object:
    """Convert an array, a tensor, one of their numbers, or a set."""
    return value.tolist() if hasattr(value, "tolist") else list(value)
