internal import DatasetReader
internal import PictureAnalysis
internal import QuorumCore

extension DatasetOutline {
    /// Masks are left out, since they may well be blank or alike.
    var pictureParts: [ExamplePart] {
        let parts = roles.schema.input.filter { $0.reading == .pictures || $0.reading == .attachments }
        let withoutMasks = parts.filter { !MediaPath.isMaskColumn($0.source) }
        return withoutMasks.isEmpty ? parts : withoutMasks
    }
}

extension MeasuredData {
    /// More pictures are decoded only on request.
    private static let maxDefaultPictures = 20_000

    /// By split.
    var pictureColumns: [[PictureColumn]] {
        splits.map { split in outline.pictureParts.compactMap { PictureColumn($0, of: split) } }
    }

    /// Why `pictures` is nil.
    var reasonForNoPictures: String? {
        guard !outline.pictureParts.isEmpty else { return MissingInput.pictures.reason }
        guard outline.pictureParts.contains(where: \.hasContent) else {
            return "the images are not files that can be read here"
        }
        guard let reader = settings.pictures else { return "images are not decoded here" }
        guard settings.isThorough || !hasManyPictures else {
            return
                "more than \(Wording.count(Self.maxDefaultPictures)) images are decoded only with \(option: .thorough)"
        }
        return reader.obstacle
    }

    /// Why `similarPictures` is nil.
    var reasonForNoSimilarPictures: String { reasonForNoPictures ?? "no image could be compared; see stats.pictures" }

    private var hasManyPictures: Bool {
        var distinct: Set<Substring> = []
        for (split, columns) in zip(splits, pictureColumns) {
            for row in 0..<split.rowCount {
                for column in columns { distinct.formUnion(column.digests(row: row)) }
                if distinct.count > Self.maxDefaultPictures { return true }
            }
        }
        return false
    }
}
