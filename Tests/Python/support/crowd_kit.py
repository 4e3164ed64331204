"""What crowd-kit makes of votes."""

import warnings
from dataclasses import dataclass

import pandas

from support.recorded import recorded


@dataclass
class Fitted:
    # Tasks × labels.
    probabilities: pandas.DataFrame
    # By worker; empty if the method has none.
    skills: pandas.Series


def fit(method: str, votes: pandas.DataFrame, weights: pandas.Series | None = None, **settings) -> Fitted:
    """`method` names a class of `crowdkit.aggregation`. MACE starts from equal workers."""
    result = crowd_kit(method, votes, weights, **settings)
    return Fitted(pandas.DataFrame(result["probabilities"]), pandas.Series(result["skills"], dtype=float))


@recorded
def crowd_kit(method, votes, weights, **settings):
    # The import alone takes seconds.
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        from crowdkit import aggregation

    class EqualStart(aggregation.MACE):
        def _initialize(self, n_workers, n_labels):
            super()._initialize(n_workers, n_labels)
            self.spamming_[:] = 0.5
            self.thetas_[:] = 1 / n_labels

    model = (EqualStart if method == "MACE" else getattr(aggregation, method))(**settings)
    model.fit(*([votes] if weights is None else [votes, weights]))
    skills = {}
    if method == "MACE":
        skills = dict(zip(votes.worker.unique(), model.spamming_[:, 1] / model.spamming_.sum(axis=1), strict=True))
    elif method == "Wawa":
        skills = model.skills_.to_dict()
    return {"probabilities": {} if method == "Wawa" else model.probas_.to_dict(), "skills": skills}
