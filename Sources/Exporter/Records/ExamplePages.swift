internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// Reads the examples of a version in order, a page at a time.
struct ExamplePages: Sendable {
    /// The usual number of examples on a page. Passes with the same length can share an `ExampleSpool`.
    static let defaultLength = 500

    let version: VersionID
    let store: LabelStore
    let view: FormView
    private let pageLength: Int
    private let spool: ExampleSpool?
    /// Nil to keep them.
    private let tags: TranscriptTags?
    private let withTimings: Bool
    /// Where to read the pauses of chunks. Nil if they are not needed.
    private let waveforms: (any RecordingFiles)?
    /// The count when the version was frozen. Erased examples leave their pages short.
    private let exampleCount: Int
    private let selection: [Split?]?
    private let pairs: ReplyPairs?

    /// - Parameters:
    ///   - spool: Where the pages are kept between passes. Nil reads them from the database each time.
    ///   - selection: The split of each example to read, by ordinal, from an earlier pass. Nil reads all.
    init(
        of version: DatasetVersion, in store: LabelStore, pageLength: Int = defaultLength, spool: ExampleSpool? = nil,
        selection: [Split?]? = nil,
        tags: TranscriptTags? = nil, withTimings: Bool = false, waveforms: (any RecordingFiles)? = nil, view: FormView,
        pairs: ReplyPairs? = nil
    ) {
        self.pairs = pairs
        self.waveforms = waveforms
        self.withTimings = withTimings
        self.view = view
        self.tags = tags
        self.version = version.id
        self.store = store
        self.pageLength = pageLength
        self.spool = spool
        exampleCount = version.exampleCount
        self.selection = selection
    }

    /// Calls `body` with each page in order, reading ahead in the background.
    func read(_ body: ([Example]) async throws(ExportError) -> Void) async throws(ExportError) {
        try await read(withVotes: false, { (examples) throws(ExportError) in examples }, body)
    }

    /// Calls `body` with each transformed page in order, reading and transforming ahead in the background.
    func read<Page: Sendable>(
        withVotes: Bool, _ transform: @escaping @Sendable ([Example]) async throws(ExportError) -> Page,
        _ body: (Page) async throws(ExportError) -> Void
    ) async throws(ExportError) {
        let count = (exampleCount + pageLength - 1) / pageLength
        let splits: GroupSplits
        do {
            splits = try await store.versions.groupSplits(of: version)
        } catch {
            throw ExportError(store: error)
        }
        try await readAhead(
            count,
            read: { (number) throws(ExportError) in
                try await transform(try await page(number, splits, withVotes: withVotes))
            },
            body)
    }

    private func page(_ number: Int, _ splits: GroupSplits, withVotes: Bool) async throws(ExportError) -> [Example] {
        try ExportError.checkCancellation()
        let first = number * pageLength
        let ordinals = first..<min(first + pageLength, exampleCount)
        if let selection, selection[ordinals].allSatisfy({ $0 == nil }) { return [] }
        var rows: [VersionExample]
        var partners: [VersionExample] = []
        do {
            rows = try await store.versions.examples(of: version, unpacking: packedPage(at: ordinals), splits: splits)
            if let selection { rows.removeAll { selection[$0.ordinal] == nil } }
            if let pairs {
                let rejected = rows.compactMap { pairs.rejected[$0.ordinal] }
                partners = try await store.versions.examples(of: version, at: rejected, splits: splits)
            }
        } catch {
            throw ExportError(store: error)
        }
        let tasks = try await examples(of: rows, withVotes: withVotes)
        guard let pairs, !partners.isEmpty else {
            return view.extracted == nil ? tasks : tasks.flatMap { $0.rows(tags: tags) }
        }
        let rejected = Dictionary(
            uniqueKeysWithValues: try await examples(of: partners, withVotes: withVotes).map { ($0.ordinal, $0) })
        // A partner is missing only if it was erased during the export, which then fails.
        return tasks.map { task in pairs.rejected[task.ordinal].flatMap { rejected[$0] }.map(task.preferred) ?? task }
    }

    private func packedPage(at ordinals: Range<Int>) async throws(StoreError) -> PackedRows {
        if let page = spool?.page(at: ordinals) { return page }
        let page = try await store.versions.packedExamples(of: version, ordinals: ordinals)
        spool?.add(page, at: ordinals)
        return page
    }

    private func examples(of rows: [VersionExample], withVotes: Bool) async throws(ExportError) -> [Example] {
        var votes: [TaskID: [VersionVote]] = [:]
        var timings: [ChunkID: [Timing]] = [:]
        do {
            if withTimings { timings = try await store.sources.timings(of: rows.map(\.chunk.id)) }
            if withVotes || view.namesQuestions {
                var all = try await store.versions.votes(of: version, tasks: rows.map(\.label.task))
                if !view.form.commentsOnShuffledOptions.isEmpty {
                    all = try await store.versions.addingPresentations(to: all)
                }
                votes = Self.byTask(all)
            }
        } catch {
            throw ExportError(store: error)
        }
        let activities = try await waveforms?.speechActivity(in: rows.map(\.chunk))
        // Consecutive examples usually share a source, so its key prefix is cached.
        var cached: (source: SourceID, builder: ExampleKey)?
        return rows.map { row -> Example in
            let builder =
                if let cached, cached.source == row.chunk.source { cached.builder } else { ExampleKey(in: row.source) }
            cached = (row.chunk.source, builder)
            return view.example(
                row, key: builder.key(of: row.chunk), votes: votes[row.label.task] ?? [],
                timings: timings[row.chunk.id] ?? [], activity: activities?[row.chunk.id], tags: tags)
        }
    }

    /// - Parameter votes: Sorted by task.
    private static func byTask(_ votes: [VersionVote]) -> [TaskID: [VersionVote]] {
        var groups = [TaskID: [VersionVote]](minimumCapacity: votes.count)
        var start = 0
        for last in votes.indices where last + 1 == votes.count || votes[last + 1].task != votes[last].task {
            groups[votes[last].task] = Array(votes[start...last])
            start = last + 1
        }
        return groups
    }
}

extension ExportError {
    init(store error: StoreError) {
        self.init(
            .store, "database", error.message, remedy: "check the data folder and the database, then run it again")
        isDiskFull = error.code == .diskFull
    }
}
