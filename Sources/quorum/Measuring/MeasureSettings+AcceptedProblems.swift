import DataMeasures
import LabelStore

extension MeasureSettings {
    mutating func accept(_ problems: [AcceptedProblem]) {
        for problem in problems { accept(problem.decision.entries, reason: problem.decision.reason) }
    }
}
