internal import DatasetReader
internal import PictureAnalysis
internal import QuorumCore

extension ColumnRoles {
    /// Masks are left out, since they may well be blank or alike.
    var pictureParts: [ExamplePart] {
        let parts = schema.input.filter { $0.reading == .pictures || $0.reading == .attachments }
        let withoutMasks = parts.filter { !MediaPath.isMaskColumn($0.source) }
        return withoutMasks.isEmpty ? parts : withoutMasks
    }
}

extension DatasetOutline {
    var pictureParts: [ExamplePart] { roles.pictureParts }
}

extension MeasuredData {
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
        return reader.obstacle
    }

    /// Why `similarPictures` is nil.
    var reasonForNoSimilarPictures: String { reasonForNoPictures ?? "no image could be compared; see stats.pictures" }

    /// Returns the outcome of a check that has no decoded image to look at.
    ///
    /// The outcome has a gap unless the rows have no images, or only faulty ones.
    ///
    /// - Parameter subject: What the check looks for.
    func outcomeWithoutPictures(_ reason: String, subject: String) -> CheckOutcome {
        let wholeGap = hasImages ? SearchGap(subject: subject, cause: .notDecoded) : nil
        let gap = if let pictures { pictures.gaps(subject: subject).first } else { wholeGap }
        return gap.map { .omitted(reason, $0) } ?? .skipped(reason)
    }

    /// False if all attachments are other files, such as recordings.
    private var hasImages: Bool {
        zip(splits, pictureColumns).contains { split, columns in
            columns.contains { column in
                (0..<split.rowCount).contains { column.sources(row: $0).contains(where: column.isImage) }
            }
        }
    }
}
