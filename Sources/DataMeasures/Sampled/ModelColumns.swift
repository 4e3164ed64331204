internal import DatasetReader
internal import MapReduce

/// What the columns of a dataset are to a model. It is decided over all rows, so that every sample agrees.
struct ModelColumns {
    let features: [(name: String, kind: FeatureKind)]
    let groups: [String]
    /// The text columns that are inputs, but neither categories nor the main text.
    let otherTexts: [String]
    let possibleTimes: [String]
    /// The columns that together make one of the possible times.
    let calendarParts: [String]
    let inputText: String?
    let inputIsProse: Bool
    let labelIsContinuous: Bool
    /// The columns that a sample needs.
    let columns: Set<String>

    init(_ data: PartitionedData) throws {
        let (features, (isProse, isContinuous)) = try together(
            { try data.featureKinds(in: Array(data.splits.indices), label: false) },
            { try together(data.textIsProse, data.labelIsContinuous) })
        let shared = data.splits[data.trainingSplit].columnNames.filter(data.hasColumn)
        let taken = Set(data.roles.otherIDs.map(\.column) + features.map(\.name))
        let otherTexts = shared.filter { name in
            data.outline.type(of: name, in: data.trainingSplit) == .utf8 && data.isFeature(name) && !data.hasRole(name)
                && !taken.contains(name) && !data.roles.containsLabel(name)
        }
        (self.features, self.otherTexts) = (features, otherTexts)
        (inputIsProse, labelIsContinuous) = (isProse, isContinuous)
        groups = data.roles.groups.map(\.column).filter(data.hasColumn)
        let namedTimes = data.timeColumns
        let noTimes = Set(namedTimes + [data.labelColumn].compactMap { $0 }).union(data.outline.bookkeeping)
        let candidates = data.roles.time == nil ? shared.filter { !noTimes.contains($0) } : []
        let calendar = CalendarColumns(among: candidates)
        calendarParts = calendar?.parts ?? []
        let otherTimes = candidates.filter { RoleNames.suggestsTime($0) && calendar?.parts.contains($0) != true }
        possibleTimes = namedTimes + [calendar?.name].compactMap { $0 } + otherTimes
        let hasInputText = !data.roles.textIsAnswer && (data.schema.hasInputText || !data.schema.hasParts)
        inputText = hasInputText ? data.roles.text.map(\.column).flatMap { data.hasColumn($0) ? $0 : nil } : nil
        let parts = data.schema.parts.filter { $0.role != .picture }.map(\.column)
        columns = Set(
            features.map(\.name) + groups + otherTexts + namedTimes + calendarParts + otherTimes
                + data.exampleColumns + data.textColumns + parts)
    }
}

extension PartitionedData {
    private static let maxTrainingRows = 10_000
    private static let maxOtherRows = 2000

    /// A random sample of every split, in canonical order. All checks share it.
    func modelSample() throws -> Gathered<ModelSample> {
        let populations = splits.indices.map { split in
            var population = Population.rows(of: split)
            if split != trainingSplit { population.limit = Self.maxOtherRows }
            return population
        }
        try startEarly { try sample("model_sample", from: populations, limit: Self.maxTrainingRows) }
        let layout = try ModelColumns(self)
        let drawn = try sample("model_sample", from: populations, limit: Self.maxTrainingRows, columns: layout.columns)
        return oncePerPart("model_sample") { drawn.map { ModelSample($0.data, rows: $0.rows, layout: layout) } }
    }

    /// The splits of which `consecutiveRows` takes only blocks.
    var splitsSampledInBlocks: [Int] { splits.indices.filter { splits[$0].rowCount > maxConsecutiveRows(of: $0) } }

    private func maxConsecutiveRows(of split: Int) -> Int { split == trainingSplit ? 6000 : 2000 }

    /// Rows of every split in the order of their files: all of a small one, and evenly spaced blocks of a large one.
    ///
    /// - Parameter more: By split, the ordinals of further rows to take. A run may pass only one such list.
    func consecutiveRows(and more: [[Range<Int>]]? = nil) throws -> Gathered<ModelSample> {
        let name = more == nil ? "blocks" : "blocks.more"
        let blockLength = 250
        let populations = splits.indices.map { split in
            let limit = maxConsecutiveRows(of: split)
            let period = max(blockLength, (splits[split].rowCount * blockLength + limit - 1) / limit)
            return Population(name: "\(name).\(split)", table: split) { part in
                let own = part.splits[split]
                let rows = (0..<own.rowCount).filter { row in
                    let ordinal = own.ordinal(row)
                    return ordinal % period < blockLength || more?[split].contains { $0.contains(ordinal) } == true
                }
                return Population.Candidates(rows: rows, hashes: rows.map { UInt64(own.ordinal($0)) })
            }
        }
        let limit = 10_000 + (more?.joined().reduce(0) { $0 + $1.count } ?? 0)
        try startEarly { try sample(name, from: populations, limit: limit) }
        let layout = try ModelColumns(self)
        return try sample(name, from: populations, limit: limit, columns: layout.columns).map {
            ModelSample($0.data, rows: $0.rows.map { $0.sorted() }, layout: layout)
        }
    }
}
