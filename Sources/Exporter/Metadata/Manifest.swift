package import QuorumCore
import ServiceRecords

/// An export's `manifest.json`: the version it was made from, and the size and checksum of every file.
package struct Manifest: Sendable, Hashable, Codable {
    package struct VersionInfo: Sendable, Hashable, Codable {
        package let name: String
        package let digest: String
        package let createdAt: String
        /// The number of examples erased since freezing, which the export omits; nil if there are none.
        package let erased: Int?

        init(_ version: DatasetVersion) {
            name = version.name
            digest = version.digest
            createdAt = version.createdAt.iso8601
            erased = version.erasedCount > 0 ? version.erasedCount : nil
        }
    }

    package struct ProjectInfo: Sendable, Hashable, Codable {
        package let name: String
        package let kind: TaskKind
        /// The labels or rating points in index order; nil for transcripts.
        package let classes: [String]?
        /// The form as JSON text, if the export holds a whole one.
        package let form: String?
    }

    package struct SplitSize: Sendable, Hashable, Codable {
        package let name: Split
        package let rows: Int
        package let bytes: Int64
        package let shards: Int
    }

    package struct Shard: Sendable, Hashable, Codable {
        /// Relative to the manifest.
        package let path: String
        package let split: Split
        package let rows: Int
        package let bytes: Int64
        package let sha256: String
    }

    /// Examples that the format cannot hold.
    package struct Skipped: Sendable, Hashable, Codable {
        package let reason: String
        package let rows: Int
    }

    /// The tags that were removed from transcripts.
    package struct RemovedTags: Sendable, Hashable, Codable, CustomStringConvertible {
        package struct Tag: Sendable, Hashable, Codable {
            package let tag: String
            package let count: Int
        }

        package let count: Int
        /// Up to ten.
        package let mostCommon: [Tag]

        /// Returns nil if there are none.
        init?(_ counts: [String: Int]) {
            guard !counts.isEmpty else { return nil }
            count = counts.values.reduce(0, +)
            mostCommon = counts.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.prefix(10)
                .map { Tag(tag: $0.key, count: $0.value) }
        }

        /// Such as `3 ([noise] 2, [cough] 1)`.
        package var description: String {
            let others = count - mostCommon.reduce(0) { $0 + $1.count }
            let parts = mostCommon.map { "\($0.tag) \($0.count)" } + (others > 0 ? ["others \(others)"] : [])
            return "\(count) (\(parts.joined(separator: ", ")))"
        }
    }

    /// Any file besides the shards and per-example files, such as the dataset card or an index.
    package struct File: Sendable, Hashable, Codable {
        package let path: String
        package let bytes: Int64
        package let sha256: String
    }

    package static let fileName = "manifest.json"
    package static let currentSchema = "quorum.export/1"

    package let schema: String
    package let generator: String
    package let project: ProjectInfo
    /// The version's quorum policy, `AGREE/MAX`.
    package let policy: String
    package let version: VersionInfo
    package let format: ExportFormat
    package let rows: Int
    package let bytes: Int64
    package let splits: [SplitSize]
    package let shards: [Shard]
    package let files: [File]
    /// Nil if all options have their defaults.
    package let options: ExportOptions?
    /// The number of examples that the filters left out; nil if there are none.
    package let filtered: Int?
    package let skipped: [Skipped]?
    package let removedTags: RemovedTags?
    /// The project's tags when the export was made; nil if tags were kept, and before Quorum 1.1.0.
    package let projectTags: [String]?
    /// Changes when word times are added to the version's examples; nil if the export uses none.
    package let timingRevision: Int64?
    /// The number of recordings that are longer than their features; nil if there are none.
    package let truncated: Int?
    /// The number of examples that exceed Whisper's 30 seconds or 448 tokens; nil if there are none.
    let tooLong: Int?
    /// What may surprise in how rows were written; nil if nothing does.
    package let warnings: [String]?
    /// The same warnings in parts, so that the pages can translate them.
    let caveats: [Skipped]?
    /// Nil unless the version was frozen with a judge.
    let judge: JudgedRows?
    /// Nil in exports of releases that had no gate.
    package let gate: GateResult?

    init(
        _ context: ExportContext, format: ExportFormat, tags: TranscriptTags?, gate: GateResult, shards: [Shard],
        files: [File], judge: JudgedRows? = nil
    ) {
        let (project, survey) = (context.project, context.survey)
        let classes = project.form.bareQuestion?.classes ?? []
        schema = Self.currentSchema
        generator = Self.generatorName
        self.project = ProjectInfo(
            name: project.name, kind: project.kind, classes: classes.isEmpty ? nil : classes,
            form: project.form.storedJSON)
        policy = project.policy.description
        version = VersionInfo(context.version)
        self.format = format
        rows = shards.reduce(0) { $0 + $1.rows }
        bytes = shards.reduce(0) { $0 + $1.bytes }
        splits = Split.allCases.compactMap { split in
            let splitShards = shards.filter { $0.split == split }
            guard !splitShards.isEmpty else { return nil }
            return SplitSize(
                name: split, rows: splitShards.reduce(0) { $0 + $1.rows },
                bytes: splitShards.reduce(0) { $0 + $1.bytes },
                shards: splitShards.count)
        }
        self.shards = shards
        self.files = files
        options = context.options == ExportOptions() ? nil : context.options
        filtered = survey.filtered > 0 ? survey.filtered : nil
        let skipped = survey.skipped.sorted { $0.key < $1.key }.map { Skipped(reason: $0.key.text, rows: $0.value) }
        self.skipped = skipped.isEmpty ? nil : skipped
        removedTags = RemovedTags(survey.removedTags)
        projectTags = tags?.declared
        timingRevision = context.timingRevision
        truncated = survey.truncated > 0 ? survey.truncated : nil
        tooLong = survey.tooLong > 0 ? survey.tooLong : nil
        warnings = survey.caveats.isEmpty ? nil : survey.warnings
        let caveats = survey.caveats.sorted { $0.key < $1.key }.map { Skipped(reason: $0.key.text, rows: $0.value) }
        self.caveats = caveats.isEmpty ? nil : caveats
        self.judge = judge
        self.gate = gate
    }

    /// The program's name and the version of its output.
    package static let generatorName = "quorum \(QuorumVersion.current)"
}
