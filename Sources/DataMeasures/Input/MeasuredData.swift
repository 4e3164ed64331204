internal import DatasetReader
internal import TableIO
internal import TextSimilarity

/// The rows that one process holds, with a cache of the derived data that checks share.
///
/// On one machine these are all rows. In a distributed job they are one part, or a sample, and only `outline` describes
/// the whole dataset.
///
/// Reading fills the cache, so this class is not thread-safe. Splits are identified by their index in `splits`.
final class MeasuredData: MeasurementContext {
    typealias Variant = RowEquality

    let input: Dataset
    let outline: DatasetOutline
    let settings: MeasureSettings
    private var groups: [Variant: RowGroups] = [:]
    private var joinedTexts: [SimilarityScope: [PackedTexts]] = [:]
    private var similar: [SimilarityScope: SimilarRows] = [:]
    private var cachedRewordings: [Int: Rewordings] = [:]
    var cachedNuances: [[UInt64]]?
    private let cache: ColumnCache

    /// - Parameter outline: The whole dataset, if `input` is only a part of it.
    init(_ input: Dataset, of outline: DatasetOutline? = nil, settings: MeasureSettings) {
        self.input = input
        self.outline = outline ?? DatasetOutline(input)
        self.settings = settings
        cache = ColumnCache(
            input.splits, schema: input.roles.schema, commonTypes: outline?.commonTypes, threads: settings.threads)
    }

    var splits: [Dataset.Split] { input.splits }

    /// Whether the texts are sentences rather than names or categories.
    private(set) lazy var textIsProse = computeTextIsProse()

    /// Groups equal rows across all splits.
    func rowGroups(_ variant: Variant) -> RowGroups {
        if let cached = groups[variant] { return cached }
        let names = comparedColumns(variant)
        let isUnchanged = variants.contains(.normalised) && comparedColumns(.normalised).allSatisfy(cache.isNormalised)
        let computed =
            switch variant {
            case .normalised where isUnchanged: rowGroups(.raw)
            case .raw where variants.contains(.normalised) && !isUnchanged && names == comparedColumns(.normalised):
                rowGroups(by: names, normalised: false, within: rowGroups(.normalised))
            case .records, .recordFeatures: RowGroups(keys: [rowKeys(variant)])
            default: rowGroups(by: names, normalised: variant.isNormalised)
            }
        groups[variant] = computed
        return computed
    }

    /// Groups rows by the named columns, which every split must have. Binary columns are never normalised.
    func rowGroups(by names: [String], normalised: Bool, within coarser: RowGroups? = nil) -> RowGroups {
        var compared: [[ComparedColumn]] = splits.map { _ in [] }
        for name in names {
            for (split, column) in comparedColumn(name, normalised: normalised).enumerated() {
                compared[split].append(column)
            }
        }
        return RowGroups(compared, rowCounts: splits.map(\.rowCount), within: coarser, threads: settings.threads)
    }

    /// A column of each split, prepared for comparison across splits.
    private func comparedColumn(_ name: String, normalised: Bool) -> [ComparedColumn] {
        let columns = columns(named: name)
        let normalised = normalised && !cache.isNormalised(name)
        guard columns.allSatisfy(\.isUTF8),
            let codes = normalised ? cache.normalisedCodes(name) : cache.cachedCodes(name)
        else { return uncodedColumn(name, normalised: normalised) }
        return ComparedColumn.coded(codes, columns)
    }

    /// The near-duplicate inputs, or nil if there is no prose to compare.
    var similarRows: SimilarRows? { outcomeWithoutProse == nil ? similarRows(.inputs) : nil }

    /// - Precondition: There is a text column.
    func similarRows(_ scope: SimilarityScope) -> SimilarRows {
        if let cached = similar[scope] { return cached }
        let computed = SimilarRows(similarityTexts(scope), threads: settings.threads)
        similar[scope] = computed
        joinedTexts[scope] = nil
        return computed
    }

    /// The texts of each split by which rows are near duplicates.
    func similarityTexts(_ scope: SimilarityScope) -> [PackedTexts] {
        guard schema.hasParts else { return columns(named: roles.text!.column).map(PackedTexts.init) }
        if let cached = joinedTexts[scope] { return cached }
        let computed = splits.map { schema.similarityTexts(in: $0.table, withTarget: scope == .examples) }
        joinedTexts[scope] = computed
        return computed
    }

    /// The paraphrases within a limit on the size of the texts. Limits of the same value share one search.
    func rewordings(within limit: SearchLimit) -> Rewordings {
        let maxBytes = self[limit]
        if cachedRewordings[maxBytes] == nil { cachedRewordings[maxBytes] = Rewordings(self, maxBytes: maxBytes) }
        return cachedRewordings[maxBytes]!
    }

    /// Frees what only `rewordings` needs. A further search would compute it again.
    func releaseRewordings() { for rewordings in cachedRewordings.values { rewordings.releaseSearch() } }

    /// The same for `textSample`.
    func releaseTextSamples() { textSampler = makeTextSampler() }

    /// The tokenised text column.
    private lazy var textSampler = makeTextSampler()

    /// The words of the text column by split, from when `stats.text` has found them until a sample takes them.
    var columnWords: [Int: ColumnWords] = [:]

    /// By split, until the last check that compares traits has run.
    var traitSamples: [Int: TraitSample] = [:]

    private func makeTextSampler() -> TextSampler {
        let sampler = TextSampler(of: input, threads: settings.threads)
        sampler.takeKnownWords = { [unowned self] in columnWords.removeValue(forKey: $0) }
        return sampler
    }

    /// Samples and tokenises texts.
    ///
    /// - Parameters:
    ///   - chosen: The splits to sample. A nil element selects the reference dataset.
    ///   - maxTexts: The maximum number of texts per split.
    ///   - maxBytes: The size limit per split, which only very long texts reach.
    ///   - distinct: Whether to skip duplicates within a split.
    func textSample(
        _ chosen: [Int?], maxTexts: Int, maxBytes: Int = 1 << 28, distinct: Bool = false
    ) -> TextSample {
        textSampler.sample(
            chosen.map { $0 ?? splits.count }, maxTexts: maxTexts, maxBytes: maxBytes, distinct: distinct)
    }

    /// The measured recordings, or nil if there are none or no decoder was supplied.
    private(set) lazy var recordings: SplitRecordings? = {
        guard let reader = settings.audio, outline.hasRecordings else { return nil }
        return SplitRecordings(self, reader: reader)
    }()

    /// The groups of duplicate recordings, or nil if no recording was decoded.
    private(set) lazy var recordingGroups: RecordingGroups? = recordings.flatMap {
        $0.hasProfiles ? RecordingGroups($0, threads: settings.threads) : nil
    }

    var reasonForNoRecordings: String {
        guard outline.hasRecordings else { return input.recordingsNote ?? MissingInput.recordings.reason }
        return recordings == nil ? "recordings are not decoded here" : "no recording could be decoded"
    }

    private(set) lazy var pictures: SplitPictures? =
        reasonForNoPictures == nil ? settings.pictures.map { SplitPictures(self, reader: $0) } : nil
    private(set) lazy var similarPictures = pictures.flatMap {
        SimilarPictures($0, maxComparisons: self[SimilarPictures.comparisonLimit], threads: settings.threads)
    }

    /// The dictionary encoding of a column that every split has.
    func valueCodes(_ column: String) -> ValueCodes { cache.codes(column) }

    /// The encoding of a column that at least one split has. It counts as all missing in the others.
    func paddedCodes(_ column: String) -> ValueCodes { cache.paddedCodes(column) }

    /// The encoded labels of all splits.
    var labelCodes: ValueCodes? { labelColumn.map(paddedCodes) }

    /// Encodes several columns that every split has, in parallel.
    func valueCodes(_ columns: [String]) -> [ValueCodes] { cache.codes(columns) }

    /// The profile of each column, by split.
    var profiles: [[ColumnProfile]] { cache.profiles }
    /// Nil unless a check has asked for them.
    var cachedProfiles: [[ColumnProfile]]? { cache.cachedProfiles }

    /// The hash of each row of a split.
    func rowHashes(_ split: Int) -> [UInt64] { cache.rowHashes(split) }

    /// The rows of a split in `CanonicalOrder`. Any prefix is a random sample.
    func canonicalOrder(_ split: Int, limit: Int = .max) -> [Int32] { cache.canonicalOrder(split, limit: limit) }

    /// The column from each split that has it, converted to a common numeric type if needed.
    func columns(named name: String) -> [Column] { cache.columns(name) }
}
