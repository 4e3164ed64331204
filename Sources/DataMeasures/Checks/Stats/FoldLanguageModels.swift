internal import CoreAlgorithms
internal import DatasetReader
internal import Glibc
internal import RowAnalysis
internal import Statistics
internal import TableIO
internal import TextSimilarity

/// A language model for each fold of a sample of texts, trained on the other folds.
///
/// A text's hash decides its fold, so any text can be scored by a model that has not seen it.
struct FoldLanguageModels: Sendable {
    static let foldCount = 5
    private static let blockLength = 1 << 14
    private static let scoredShare = 0.02

    private let sample: TextSample
    private let threads: Int

    init(_ sample: TextSample, threads: Int) { (self.sample, self.threads) = (sample, threads) }

    static func fold(ofHash hash: UInt64) -> Int { Int(hash % UInt64(foldCount)) }

    /// The perplexity of each text of the sample.
    var perplexitiesOfSample: [Double] {
        let foldScores = parallelMap(Self.foldCount, threads: threads) { fold in
            let model = model(without: fold)
            return sample.texts.indices.filter { Self.fold(ofHash: sample.texts[$0].hash) == fold }.map {
                ($0, model.perplexity(sample.texts[$0].words))
            }
        }
        var scores = [Double](repeating: 0, count: sample.texts.count)
        for (index, score) in foldScores.joined() { scores[index] = score }
        return scores
    }

    /// Returns the rows of the sampled tables whose perplexity exceeds a limit.
    ///
    /// Only the likely rows are scored: the sample's outliers, the top few percent by `RoughSurprisal`, and all that it
    /// ranks as high as one of the alarming outliers.
    ///
    /// - Parameters:
    ///   - columns: The texts of each table.
    ///   - outliers: Indices into the sample's texts.
    ///   - alarming: Those of the outliers whose like must not be missed.
    func rows(of columns: [Column], above logLimit: Double, minWords: Int, outliers: [Int], alarming: [Int])
        -> [(table: Int, row: Int, perplexity: Double)]
    {
        let packed = columns.map(PackedTexts.init)
        let rough = RoughSurprisal(sample: PackedTexts(copying: sample.texts.map { ($0.table, $0.row) }, from: packed))
        var estimates = packed.map { rough.estimates(of: $0, threads: threads) }
        let sorted = RadixSort.sorted(
            estimates.joined().filter { $0.wordCount >= minWords }.map { Double($0.surprisal) })
        let top = sorted.isEmpty ? 0 : Float(sorted[Int((1 - Self.scoredShare) * Double(sorted.count))])
        let cutoff = alarming.reduce(top) { min($0, estimates[sample.texts[$1].table][sample.texts[$1].row].surprisal) }
        for index in outliers { estimates[sample.texts[index].table][sample.texts[index].row].surprisal = .infinity }
        let candidates = columns.indices.flatMap { table in
            estimates[table].indices.filter { estimates[table][$0].surprisal >= cutoff && !columns[table].isNull($0) }
                .map { (table: table, row: $0) }
        }
        return zip(candidates, perplexities(of: candidates, in: packed, minWords: minWords)).compactMap {
            place, score in
            score.flatMap { log($0) > logLimit ? (place.table, place.row, $0) : nil }
        }
    }

    /// The perplexity of each of some rows, or nil if it has too few words.
    private func perplexities(of rows: [(table: Int, row: Int)], in texts: [PackedTexts], minWords: Int) -> [Double?] {
        let models = parallelMap(Self.foldCount, threads: threads) { model(without: $0) }
        let codes = Dictionary((0..<Int32(sample.vocabulary)).map { (sample.word($0), $0) }) { first, _ in first }
        let blocks = rows.indices.blocks(of: Self.blockLength)
        return parallelMap(blocks.count, threads: threads) { index in
            let breaker = WordBreaker()
            var words = WordCounts()
            // The sample's code for each word of the block. All unknown words get one code.
            var translation: [Int32] = []
            return rows[blocks[index]].map { table, row -> Double? in
                let (count, hash) = texts[table].withCells { cells in
                    TextNormaliser.withNormalised(cells[row]) {
                        (words.add($0, breaker: breaker), OrderedTexts.hash($0))
                    }
                }
                guard count >= minWords else { return nil }
                for code in translation.count..<words.vocabulary {
                    translation.append(codes[words.word(Int32(code))] ?? Int32(sample.vocabulary))
                }
                let text = words.sequence.dropLast().suffix(count).map { translation[Int($0)] }
                return models[Self.fold(ofHash: hash)].perplexity(text[...])
            }
        }.flatMap { $0 }
    }

    private func model(without fold: Int) -> KneserNey {
        KneserNey(sample.texts.filter { Self.fold(ofHash: $0.hash) != fold }.map(\.words))
    }
}
