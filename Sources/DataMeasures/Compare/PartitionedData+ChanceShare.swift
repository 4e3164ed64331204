internal import DatasetReader
internal import MapReduce
internal import TableIO

/// Estimates how many duplicates are coincidences rather than copies.
///
/// Coincidences come with near misses: rows that differ in one column (`ChancePairs`), or by the smallest step of one
/// numeric column (`StepNeighbours`). Copies do not.
extension PartitionedData {
    /// The mean cell size in bytes at which a column may be free text.
    private static let minTextBytes = 20.0

    /// The expected number of coincidentally equal row pairs, divided by the observed number over all splits. It can
    /// exceed 1. Texts, recordings and pictures are never equal by chance.
    func chanceShare(_ variant: RowEquality) throws -> Double {
        let names = comparedColumns(variant)
        guard !names.isEmpty, try !hasTextOrMedia(variant) else { return 0 }
        let repeats = try groupedRows(variant).reduce("chance.repeats.\(variant)") { RowRepeats($0) }.get()
        // Without the label, the replicates of an experiment look like multiplied rows.
        guard repeats.pairs > 0, variant == .features || !repeats.areMultiplied else { return 0 }
        // Copies with a changed label look like near misses, so also estimate without the label.
        let features = comparedColumns(.features)
        let label = sampledLabel(variant)
        let (share, withoutLabel) = try together(
            {
                try cellSample(variant).result("chance.share.\(variant)") { [rowCount, threads = settings.threads] in
                    $0.chanceShare(repeats, totalRows: rowCount, label: label, threads: threads)
                }.get()
            }, { features.count < names.count && !features.isEmpty ? try chanceShare(.features) : Double.infinity })
        return min(share, withoutLabel)
    }

    /// Whether a definition compares free text, binary data, or the names of recordings or pictures.
    private func hasTextOrMedia(_ variant: RowEquality) throws -> Bool {
        if schema.hasParts { return true }
        let names = comparedColumns(variant)
        let contents = parts.reduce("chance.contents.\(variant)") { part in
            names.map { name in
                self.oncePerPart("chance.content.\(name)") { part.columns(named: name).map(ColumnContent.init) }
            }
        }
        if let audio = roles.audio?.column, names.contains(audio) { return true }
        if let text = roles.text?.column, names.contains(text), try textIsProse() { return true }
        return try zip(names, try contents.get()).mapTogether { name, splits -> Bool in
            if let other = splits.first(where: { !$0.isText }) { return other.isBinary }
            let bytes = splits.reduce(0) { $0 + $1.textBytes }
            if bytes > 0, MediaPath.isMediaColumn(name) || splits.allSatisfy(\.namesMedia) { return true }
            let (isText, isLong) = (name == roles.text?.column, Double(bytes) >= Self.minTextBytes * Double(rowCount))
            guard isText || isLong else { return false }
            if isText, comparedColumns(.features) == [name] { return true }
            let distinct = try valueCounts(name).reduce("chance.distinct.\(name)") { $0.count }.get()
            // Oversampling makes texts as repetitive as categories, so their share of the rows says nothing.
            return isText && isLong
                ? distinct > FeatureKind.alwaysCategorical
                : !FeatureKind.isCategorical(distinct: distinct, rows: rowCount)
        }.contains(true)
    }
}

/// What a column holds in one split.
private struct ColumnContent: Mergeable {
    var isText: Bool
    var isBinary = false
    var textBytes = 0
    /// Whether every cell that is not empty is the path or URL of a recording, a video or a picture.
    var namesMedia = true

    init(_ column: Column) {
        isText = column.isText
        if case .binary = column.storage { isBinary = true }
        guard case .utf8(let text) = column.storage else { return }
        textBytes = text.byteCount
        namesMedia = (0..<text.count).allSatisfy { text.range($0).isEmpty || MediaPath.isMedia(text.string($0)) }
    }

    mutating func merge(_ other: ColumnContent) {
        isText = isText || other.isText
        textBytes += other.textBytes
        namesMedia = namesMedia && other.namesMedia
    }
}
