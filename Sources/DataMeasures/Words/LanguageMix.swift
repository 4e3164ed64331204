internal import Consensus
internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import Statistics
internal import TableIO

/// The distribution of languages in a text column.
///
/// Large columns are sampled down to 2,000 texts, independently of row order. The 95 % margin of error of a share is
/// then at most 2.2 percentage points.
struct LanguageMix: Mergeable {
    static let maxTexts = 2_000

    /// The number of texts sampled, out of `available`.
    private(set) var texts: Int
    private(set) var available: Int
    /// The name of the detector, or why a task could not load it.
    private(set) var detector: String?
    private(set) var detectorError: String?
    private var counts: [LanguageDetector.Answer: Int] = [:]

    /// - Parameter sampled: The rows of `column` that are in the sample.
    fileprivate init(_ column: Column, sampled: [Int], threads: Int) {
        (texts, available) = (sampled.count, (0..<column.count).count { !column.isNull($0) })
        let detector: LanguageDetector
        do { detector = try LanguageDetector() } catch {
            detectorError = error.reason
            return
        }
        self.detector = detector.name
        let text = column.asText()
        let pieces = Self.pieces(sampled.count, threads)
        let answers = parallelMap(pieces.count, threads: threads) { piece in
            text.withCells { cells in sampled[pieces[piece]].map { detector.detect(cells[$0]) } }
        }
        for answer in answers.joined() { counts[answer, default: 0] += 1 }
    }

    mutating func merge(_ other: LanguageMix) {
        texts += other.texts
        available += other.available
        detector = [detector, other.detector].compactMap { $0 }.min()
        detectorError = [detectorError, other.detectorError].compactMap { $0 }.min()
        counts.merge(other.counts, uniquingKeysWith: +)
    }

    /// The rows that have a text, ordered by the part of it that the detector examines.
    fileprivate static func candidates(_ column: Column, threads: Int) -> Population.Candidates {
        let text = column.asText()
        let rows = (0..<column.count).filter { !column.isNull($0) }
        let pieces = pieces(rows.count, threads)
        let hashes = parallelMap(pieces.count, threads: threads) { piece in
            text.withCells { cells in
                rows[pieces[piece]].map { ByteHash.hash(LanguageDetector.examinedPrefix(cells[$0]), seed: 0) }
            }
        }
        return Population.Candidates(rows: rows, hashes: hashes.flatMap { $0 })
    }

    private static func pieces(_ count: Int, _ threads: Int) -> [Range<Int>] {
        let length = max(1, (count + threads * 4 - 1) / (threads * 4))
        return stride(from: 0, to: count, by: length).map { $0..<min($0 + length, count) }
    }

    /// The detected languages and their counts, most frequent first.
    var languages: [(tag: String, count: Int)] {
        counts.compactMap { answer, count in
            guard case .language(let tag) = answer else { return nil }
            return (tag: tag, count: count)
        }.sorted { ($1.count, $0.tag) < ($0.count, $1.tag) }
    }

    func count(_ answer: LanguageDetector.Answer) -> Int { counts[answer] ?? 0 }

    var reported: ReportValue {
        [
            "texts": .integer(texts), "of_texts": .integer(available), "found": table.values(languages),
            "unreliable": shareTable.value(count(.unreliable)), "undetermined": shareTable.value(count(.undetermined)),
        ]
    }

    func figure(_ title: String) -> Figure {
        let unidentified = [("unreliable", count(.unreliable)), ("undetermined", count(.undetermined))]
        return table.figure(title, languages + unidentified.filter { $0.1 > 0 })
    }

    private var table: FindingTable<(tag: String, count: Int)> {
        [.text("language", heading: "Language") { $0.tag }, .group(shareTable) { $0.count }]
    }

    private var shareTable: FindingTable<Int> {
        func cell(_ interval: ProportionInterval) -> String {
            "\(Wording.decimal(interval.low * 100, 1)) to \(Wording.percent(interval.high))"
        }
        return [
            .count("texts", heading: "Texts") { $0 },
            .fraction("share", heading: "Share") { texts == 0 ? nil : Double($0) / Double(texts) },
            .custom(
                "interval", heading: "95 % interval", json: { [.number($0.low), .number($0.high)] }, cell: cell,
                { ProportionInterval(successes: Double($0), trials: texts) }),
        ]
    }
}

extension PartitionedData {
    /// The languages of a split's texts. Each part examines its own share of the sample, so no text is sent.
    func languageMix(of column: String, split: Int) throws -> LanguageMix {
        let (name, threads) = ("languages.\(split).\(column)", settings.threads)
        let population = Population(name: name, table: split) {
            LanguageMix.candidates($0.splits[split].table[column]!, threads: threads)
        }
        return try sampleInPlace(from: population, limit: LanguageMix.maxTexts).reduce(name) { part, rows in
            LanguageMix(part.splits[split].table[column]!, sampled: rows, threads: threads)
        }.get()
    }
}
