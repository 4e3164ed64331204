package import Consensus
internal import Diarisation
package import QuorumCore

package enum ScoreMetric: String, Sendable {
    case wer, cer, accuracy, f1, precision, recall
    case macroF1 = "macro_f1"
    /// The mean absolute error of ratings, and the diarisation error rate.
    case mae, der
    /// Kendall's rank correlation, in which a tie agrees only with a tie.
    case tau = "kendall_tau"
    case topChoice = "top_choice"
    /// The share of the answers that a project counts as correct, where that is more than the equal ones.
    case correct

    package var isErrorRate: Bool { [.wer, .cer, .mae, .der].contains(self) }
    package var isShare: Bool { self != .mae && self != .tau }
}

/// A model's answers, compared with the true ones row by row.
package struct ScoredAnswers: Sendable {
    /// For each row, the number of wrong words, or of missed and invented labels.
    package private(set) var errors: [Int] = []
    private var tallies: [ScoreMetric: Tallies] = [:]

    package subscript(metric: ScoreMetric) -> Tallies { tallies[metric] ?? Tallies() }

    package init(texts: [String], truth: [String], normalisation: TextNormalisation) {
        for (text, truth) in zip(texts, truth) {
            let predicted = TranscriptWords(text, normalisation: normalisation)
            let expected = TranscriptWords(truth, normalisation: normalisation)
            let words = WordErrors(reference: expected.keys, hypothesis: predicted.keys)
            let characters = WordErrors(charactersOf: expected.normalisedText, hypothesis: predicted.normalisedText)
            errors.append(words.errors)
            append(words.errors, of: words.referenceCount, to: .wer)
            append(characters.errors, of: characters.referenceCount, to: .cer)
        }
    }

    /// - Parameters:
    ///   - labels: The spans of each row. A label of a whole row is an empty span.
    ///   - classes: A number for each label. Models that are compared must share them.
    package init(labels: [Set<LabeledSpan>], truth: [Set<LabeledSpan>], classes: inout [String: Int]) {
        for (predicted, expected) in zip(labels, truth) {
            let hits = predicted.intersection(expected)
            errors.append(predicted.count + expected.count - 2 * hits.count)
            append(predicted == expected ? 1 : 0, of: 1, to: .accuracy)
            append(2 * hits.count, of: predicted.count + expected.count, to: .f1)
            append(hits.count, of: predicted.count, to: .precision)
            append(hits.count, of: expected.count, to: .recall)
            let terms = (predicted.sorted() + expected.sorted()).map { span in
                let number = classes[span.label] ?? classes.count
                classes[span.label] = number
                return Tallies.Term(hits.contains(span) ? 1 : 0, of: 1, ratio: number)
            }
            tallies[.macroF1, default: Tallies()].append(unit: terms)
        }
    }

    /// - Parameter ratings: nil counts as far off as the scale allows.
    package mutating func addDistances(of ratings: [Int?], truth: [Int], on scale: ClosedRange<Int>) {
        errors = zip(ratings, truth).map { rating, truth in
            rating.map { abs($0 - truth) } ?? max(truth - scale.lowerBound, scale.upperBound - truth)
        }
        for error in errors { append(error, of: 1, to: .mae) }
    }

    package mutating func addShare(of flags: [Bool], as metric: ScoreMetric) {
        for flag in flags { append(flag ? 1 : 0, of: 1, to: metric) }
    }

    /// - Parameter rankings: Of the same options as the truth. nil orders no pair.
    package init(rankings: [Ranking?], truth: [Ranking]) {
        for (ranking, truth) in zip(rankings, truth) {
            let signs = truth.pairs.map { a, b -> Int in
                let choices = [ranking?.choice(between: a, and: b), truth.choice(between: a, and: b)]
                return choices[0] == choices[1] ? 1 : choices.contains(.tie) || ranking == nil ? 0 : -1
            }
            errors.append(signs.count { $0 < 1 })
            // Each row counts equally, however many options it has.
            append(signs.reduce(0, +) * Self.rowWeight / max(signs.count, 1), of: Self.rowWeight, to: .tau)
            append(ranking?.tiers.first == truth.tiers.first ? 1 : 0, of: 1, to: .topChoice)
            append(ranking == truth ? 1 : 0, of: 1, to: .accuracy)
        }
    }

    /// Speakers get the diarisation error rate without a collar, and labels the F1 score of their time.
    package init(segments: [[TimedSegment]], truth: [[TimedSegment]], haveSpeakers: Bool) {
        for (predicted, expected) in zip(segments, truth) {
            var found = DiarisationErrors()
            if haveSpeakers { found.add(predicted, reference: expected, collar: 0) }
            for track in Set((predicted + expected).map(\.track)) where !haveSpeakers {
                found.add(
                    predicted.filter { $0.track == track }, reference: expected.filter { $0.track == track }, collar: 0)
            }
            let (wrong, hits) = (found.missed + found.falseAlarm + found.confusion, found.speech - found.missed)
            errors.append(wrong)
            append(wrong, of: found.speech, to: .der)
            append(2 * hits, of: hits + found.falseAlarm + found.speech, to: .f1)
            append(hits, of: hits + found.falseAlarm, to: .precision)
            append(hits, of: found.speech, to: .recall)
        }
    }

    /// Makes one row of each list of rows.
    package func merging(_ groups: [[Int]]) -> ScoredAnswers {
        var merged = self
        merged.errors = groups.map { $0.reduce(0) { $0 + errors[$1] } }
        merged.tallies = tallies.mapValues { $0.merging(groups) }
        return merged
    }

    private static let rowWeight = 720_720

    private mutating func append(_ count: Int, of total: Int, to metric: ScoreMetric) {
        tallies[metric, default: Tallies()].append(unit: [Tallies.Term(count, of: total)])
    }
}
