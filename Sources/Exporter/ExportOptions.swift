internal import QuorumCore

/// Everything besides the version and the format that determines the bytes of an export.
package struct ExportOptions: Sendable, Hashable, Codable {
    package static let defaultShardSize: Int64 = 500_000_000

    /// The target size of a shard in bytes; nil for the format's default. A larger example gets a shard of its own.
    package var shardSize: Int64?
    package var features: FeatureOptions?
    /// The columns to write besides the default ones.
    package var columns: Set<ExtraColumn> {
        get { Set(sortedColumns) }
        set { sortedColumns = ExtraColumn.allCases.filter(newValue.contains) }
    }
    package var filter: ExportFilter
    package var metadata: ExportMetadata
    /// The question of a form to export as a project of its kind.
    package var question: String?
    /// In the order of `ExportStyle.allCases`. Nil rather than empty, so that manifests omit it.
    package private(set) var styles: [ExportStyle]?
    /// Nil rather than the defaults, so that manifests omit it.
    private var captionLimits: CaptionLimits?
    /// Nil unless subtitles are cut into captions.
    var captions: CaptionLimits? { styles?.contains(.captions) == true ? captionLimits ?? CaptionLimits() : nil }
    package var tags: TagHandling { tagRemoval ?? .keep }

    /// An array, because a set is encoded in a different order on every run.
    private var sortedColumns: [ExtraColumn] = []
    /// Nil rather than `keep`, so that manifests omit it.
    private let tagRemoval: TagHandling?

    private enum CodingKeys: String, CodingKey {
        case shardSize, features, filter, metadata, question, styles, captionLimits
        case sortedColumns = "columns"
        case tagRemoval = "tags"
    }

    package init(
        shardSize: Int64? = nil, features: FeatureOptions? = nil, columns: Set<ExtraColumn> = [],
        filter: ExportFilter = ExportFilter(), metadata: ExportMetadata = ExportMetadata(), tags: TagHandling = .keep
    ) {
        tagRemoval = tags == .keep ? nil : tags
        self.shardSize = shardSize
        self.features = features
        self.filter = filter
        self.metadata = metadata
        self.columns = columns
    }

    /// - Parameter limits: Any but the defaults imply the style `captions`.
    package mutating func choose(_ named: [ExportStyle], limits: CaptionLimits = CaptionLimits()) {
        captionLimits = limits == CaptionLimits() ? nil : limits
        let chosen = named + (captionLimits == nil ? [] : [.captions])
        styles = chosen.isEmpty ? nil : ExportStyle.allCases.filter(chosen.contains)
    }

    package func validate() throws(ExportError) {
        guard let shardSize, shardSize <= 0 else { return }
        throw ExportError(
            .invalidSettings, "shard size \(shardSize)", "a shard must hold at least one byte",
            remedy: "give a number of bytes above 0, for example \(Self.defaultShardSize)")
    }
}
