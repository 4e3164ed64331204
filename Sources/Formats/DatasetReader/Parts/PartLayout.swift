internal import MapReduce
internal import QuorumCore
internal import TableIO

/// The parts of a distributed job, numbered through the splits and then the reference.
package struct PartLayout: Codable, Sendable {
    struct Split: Codable, Sendable {
        let name: String
        let partCount: Int
        /// The file of each part; empty if the engine supplies the parts.
        var files: [String] = []
        /// The path to display.
        var origin: String?
        /// The files of the reference may have different columns.
        var isReference = false
        /// The only part, if no table holds its rows.
        var listedRows: ListedRows?

        init(name: String, partCount: Int) {
            self.name = name
            self.partCount = partCount
        }

        init(name: String, files: [String], origin: String) {
            self.name = name
            partCount = files.count
            self.files = files
            self.origin = files.count == 1 ? files[0] : origin
        }
    }

    let splits: [Split]
    let reference: Split?
    private(set) var account = ReadingAccount()
    private(set) var notes: [String] = []
    /// Whether a single split may hold votes or be divided by a column. Files that the user assigns to a split are not.
    package private(set) var mayDivide = true
    /// What the description does to the table of each file.
    private(set) var edits: [String: FileEdit] = [:]
    /// The name of the subset that the parts are; empty if the data has no subsets.
    package let subset: String
    /// Whether the job measures other subsets too, so that it goes on if this one cannot be read.
    package var isOneOfSeveral = false
    /// Why the files cannot be listed.
    private var failure: StoredError?
    private var isGroupedBySpeaker = false

    /// Returns the roles as they apply to a subset or to edited files.
    package func adapting(_ roles: ColumnRoles) -> ColumnRoles {
        let roles = roles.adapted(toSubset: subset, hasEdits: !edits.isEmpty)
        return isGroupedBySpeaker ? roles.groupedBySpeaker : roles
    }

    /// Parts that the engine supplies.
    package init(counts: [(split: String, parts: Int)], referenceParts: Int?, subset: String)
        throws(DatasetError)
    {
        self.subset = subset
        var names: Set<String> = []
        for (name, parts) in counts {
            try DataLayout.checkName(name, "--parts")
            guard names.insert(name).inserted, 1...Plan.maxTasks ~= parts else {
                throw DatasetError(
                    "usage", "--parts", "name split '\(name)' once, with 1 to \(Plan.maxTasks) parts")
            }
        }
        guard 1...Plan.maxTasks ~= referenceParts ?? 1 else {
            throw DatasetError("usage", "--reference-parts", "give 1 to \(Plan.maxTasks) parts")
        }
        splits = counts.map { Split(name: $0.split, partCount: $0.parts) }
        reference = referenceParts.map { Split(name: "reference", partCount: $0) }
    }

    /// One part for each file.
    ///
    /// - Parameter otherInputs: The files that the job reads for another purpose than to measure them.
    package init(_ layout: DataLayout, references: [String], otherInputs: [String]) throws(DatasetError) {
        failure = layout.failure.map(StoredError.init)
        let (all, listed) = Self.splits(of: layout)
        splits = all
        isGroupedBySpeaker = listed.isGroupedBySpeaker
        reference = try Self.reference(references)
        notes = listed.notes + layout.notes
        account = listed.account.adding(layout.account)
        mayDivide = layout.mayDivide
        edits = layout.edits
        subset = layout.subset
        account.markAsUsed(tables.flatMap(\.files) + otherInputs)
    }

    private static func reference(_ paths: [String]) throws(DatasetError) -> Split? {
        guard !paths.isEmpty else { return nil }
        var split = Split(name: "reference", files: try DataLayout.files(paths), origin: paths.joined(separator: ", "))
        split.isReference = true
        return split
    }

    /// Whether the parts do not say which split a row is in, because a column does or there are no splits.
    package var isOneTable: Bool { splits.count == 1 }

    /// The splits, followed by the reference if there is one.
    var tables: [Split] { splits + [reference].compactMap { $0 } }

    package var partCount: Int { tables.reduce(0) { $0 + $1.partCount } }

    package var isOnePartPerTable: Bool { partCount == tables.count }

    /// What errors call the whole dataset.
    var origin: String { splits.map { $0.origin ?? $0.name }.joined(separator: ", ") }

    /// The index into `tables` that a part belongs to, its index there, and its file if the layout knows it.
    func locate(_ part: Int) -> (table: Int, index: Int, file: String?) {
        var index = part
        for (table, split) in tables.enumerated() {
            if index < split.partCount { return (table, index, split.files.isEmpty ? nil : split.files[index]) }
            index -= split.partCount
        }
        preconditionFailure("There is no part \(part)")
    }

    /// What errors call a part.
    func name(ofPart part: Int) -> String {
        let place = locate(part)
        return place.file ?? "part \(part) (\(tables[place.table].name))"
    }

    /// Rejects a split column if the parts already say which split a row is in.
    func requireApplicableSplitColumn(_ roles: ColumnRoles) throws(DatasetError) {
        if !mayDivide || splits.count > 1 { try DatasetFiles.requireNoSplitColumn(roles, origin) }
    }

    /// Rejects splits whose files cannot be listed or are not tables.
    package func checkFiles() throws(DatasetError) {
        if let failure { throw failure.error }
        for split in tables where split.listedRows == nil {
            guard let origin = split.origin else { continue }
            guard !split.files.isEmpty else { throw DatasetError.noFiles(in: origin, split: split.name) }
            let areExamples = split.files.allSatisfy(ClassFolders.isMedia)
            guard areExamples || ParallelFiles.areParallel(split.files) else { continue }
            throw DatasetError(
                "not_supported", origin,
                "parallel files, and images or recordings as a reference are not measured in parts; use quorum measure")
        }
    }
}
