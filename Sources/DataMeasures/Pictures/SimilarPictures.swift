internal import DatasetReader
internal import Foundation
internal import PictureAnalysis
internal import QuorumCore

/// The rows whose pictures are altered copies, for `leakage.pictures` and `duplicates.pictures`.
///
/// Pictures with equal bytes are left to the checks for exact copies.
struct SimilarPictures {
    struct Pair {
        let copy: SplitPictures.Use
        let twin: SplitPictures.Use
        let group: Int32
    }

    /// What the checks look for, as the subject of a gap.
    static let subject = "altered copies of images"
    /// A comparison takes about 2.5 ns, so the default is two minutes of one core. The comparisons grow with the square
    /// of the images: 50,000 photographs need 300 million, and 70,000 look-alikes 3 billion.
    static let comparisonLimit = SearchLimit(
        "leakage.pictures.max_comparisons", 50_000_000_000, "comparisons of the hashes of images")

    private static let maxPreviews = 20

    private let pictures: SplitPictures
    /// By picture.
    private let groups: [Int: Int32]
    private let lookAlikes: Set<Int>
    /// The pictures whose look-ups `comparisonLimit` has cut short.
    private let cutShort: Set<Int>

    /// Fails if no picture has a hash.
    init?(_ pictures: SplitPictures, maxComparisons: Int, threads: Int) {
        let hashed = pictures.hashes.enumerated().compactMap { index, result in
            (try? result?.get()).map { (picture: index, hash: $0) }
        }
        guard !hashed.isEmpty else { return nil }
        let copies = PictureCopies(hashed.map(\.hash), maxComparisons: maxComparisons, threads: threads) {
            try? pictures.decode(hashed[$0].picture).get()
        }
        self.pictures = pictures
        groups = Dictionary(uniqueKeysWithValues: zip(hashed.map(\.picture), copies.groups))
        lookAlikes = Set(hashed.indices.filter { copies.hasLookAlikes[$0] }.map { hashed[$0].picture })
        cutShort = Set(hashed.indices.filter { copies.isCutShort[$0] }.map { hashed[$0].picture })
    }

    var gaps: [SearchGap] {
        let partial = pictures.gap(subject: "some " + Self.subject, cause: .size) { cutShort.contains($0.picture) }
        return pictures.gaps(subject: Self.subject) + [partial].compactMap(\.self)
    }

    /// The number of different images of which only close copies can be told from chance.
    var lookAlikeCount: Int { lookAlikes.count }

    /// One pair for each row of `split` with a copy of a picture in `other`, or in an earlier row if that is the same.
    func pairs(of split: Int, in other: Int) -> [Pair] {
        let firsts = Dictionary(pictures.uses[other].map { (groups[$0.picture], $0) }) { first, _ in first }
        var exact = Set(split == other ? [] : pictures.uses[other].map(\.picture))
        var pairs: [Pair] = []
        for use in pictures.uses[split] where !exact.contains(use.picture) {
            if split == other { exact.insert(use.picture) }
            guard let group = groups[use.picture], let twin = firsts[group], split != other || twin.row != use.row,
                pairs.last?.copy.row != use.row
            else { continue }
            pairs.append(Pair(copy: use, twin: twin, group: group))
        }
        return pairs
    }

    /// All uses of each picture that has an altered copy, together with those of its copies.
    var families: [[SplitPictures.Use]] {
        Dictionary(grouping: pictures.uses.joined()) { groups[$0.picture] }
            .filter { group, uses in group != nil && uses.contains { $0.picture != uses[0].picture } }.map(\.value)
    }

    /// Whether the pair is of a kind in which a few coincide, as simple charts do.
    func mayBeChance(_ pair: Pair) -> Bool {
        lookAlikes.contains(pair.copy.picture) && pictures.hash(of: pair.copy)?.isPlain == true
    }

    /// The clauses about what may have been missed.
    var caveats: [Message] {
        let alike: Message =
            "only close copies are found of \(count: lookAlikes.count) image\(plural: lookAlikes.count) with many "
            + "look-alikes"
        let partial: Message =
            "to save time, the search for copies of \(count: cutShort.count) image\(plural: cutShort.count) was "
            + "cut short"
        return pictures.caveats + (lookAlikes.isEmpty ? [] : [alike]) + (cutShort.isEmpty ? [] : [partial])
    }

    /// Lists each twin once, as the row to keep.
    func flagged(_ pairs: [Pair], scope: Int, in data: MeasuredData) -> [FlaggedRow] {
        var twins: Set<Int32> = []
        return pairs.flatMap { pair in
            func row(_ use: SplitPictures.Use, like other: SplitPictures.Use, isSurplus: Bool) -> FlaggedRow {
                let reason = FlaggedRow.Reason(
                    "similar_picture", column: pictures.column(of: use).name,
                    otherSplit: use.split == other.split ? nil : data.splits[other.split].name)
                return FlaggedRow(
                    split: use.split, row: use.row, reason: reason, group: FlaggedRow.Group(pair.group, scope: scope),
                    isSurplus: isSurplus, score: similarity(pair))
            }
            var copy = row(pair.copy, like: pair.twin, isSurplus: true)
            if pair.copy.split == pair.twin.split {
                // A duplicate is redundant only if it resembles the kept picture directly.
                copy.isSurplus = copy.score != nil
                copy.keptRow = copy.isSurplus ? Int32(pair.twin.row) : nil
            }
            return (twins.insert(pair.group).inserted ? [row(pair.twin, like: pair.copy, isSurplus: false)] : []) + [
                copy
            ]
        }
    }

    func example(_ pair: Pair, in data: MeasuredData) -> ReportValue {
        let (split, other) = (data.splits[pair.copy.split], data.splits[pair.twin.split])
        func label(_ use: SplitPictures.Use) -> ReportValue {
            ReportValue.object(data.example(split: use.split, row: use.row))["label"] ?? .null
        }
        return .object(
            split.qualifiedLocation(of: pair.copy.row) + [
                .init(name: "text", value: .text(pictures.name(of: pair.copy))),
                .init(name: "label", value: label(pair.copy)),
                .init(name: "in", value: .text(other.name)),
                .init(name: "twin_row", value: other.reportedLocation(of: pair.twin.row)),
                .init(name: "twin_text", value: .text(pictures.name(of: pair.twin))),
                .init(name: "twin_label", value: label(pair.twin)),
                .init(name: "similarity", value: similarity(pair).map(ReportValue.number) ?? .null),
                .init(name: "path", value: ReportValue(pictures.path(of: pair.copy))),
                .init(name: "twin_path", value: ReportValue(pictures.path(of: pair.twin))),
            ])
    }

    func previews(_ pairs: ArraySlice<Pair>) -> [PairPreview] {
        func url(_ use: SplitPictures.Use) -> String? {
            let picture = try? pictures.decode(use.picture).get()
            return picture.map { "data:image/bmp;base64," + Data($0.preview).base64EncodedString() }
        }
        return pairs.prefix(Self.maxPreviews).map { PairPreview(picture: url($0.copy), twin: url($0.twin)) }
    }

    /// Nil if only other copies connect the two.
    private func similarity(_ pair: Pair) -> Double? {
        pictures.hash(of: pair.copy).flatMap { pictures.hash(of: pair.twin)?.similarity(to: $0) }
    }
}
