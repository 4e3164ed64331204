internal import QuorumCore

/// An export format: how it lays out examples, names its files and describes itself.
///
/// To add a format, conform to this protocol and add the type to `ExportFormat.allCases`. The static members are used
/// to plan the shards. An instance is created once the plan is known.
protocol DatasetFormat: Sendable {
    static var info: FormatInfo { get }

    /// The type that writes this format if the rows are graded chats instead of labels. The default is nil.
    static var chatsVariant: (any DatasetFormat.Type)? { get }

    /// The size of an empty shard in bytes. The default is zero.
    static var overhead: Int64 { get }

    /// The approximate number of bytes that an example adds to its shard, not counting computed features.
    ///
    /// - Parameter extraSize: The size of the example's optional columns as JSON.
    static func footprint(of example: Example, mediaSize: Int64, extraSize: Int64, kind: TaskKind) -> Int64

    /// Why the format cannot hold an example, such as "tie"; nil if it can. The manifest counts examples by reason.
    static func skipReason(for example: Example) -> Message?

    /// The same, for a format that has styles. The default ignores them.
    static func skipReason(for example: Example, styles: [ExportStyle]) -> Message?

    /// Why the format cannot hold a question, although it holds others of that kind. The default is nil.
    static func obstacle(to question: QuestionSettings) -> Message?

    /// Why a task of a form is no example. By default, it is none if the exported question has no label.
    static func skipReason(in task: FormTask) -> Message?

    /// What may surprise the user in how an example is written. The default is nil.
    static func caveat(for example: Example) -> Message?

    /// The same, for a format that can have several to report.
    static func caveats(for example: Example) -> [Message?]

    /// The messages that it writes for a trainer, whose tool calls have objects as arguments. The default is none.
    static func turns(of example: Example) -> [ChatMessage]

    /// Whether it writes times within transcripts. By default, it does in the column for them.
    static func usesWordTimes(with options: ExportOptions) -> Bool

    /// What the files cannot say about its timing, such as that times are estimated. The default is nil.
    static func caveat(forTimesOf example: Example, options: ExportOptions) -> Message?

    /// The key by which the writer sorts a shard, so that the lineage can give each example's row.
    ///
    /// Keys are compared as UTF-8 bytes. The default, nil, means that the writer keeps the version's order.
    static func sortKey(of example: Example) -> String?

    init(_ context: ExportContext) throws(ExportError)

    /// Describes the files for the dataset card and the Croissant metadata.
    var layout: FormatLayout { get }

    /// The shard's main file, relative to the export. The manifest and the lineage name the shard by it.
    func path(of shard: PlannedShard) -> String

    /// Converts a recording to the form that the writer stores, on a worker thread. The default keeps it as it is.
    func transcode(_ media: MediaFile, of example: Example) throws(ExportError) -> MediaFile

    /// Starts a shard. The writer must create the file at `path(of:)`, and may create others.
    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter

    /// Writes the files that describe all shards, which an earlier run may have written. The default writes nothing.
    func writeIndex(of shards: [Manifest.Shard], in folder: OutputFolder) throws(ExportError)
}

extension DatasetFormat {
    static var chatsVariant: (any DatasetFormat.Type)? { nil }

    static var overhead: Int64 { 0 }

    static func footprint(of example: Example, mediaSize: Int64, extraSize: Int64, kind: TaskKind) -> Int64 {
        // 40 bytes for the five numeric columns.
        mediaSize + extraSize + example.strings.reduce(40) { $0 + Int64($1?.utf8.count ?? 0) }
    }

    static func skipReason(for example: Example) -> Message? { nil }

    static func skipReason(for example: Example, styles: [ExportStyle]) -> Message? { skipReason(for: example) }

    static func skipReason(in task: FormTask) -> Message? { task.skipReason }

    static func obstacle(to question: QuestionSettings) -> Message? { nil }

    static func caveat(for example: Example) -> Message? { nil }

    static func caveats(for example: Example) -> [Message?] { [caveat(for: example)] }

    static func turns(of example: Example) -> [ChatMessage] { [] }

    static func usesWordTimes(with options: ExportOptions) -> Bool { options.columns.contains(.wordTimes) }

    static func caveat(forTimesOf example: Example, options: ExportOptions) -> Message? { nil }

    static func sortKey(of example: Example) -> String? { nil }

    func transcode(_ media: MediaFile, of example: Example) throws(ExportError) -> MediaFile { media }

    func writeIndex(of shards: [Manifest.Shard], in folder: OutputFolder) throws(ExportError) {}
}
