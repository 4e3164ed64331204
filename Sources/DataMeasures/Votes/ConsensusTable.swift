package import Consensus
internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

/// The output of `quorum consensus`: one aggregated label per task.
package struct ConsensusTable: Sendable {
    package struct Row: Sendable {
        package let task: String
        package let label: String
        /// The number of votes for the label. For a transcript decided word by word, the minimum over its words.
        package let support: Int
        /// The total number of votes on the task.
        package let votes: Int
        /// The fraction of votes for the label. For a transcript decided word by word, the mean over its words.
        package let agreement: Double
        /// The method's confidence in the label, in 0...1.
        package let confidence: Double
        /// Whether another answer scored equally well.
        package let isTied: Bool
        /// The tied labels, starting with `label`. Empty for transcripts and if there is no tie.
        package let tied: [String]
    }

    /// The compact form of a row, with codes instead of names.
    private struct Entry {
        let item: Int32
        /// The label code or, for a transcript, an index into `texts`.
        let label: Int32
        let support: Int32
        let votes: Int32
        let agreement: Double
        let confidence: Double
        let isTied: Bool
    }

    private let votes: VoteTable
    private let entries: [Entry]
    private let tied: TiedLabels
    /// The aggregated transcripts, rankings or paths, or nil for class labels.
    private let texts: [String]?

    /// Creates a table of the most probable labels.
    package init(_ votes: VoteTable, _ posteriors: LabelPosteriors, threads: Int = 1) {
        self.votes = votes
        let count = votes.coded.itemCount
        var parts: [Part] = []
        entries = [Entry](unsafeUninitializedCapacity: count) { buffer, initialized in
            // Each thread fills its own range of the buffer. The gaps left by tasks without votes are closed
            // afterwards.
            nonisolated(unsafe) let buffer = buffer
            parts = parallelMap(threads, threads: threads) { part in
                Part(buffer, count * part / threads..<count * (part + 1) / threads, votes.coded, posteriors)
            }
            for part in parts {
                (buffer.baseAddress! + initialized).moveInitialize(
                    from: buffer.baseAddress! + part.start, count: part.count)
                initialized += part.count
            }
        }
        tied = parts.reduce(into: TiedLabels()) { $0.add($1.tied) }
        texts = nil
    }

    /// The entries that one thread produces for a range of items.
    private struct Part: Sendable {
        let start: Int
        private(set) var count = 0
        private(set) var tied = TiedLabels()

        /// Writes entries contiguously from the start of the range, skipping items without votes.
        init(
            _ entries: UnsafeMutableBufferPointer<Entry>, _ items: Range<Int>, _ votes: CodedVotes,
            _ posteriors: LabelPosteriors
        ) {
            start = items.lowerBound
            for item in items {
                guard let decision = posteriors.decision(item) else { continue }
                let range = votes.votes(of: item)
                var support = 0
                for vote in range where votes.labels[vote] == decision.label { support += 1 }
                if decision.isTie { tied.add(decision.tied, of: Int32(item)) }
                entries.initializeElement(
                    at: start + count,
                    to: Entry(
                        item: Int32(item), label: decision.label, support: Int32(support), votes: Int32(range.count),
                        agreement: Double(support) / Double(range.count), confidence: decision.probability,
                        isTied: decision.isTie))
                count += 1
            }
        }
    }

    /// Creates a table of aggregated transcripts.
    package init(_ votes: VoteTable, _ transcripts: [TranscriptConsensus]) {
        self.votes = votes
        entries = transcripts.enumerated().map { item, transcript in
            Entry(
                item: Int32(item), label: Int32(item), support: Int32(transcript.support),
                votes: Int32(transcript.votes),
                agreement: transcript.agreement, confidence: transcript.confidence, isTied: transcript.isTied)
        }
        tied = TiedLabels()
        texts = transcripts.map(\.text)
    }

    package init(_ votes: VoteTable, _ structured: StructuredLabels) {
        self.votes = votes
        entries = structured.labels.enumerated().map { item, label in
            let count = votes.coded.votes(of: item).count
            return Entry(
                item: Int32(item), label: Int32(item), support: Int32(label.support), votes: Int32(count),
                agreement: label.agreement, confidence: Double(label.support) / Double(count), isTied: label.isTied)
        }
        tied = TiedLabels()
        texts = structured.labels.map(\.text)
    }

    package var rows: some RandomAccessCollection<Row> { entries.lazy.map(row) }

    package var ties: [Row] { entries.filter(\.isTied).map(row) }

    private func row(_ entry: Entry) -> Row {
        Row(
            task: votes.task(Int(entry.item)), label: texts?[Int(entry.label)] ?? votes.label(entry.label),
            support: Int(entry.support), votes: Int(entry.votes), agreement: entry.agreement,
            confidence: entry.confidence, isTied: entry.isTied, tied: tied.labels(of: entry.item).map(votes.label))
    }

    /// Encodes the table as CSV (RFC 4180) with a header.
    package func csv() -> [UInt8] {
        var text = Array("task,label,support,votes,agreement,confidence\n".utf8)
        for entry in entries {
            votes.tasks.withValue(entry.item) { text.appendCSVField($0) }
            text.append(UInt8(ascii: ","))
            if let texts {
                Array(texts[Int(entry.label)].utf8).withUnsafeBytes { text.appendCSVField($0) }
            } else {
                votes.labels.withValue(entry.label) { text.appendCSVField($0) }
            }
            text.append(
                contentsOf: ",\(entry.support),\(entry.votes),\(entry.agreement),\(entry.confidence)\n".utf8)
        }
        return text
    }
}

/// The tied labels of each item that has a tie.
private struct TiedLabels: Sendable {
    /// Sorted in ascending order.
    private var items: [Int32] = []
    /// The labels of `items[i]` are `labels[starts[i]..<starts[i + 1]]`.
    private var starts: [Int] = [0]
    private var labels: [Int32] = []

    /// - Precondition: `item` is greater than every item added so far.
    mutating func add(_ tied: [Int32], of item: Int32) {
        items.append(item)
        labels += tied
        starts.append(labels.count)
    }

    /// - Precondition: The items of `others` are greater than every item added so far.
    mutating func add(_ others: TiedLabels) {
        items += others.items
        starts += others.starts.dropFirst().map { $0 + labels.count }
        labels += others.labels
    }

    /// - Complexity: O(log *n*) for *n* items.
    func labels(of item: Int32) -> ArraySlice<Int32> {
        var low = 0
        var high = items.count
        while low < high {
            let middle = (low + high) / 2
            if items[middle] < item { low = middle + 1 } else { high = middle }
        }
        return low < items.count && items[low] == item ? labels[starts[low]..<starts[low + 1]] : []
    }
}
