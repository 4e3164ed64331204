internal import CoreAlgorithms
internal import DatasetReader
internal import PictureAnalysis
internal import QuorumCore

/// The pictures of all splits with their hashes. Those with the same bytes are decoded once.
struct SplitPictures: Sendable {
    /// A picture in a row.
    struct Use {
        let split: Int
        let row: Int
        /// The same for equal bytes.
        let picture: Int
        fileprivate let column: Int
        fileprivate let placeInCell: Int
    }

    /// Decoding and hashing take about 12 ns for each counted pixel, so the default is two minutes of one core.
    static let pixelLimit = SearchLimit(
        "leakage.pictures.max_pixels", 10_000_000_000,
        "pixels of all different images, each counting from \(Wording.count(countedPixels.lowerBound)) to "
            + "\(Wording.count(countedPixels.upperBound)),")
    /// A small image costs more than its pixels. The upper bound lets the default limit admit any 20,000 images.
    private static let countedPixels = 30_000...500_000
    private static let batchSize = 1024

    /// By split, in the order of the rows.
    private(set) var uses: [[Use]] = []
    /// By picture. Nil for a picture beyond `pixelLimit`.
    private(set) var hashes: [Result<PictureHash, PictureProblem>?] = []
    private let rowCount: Int
    private var firstUses: [Use] = []
    private let columns: [[PictureColumn]]
    private let splits: [Dataset.Split]
    private let reader: any PictureReading

    init(_ data: MeasuredData, reader: any PictureReading) {
        self.reader = reader
        splits = data.splits
        columns = data.pictureColumns
        rowCount = data.splits.reduce(0) { $0 + $1.rowCount }
        var numbers: [Substring: Int] = [:]
        for (split, columns) in columns.enumerated() {
            uses.append([])
            for row in 0..<data.splits[split].rowCount {
                for column in columns.indices {
                    for (place, digest) in columns[column].digests(row: row).enumerated() {
                        let picture = numbers[digest] ?? numbers.count
                        numbers[digest] = picture
                        let use = Use(split: split, row: row, picture: picture, column: column, placeInCell: place)
                        uses[split].append(use)
                        if picture == firstUses.count { firstUses.append(use) }
                    }
                }
            }
        }
        let limit = data[Self.pixelLimit]
        let mayExceedLimit = firstUses.count > limit / Self.countedPixels.upperBound
        let order = mayExceedLimit ? decodingOrder(numbers) : Array(firstUses.indices)
        hashes = hashes(of: order, maxPixels: limit, threads: data.settings.threads)
    }

    /// Returns the pictures in an order in which the splits take turns, so that the small ones are finished first.
    ///
    /// A split's pictures are ordered by their digests, so any prefix is a random sample, whatever the order of rows.
    private func decodingOrder(_ numbers: [Substring: Int]) -> [Int] {
        var turns = [Int](repeating: 0, count: uses.count)
        var bySplitAndTurn: [(turn: Int, split: Int, picture: Int)] = []
        for (_, picture) in numbers.sorted(by: { $0.key < $1.key }) {
            let split = firstUses[picture].split
            bySplitAndTurn.append((turns[split], split, picture))
            turns[split] += 1
        }
        return bySplitAndTurn.sorted { $0 < $1 }.map(\.picture)
    }

    /// Decodes pictures in the given order until they have `maxPixels`. Returns the results by picture.
    private func hashes(of order: [Int], maxPixels: Int, threads: Int) -> [Result<PictureHash, PictureProblem>?] {
        var hashes = [Result<PictureHash, PictureProblem>?](repeating: nil, count: order.count)
        var pixels = 0
        for start in stride(from: 0, to: order.count, by: Self.batchSize) where pixels < maxPixels {
            let batch = Array(order[start...].prefix(Self.batchSize))
            let results = parallelMap(batch.count, threads: threads) { [self] index in
                let picture = decode(batch[index])
                return (hash: picture.map(PictureHash.init), pixels: (try? picture.get())?.pixelCount ?? 0)
            }
            for (picture, result) in zip(batch, results) where pixels < maxPixels {
                hashes[picture] = result.hash
                pixels += min(max(result.pixels, Self.countedPixels.lowerBound), Self.countedPixels.upperBound)
            }
        }
        return hashes
    }

    func decode(_ picture: Int) -> Result<Picture, PictureProblem> {
        reader.picture(at: source(of: firstUses[picture]))
    }

    func hash(of use: Use) -> PictureHash? { try? hashes[use.picture]?.get() }

    func isBeyondLimit(_ use: Use) -> Bool { hashes[use.picture] == nil }

    func problem(of use: Use) -> PictureProblem? {
        guard case .failure(let problem) = hashes[use.picture] else { return nil }
        // A chat may also attach recordings and documents.
        guard problem == .unreadable, column(of: use).mayHoldOtherFiles else { return problem }
        if case .file(let path) = source(of: use), MediaPath.isPicture(path) { return problem }
        return .unsupported
    }

    func column(of use: Use) -> PictureColumn { columns[use.split][use.column] }

    /// The path or URL, or the column of an embedded picture.
    func name(of use: Use) -> String {
        switch source(of: use) {
        case .file(let name), .elsewhere(let name): splits[use.split].hidesMediaFolders ? path(of: use) ?? name : name
        case .bytes: "embedded in '\(column(of: use).name)'"
        }
    }

    /// Returns the image's path as `MediaPaths` has it, masked for personal data.
    func path(of use: Use) -> String? {
        let split = splits[use.split]
        let path =
            split.path(of: source(of: use), row: use.row) ?? split.embeddedPath(in: column(of: use).name, row: use.row)
        return path.map(PersonalDataKind.masking)
    }

    /// The clauses about images that have no hash.
    var caveats: [Message] {
        let count = uses.joined().count { problem(of: $0) != nil }
        let faulty: Message = "\(count: count) image\(plural: count) could not be compared (see stats.pictures)"
        return (count > 0 ? [faulty] : []) + [beyondLimit].compactMap(\.self)
    }

    /// A clause with the number of images beyond `pixelLimit`, or nil if there are none.
    var beyondLimit: Message? {
        let count = uses.joined().count(where: isBeyondLimit)
        guard count > 0 else { return nil }
        return "\(count: count) image\(plural: count) \(count == 1 ? "was" : "were") left out to save time"
    }

    /// Returns the gaps of a search that needs every sound image decoded. Faulty images are findings instead.
    func gaps(subject: String) -> [SearchGap] {
        let undecoded = gap(subject: subject, cause: .notDecoded) {
            problem(of: $0)?.isFault == false && column(of: $0).isImage(source(of: $0))
        }
        return [gap(subject: subject, cause: .size, where: isBeyondLimit), undecoded].compactMap(\.self)
    }

    /// Returns a gap of the rows that have a picture for which `isLeftOut` holds, or nil if there are none.
    func gap(subject: String, cause: SearchGap.Cause, where isLeftOut: (Use) -> Bool) -> SearchGap? {
        let count = uses.reduce(0) { $0 + Set($1.filter(isLeftOut).map(\.row)).count }
        return count == 0 ? nil : SearchGap(subject: subject, cause: cause, rows: .init(count: count, total: rowCount))
    }

    private func source(of use: Use) -> PictureSource { column(of: use).sources(row: use.row)[use.placeInCell] }
}
