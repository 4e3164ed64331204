"""Measure, clean, search and generate datasets, aggregate votes, chunk recordings and run models.

Example:
    >>> import pandas as pd
    >>> import quorum_data
    >>> reviews = pd.DataFrame({"text": ["great", "dull", "great"], "label": [1, 0, 1]})
    >>> report = quorum_data.measure(reviews)
    >>> reviews.drop(report["duplicates.exact"].surplus.index)
        text  label
    0  great      1
    1   dull      0
"""

from typing import TYPE_CHECKING

from quorum_client import Client, JobFailed, QuorumError, Refusal, TimedOut, Unreachable

from . import _program, testing
from ._check import CheckResult
from ._chunk import chunk
from ._clean import CleanResult, clean
from ._consensus import ConsensusResult, consensus
from ._errors import AmbiguousIndexWarning, CommandError, QuorumWarning
from ._evaluate import Evaluation, evaluate
from ._folds import FoldReports, measure_folds
from ._generate import GeneratedData, generate
from ._measure import measure
from ._predict import predict
from ._problem import Problem
from ._report import Report
from ._search import search
from ._settings import init

__all__ = [
    "AmbiguousIndexWarning",
    "CheckResult",
    "CleanResult",
    "Client",
    "CommandError",
    "ConsensusResult",
    "Evaluation",
    "FoldReports",
    "GeneratedData",
    "JobFailed",
    "Problem",
    "QuorumError",
    "QuorumWarning",
    "Refusal",
    "Report",
    "TimedOut",
    "Unreachable",
    "chunk",
    "clean",
    "consensus",
    "evaluate",
    "generate",
    "init",
    "measure",
    "measure_folds",
    "predict",
    "search",
    "testing",
]

if TYPE_CHECKING:
    __version__: str
else:
    # The version is looked up on first use, so that importing the package starts no process.
    def __getattr__(name: str) -> str:
        if name == "__version__":
            return _program.version()
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
