internal import CoreAlgorithms
internal import DatasetReader
internal import PictureAnalysis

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

    /// By split, in the order of the rows.
    private(set) var uses: [[Use]] = []
    /// By picture.
    private(set) var hashes: [Result<PictureHash, PictureProblem>] = []
    private var firstUses: [Use] = []
    private let columns: [[PictureColumn]]
    private let reader: any PictureReading

    init(_ data: MeasuredData, reader: any PictureReading) {
        self.reader = reader
        columns = data.pictureColumns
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
        hashes = parallelMap(firstUses.count, threads: data.settings.threads) { [self] in
            decode($0).map(PictureHash.init)
        }
    }

    func decode(_ picture: Int) -> Result<Picture, PictureProblem> {
        reader.picture(at: source(of: firstUses[picture]))
    }

    func hash(of use: Use) -> PictureHash? { try? hashes[use.picture].get() }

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
        case .file(let name), .elsewhere(let name): name
        case .bytes: "embedded in '\(column(of: use).name)'"
        }
    }

    /// For the end of a summary.
    var notCompared: String {
        let count = uses.joined().count { hash(of: $0) == nil }
        return count == 0 ? "" : "; \(Wording.count(count, "image")) could not be compared (see stats.pictures)"
    }

    private func source(of use: Use) -> PictureSource { column(of: use).sources(row: use.row)[use.placeInCell] }
}
