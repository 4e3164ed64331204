internal import DatasetReader
internal import RowAnalysis

/// A check that needs all rows in one process. Distributed jobs skip it.
protocol InMemoryCheck: Check {
    func measure(_ data: MeasuredData) -> CheckOutcome

    /// Returns what this search would look for in the data on one machine, as the subject of a `SearchGap`. Returns nil
    /// if one machine would skip the search too.
    func omittedSubject(in data: PartitionedData) throws -> String?
}

extension InMemoryCheck {
    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        try data.inMemory.map(measure) ?? outcomeInJob(data)
    }

    func outcomeInJob(_ data: PartitionedData) throws -> CheckOutcome {
        let reason = "this check runs only on one machine, in quorum measure"
        guard approach == .search, let subject = try omittedSubject(in: data) else { return .skipped(reason) }
        return .omitted(reason, SearchGap(subject: subject, cause: .distributedJob))
    }

    func omittedSubject(in data: PartitionedData) throws -> String? { title.lowercased() }
}

// The subjects stand together, because they make one sentence. Checks with the same subject are named once.

extension PictureStatistics {
    func omittedSubject(in data: PartitionedData) -> String? { "faulty images" }
}

extension PictureDuplicates {
    func omittedSubject(in data: PartitionedData) -> String? { "altered copies of images" }
}

extension PictureOverlap {
    func omittedSubject(in data: PartitionedData) -> String? { PictureDuplicates().omittedSubject(in: data) }
}

extension AudioStatistics {
    func omittedSubject(in data: PartitionedData) -> String? { "faulty recordings" }
}

extension AudioDuplicates {
    func omittedSubject(in data: PartitionedData) -> String? { "copies of recordings" }
}

extension AudioOverlap {
    func omittedSubject(in data: PartitionedData) -> String? { AudioDuplicates().omittedSubject(in: data) }
}

extension TranscriptFit {
    func omittedSubject(in data: PartitionedData) -> String? { "transcripts that do not fit their recordings" }
}

extension SemanticDuplicates {
    func omittedSubject(in data: PartitionedData) throws -> String? {
        let areTexts = !data.roles.textIsAnswer && (data.schema.hasInputText || !data.schema.hasParts)
        return try areTexts && data.outcomeWithoutProse() == nil ? "paraphrases" : nil
    }
}

extension SemanticOverlap {
    func omittedSubject(in data: PartitionedData) throws -> String? {
        try SemanticDuplicates().omittedSubject(in: data)
    }
}

extension SharedInteractions {
    func omittedSubject(in data: PartitionedData) -> String? {
        data.interactionColumns == nil ? nil : "pairs of a user and an item in two splits"
    }
}

extension TestLabels {
    func omittedSubject(in data: PartitionedData) -> String? { "a model's labels outside training" }
}

extension OddMinorities {
    func omittedSubject(in data: PartitionedData) throws -> String? {
        guard data.splits.contains(where: { $0.rowCount >= Minority.minCells }), try data.reasonRowsAreVotes() == nil
        else { return nil }
        return try data.schema.hasParts && !data.textColumns.isEmpty || data.outcomeWithoutProse() == nil
            ? "texts unlike the rest" : nil
    }
}

extension OddBlocks {
    func omittedSubject(in data: PartitionedData) throws -> String? {
        try data.splits.contains { $0.rowCount >= BlockSearch.minRows } && data.reasonRowsAreVotes() == nil
            ? "odd batches of rows" : nil
    }
}
