internal import DatasetReader
internal import QuorumCore
internal import RowAnalysis

/// Finds splits whose target texts have nothing to do with their inputs, as after one of two files was sorted.
enum UnrelatedTargets {
    /// Without a sound split to compare with, it takes this many rows and targets that are sentences.
    private static let minRows = 400
    private static let minBytes = 30

    /// - Parameter continued: The splits whose targets are known to continue their inputs.
    static func findings(in sample: ModelSample, except continued: Set<Int>) -> [Finding] {
        let (data, schema) = (sample.data, sample.data.schema)
        guard let input = data.roles.text?.column, let main = schema.targetColumn, input != main, sample.hasWords
        else { return [] }
        let inputs = sample.texts(input).map(\.count)
        // Rejected answers may be drawn at random on purpose, so only a difference between the splits counts.
        let targets = schema.shape == .preference ? schema.target.map(\.column) : [main]
        return targets.flatMap { target in
            let (words, lengths) = (sample.words(of: [input, target]), sample.texts(target).map(\.count))
            let rows = sample.ranges.map { $0.filter { inputs[$0] > 0 && lengths[$0] > 0 } }
            let splits = rows.map { PairedTexts(rows: $0, words: words, lengths: inputs + lengths) }
            return splits.indices.filter { !continued.contains($0) }.compactMap { split -> Finding? in
                let sound = splits.firstIndex { splits[split].lackTheFit(of: $0) }
                let isSuspect =
                    target == targets[0] && split == data.trainingSplit && splits[split].seemUnrelated
                    && rows[split].count { lengths[$0] >= minBytes } >= max(minRows, rows[split].count / 2)
                guard sound != nil || isSuspect else { return nil }
                let misfit: Message =
                    "in \(data.splits[split].name), a row's '\(target)' fits its input no better than another row's does"
                return data.finding(
                    sound == nil ? .warn : .fail, .whole, in: [split], column: target, kind: "unrelated",
                    statement: sound.map { Message("\(misfit), unlike in \(data.splits[$0].name)") } ?? misfit,
                    advice: "Read some rows to see whether '\(target)' belongs to them. Targets lose their rows when "
                        + "one of two files is sorted, shuffled or filtered."
                ).with(
                    examples: rows[split].prefix(data.settings.exampleLimit).map { sample.example($0, target: target) },
                    values: ["split": .text(data.splits[split].name)])
            }
        }
    }
}
