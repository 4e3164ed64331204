import BatchPrediction
import CommandSupport

extension StatusLine: PredictionStatus {}
