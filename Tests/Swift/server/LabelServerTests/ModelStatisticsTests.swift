import Consensus
import Foundation
import LabelStore
import QuorumCore
import ServiceRecords
import Testing

@testable import LabelServer
@testable import LabelServices
@testable import LabelWorker

/// Daily statistics of a model's predictions.
@Suite struct ModelStatisticsTests {
    private static let day: Int64 = 86_400_000

    private func makeStatistics(
        _ kind: TaskKind, _ predictions: [(day: Int64, key: String, score: Double?, label: String?)]
    ) throws -> ModelStatistics {
        var statistics = ModelStatistics()
        let question = QuestionSettings(kind: kind).question
        for (index, prediction) in predictions.enumerated() {
            statistics.add(
                EvaluatedPrediction(
                    id: PredictionID(Int64(index + 1)), model: "m", key: prediction.key, score: prediction.score,
                    createdAt: Timestamp(milliseconds: prediction.day * Self.day + Int64(index)),
                    label: prediction.label),
                by: question, hasWords: kind == .transcription)
        }
        return statistics
    }

    @Test func daysAreMeasuredSeparately() throws {
        let statistics = try makeStatistics(
            .classification,
            [
                (20_000, "x", 0.9, "x"), (20_000, "y", 0.7, "x"), (20_001, "x", 0.5, nil), (20_001, "x", nil, "y"),
                (20_003, "z", nil, nil),
            ])
        #expect(
            statistics.total.predictions == 5 && statistics.total.labelMatches.compared == 3
                && statistics.total.labelMatches.matched == 1)
        #expect(statistics.days.keys.sorted() == [20_000, 20_001, 20_003])
        let days = try [20_000, 20_001, 20_003].map { try #require(statistics.days[$0]) }
        #expect(days.map(\.predictions) == [2, 2, 1])
        let meanScore = try #require(days[0].meanScore)
        #expect(abs(meanScore - 0.8) < 1e-12 && days[1].meanScore == 0.5 && days[2].meanScore == nil)
        #expect(days.map(\.labelMatches.matched) == [1, 0, 0])
        #expect(days[0].labelShift(from: days[0]) == 0)
        // Shares 1/2, 1/2 against 1, 0: their mean is 3/4, 1/4.
        let divergence = 0.25 * log2(2.0 / 3) + 0.25 * log2(2.0) + 0.5 * log2(4.0 / 3)
        let shift = try #require(days[1].labelShift(from: days[0]))
        #expect(abs(shift - divergence.squareRoot()) < 1e-12)
        #expect(days[2].labelShift(from: days[0]) == 1, "nothing in common")
        #expect(ModelStatistics.start(ofDay: 20_000).iso8601.hasPrefix("2024-10-04T00:00:00"))
    }

    @Test func transcriptsHaveWordErrorsButNoLabelShift() throws {
        let statistics = try makeStatistics(
            .transcription, [(1, "one two", 0.5, "one too"), (1, "three", 0.5, "three"), (2, "four", 0.5, "five")])
        #expect(statistics.total.wordErrorRate.rate == 0.5)
        #expect(statistics.days[1]?.wordErrorRate.rate == 1.0 / 3 && statistics.days[2]?.wordErrorRate.rate == 1)
        let first = try #require(statistics.days[1])
        #expect(statistics.days[2]?.labelShift(from: first) == nil)
    }
}
