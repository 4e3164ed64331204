internal import DatasetReader
internal import PictureAnalysis
internal import QuorumCore

/// Finds pictures that match a query despite resizing, recompression, mirroring, turning or slight cropping.
enum PictureSearch {
    static let method = "share of equal bits in the perceptual hashes of the images"

    /// - Complexity: O(*n*) in the number of pixels. Every picture is decoded.
    static func nearest(
        _ path: String, _ data: MeasuredData, _ limit: Int
    ) throws(DatasetError) -> (method: String, matches: [NearestExamples.Match]) {
        guard let reader = data.settings.pictures, data.reasonForNoPictures == nil else {
            throw DatasetError("no_pictures", NearestExamples.sourceName(of: data), data.reasonForNoSimilarPictures)
        }
        let query = try reader.picture(at: .file(path)).map(PictureHash.init).mapError { problem in
            DatasetError(
                "no_picture", path,
                "the image is \(problem.phrase); give another JPEG, PNG, WebP, GIF, TIFF or BMP file")
        }.get()
        let pictures = SplitPictures(data, reader: reader)
        var nearest = TopMatches(limit: limit)
        for (split, uses) in pictures.uses.enumerated() {
            let found = uses.compactMap { use in pictures.hash(of: use)?.similarity(to: query).map { (use.row, $0) } }
            for (row, similarity) in Dictionary(found, uniquingKeysWith: max) {
                nearest.add(.init(split: split, row: row, similarity: similarity, containment: nil))
            }
        }
        return (
            ([method] + pictures.caveats.map(\.text)).joined(separator: "; "),
            TopMatches.merged([nearest], limit: limit)
        )
    }
}
