internal import MapReduce
internal import TableIO

/// Fills in the unspecified roles from column names and values.
///
/// A column must be in all splits to get a role, except for the label.
final class RoleDetection {
    private static let maxProbabilityColumns = 1000
    private static let maxProtectedValues = 50
    /// With fewer groups, overlap between splits is expected and means nothing.
    private static let minGroups = 10
    /// Two or three "speakers" are usually the parts in a dialogue.
    private static let minPeople = 4

    private(set) var roles: ColumnRoles
    /// A column to suggest if no label was found.
    private(set) var likelyLabel: String?
    private let tables: PartitionedTables
    private let names: [String]
    private var unassigned: [String] = []

    init(_ roles: ColumnRoles, in tables: PartitionedTables) {
        self.roles = roles
        self.tables = tables
        names = tables.sharedColumns
    }

    /// Detects the split column, the shape of the examples and the other roles.
    func detectAll(mayHaveParts: Bool, suggestsLabel: Bool) throws {
        try run([
            { [self] in roles.split = try roles.split ?? SplitColumn.find(in: tables)?.role },
            { [self] in try detectColumns(mayHaveParts: mayHaveParts) },
            { [self] in
                if suggestsLabel, roles.label == nil {
                    likelyLabel = try LabelColumn.likely(in: tables, besides: roles)
                }
            },
        ])
    }

    func detectColumns(mayHaveParts: Bool) throws {
        try run([
            { [self] in roles.audio = try roles.audio ?? RecordingColumn.find(in: tables) }, listUnassigned,
            detectNamedIdentifier, detectIdentifiers, detectLabel, { [self] in if mayHaveParts { try detectParts() } },
            detectText, { [self] in if mayHaveParts { try detectWindows() } }, detectGroups, detectProtected,
            detectProbabilities, { [self] in if mayHaveParts { try listRivalTargets() } },
        ])
        if haveRecordings, roles.text != nil, roles.label == nil { roles.textIsAnswer = true }
        completeSchema()
    }

    private var haveRecordings: Bool { roles.audio != nil || tables.splits.contains { $0.recordings != nil } }

    /// Whether `quorum export` wrote the tables.
    private var isExport: Bool { RoleNames.exportRecords.allSatisfy(names.contains) }

    /// Runs steps in order. Those after a pending one run too, so that all ask for their summaries in the same round.
    private func run(_ steps: [() throws -> Void]) throws { _ = try steps.mapTogether { try $0() } }

    private func listUnassigned() {
        let assigned = [roles.split, roles.audio, roles.text, roles.answer].compactMap { $0?.column }
        roles.schema.metadata = Set(roles.ignored)
        if isExport {
            // The fields of `metadata` may follow it as columns of their own. The export's gate did not compare them.
            let imported = names.drop { $0 != "metadata" }.filter { !roles.specifiedColumns.contains($0) }
            let isInOrder = names.prefix { $0 != "metadata" }.contains("text")
            let records =
                (RoleNames.exportRecords + RoleNames.optionalExportRecords).filter(names.contains)
                + (isInOrder ? imported : [])
            roles.schema.metadata.formUnion(Set(records).subtracting(roles.input + roles.target))
        }
        let taken = roles.schema.metadata.union(roles.specifiedColumns + assigned + roles.input + roles.target)
        unassigned = names.filter { !taken.contains($0) }
    }

    /// Assigns the first unassigned column that has one of the wanted names and passes `fits`.
    private func take(_ wanted: [String], _ fits: (String) throws -> Bool) throws -> ColumnRoles.Role? {
        let candidates = wanted.flatMap { columnsByKey[$0.filter { $0 != "_" }] ?? [] }.filter(unassigned.contains)
        guard let column = try candidates.firstTogether({ try fits($0) ? $0 : nil }) else { return nil }
        unassigned.removeAll { $0 == column }
        return ColumnRoles.Role(column, .byName)
    }

    private lazy var columnsByKey = Dictionary(grouping: names, by: RoleNames.key)

    // MARK: - Identifiers

    private func detectNamedIdentifier() throws {
        guard roles.id == nil, !roles.disabled.contains(.id) else { return }
        // A first column such as `member_id` names the rows, even if a few of its values recur.
        let first = names.prefix(1).map(ColumnName.snakeCased).filter { name in
            name.hasSuffix("_id") && names.count > 2 && !RoleNames.groups.contains(name)
                && !RoleNames.labels.contains(name) && !PartNames.refersToMedia(name)
        }
        roles.id = try take(RoleNames.identifiers + first) { try IdentifierColumns.isNearlyUnique($0, in: tables) }
    }

    /// Detects ID columns by their values. The first becomes `id` if that is still unset.
    private func detectIdentifiers() throws {
        guard !roles.disabled.contains(.id) else { return }
        let features = unassigned.filter { !RoleNames.labels.contains(ColumnName.snakeCased($0)) }
        let candidates = features.filter { !RoleNames.texts.contains(ColumnName.snakeCased($0)) }
        let kinds = try candidates.mapTogether { try IdentifierColumns.kind(of: $0, in: tables) }
        let idColumns = zip(candidates, kinds).filter { $1 != nil }.map(\.0)
        // Keep at least one feature column, since rows are compared without their IDs.
        guard !roles.input.isEmpty || features.contains(where: { !idColumns.contains($0) }) else { return }
        unassigned.removeAll(where: idColumns.contains)
        roles.codeColumns = Set(zip(candidates, kinds).filter { $1 == .codes }.map(\.0))
        let keys = zip(candidates, kinds).filter { $1 != nil && $1 != .repeatingIndex }.map(\.0)
        if roles.id == nil, let first = keys.first { roles.id = ColumnRoles.Role(first, .byValues) }
        roles.otherIDs = idColumns.filter { $0 != roles.id?.column }.map { ColumnRoles.Role($0, .byValues) }
    }

    // MARK: - Label and text

    private func detectLabel() throws {
        guard roles.label == nil, !roles.disabled.contains(.label) else { return }
        func fits(_ name: String, mayBeContinuous: Bool) throws -> Bool {
            // A job asks now for what it needs next, which saves a pass over the data.
            if !tables.isLocal { _ = try? WithheldLabel.splits(withholding: name, in: tables) }
            return try !RoleNames.isCoordinate(name, among: names)
                && LabelColumn.fits(name, in: tables, mayBeContinuous: mayBeContinuous)
        }
        guard roles.target.isEmpty else {
            if roles.target.count == 1, try LabelColumn.fits(roles.target[0], in: tables, mayBeContinuous: true),
                try !LabelColumn.holdsSequences(roles.target[0], in: tables)
            {
                roles.label = ColumnRoles.Role(roles.target[0])
            }
            return
        }
        // Strongest evidence first. A withheld label is a column that the first split has and another lacks.
        let searches: [() throws -> ColumnRoles.Role?] = [
            { WithheldLabel.byName(self.tables) },
            { try self.take(RoleNames.genericLabels) { try fits($0, mayBeContinuous: true) } },
            { try WithheldLabel.byValues(self.tables) },
            {
                try self.take(RoleNames.labels) { name in
                    let checks = try together(
                        { try fits(name, mayBeContinuous: false) },
                        { try LabelColumn.isNearlyConstant(name, in: self.tables) })
                    return checks.0 && !checks.1
                }
            },
        ]
        roles.label = try searches.firstTogether { try $0() }
        if let found = roles.label, roles.schema.metadata.contains(found.column) { roles.label = nil }
    }

    private func detectText() throws {
        guard roles.text == nil, !roles.disabled.contains(.text), !roles.schema.hasParts else { return }
        let others = unassigned
        if !roles.input.isEmpty { unassigned = roles.input }
        defer { if !roles.input.isEmpty { unassigned = others } }
        let searches: [() throws -> ColumnRoles.Role?] = [
            { try self.take(RoleNames.texts) { try TextColumns.mayContainText($0, in: self.tables) } },
            { try TextColumns.longest(self.unassigned, in: self.tables).map { ColumnRoles.Role($0, .byValues) } },
        ]
        let text = try searches.firstTogether { try $0() }
        unassigned.removeAll { $0 == text?.column }
        roles.text = text
    }

    // MARK: - Shape

    private func detectParts() throws {
        guard roles.text == nil, !haveRecordings, !roles.disabled.contains(.text) else { return }
        let withheld = tables.splits[0].columnNames.filter { !names.contains($0) && !roles.ignored.contains($0) }
        // A question is about the picture that `image_id` names, even if no other row is.
        let media = ([roles.id].compactMap { $0 } + roles.otherIDs)
            .filter { $0.choice != .given && PartNames.refersToMedia(ColumnName.snakeCased($0.column)) }.map(\.column)
        let columns =
            unassigned + media + withheld + roles.input + roles.target + [roles.label?.column].compactMap { $0 }
        guard let found = try ShapeDetection.outcome(columns, of: tables, roles: roles) else { return }
        let metadata = roles.schema.metadata
        roles.schema = found.schema
        roles.schema.metadata = metadata
        if found.label != roles.label?.column, !roles.disabled.contains(.label) {
            roles.label = found.label.map { ColumnRoles.Role($0, found.labelChoice) }
        }
        let sources = found.schema.parts.map(\.source)
        unassigned.removeAll { $0 == found.label || sources.contains($0) }
        roles.otherIDs.removeAll { sources.contains($0.column) }
        if let id = roles.id, sources.contains(id.column) { roles.id = nil }
    }

    private func detectWindows() throws {
        guard !roles.schema.hasParts, !haveRecordings, roles.text?.choice != .given else { return }
        let candidates = roles.input.isEmpty ? unassigned : roles.input
        let texts = candidates.filter { tables.types(of: $0).allSatisfy { $0 == .utf8 } }
        let (numbered, listed) = try together(
            { try SeriesWindows.find(inNumbered: candidates, of: tables) },
            {
                let lists = try texts.map { ($0, tables.forms($0)) }.filter { try $1.get().form == .numberList }
                return try lists.firstTogether { name, _ in try SeriesWindows.find(in: [name], of: tables) }
            })
        roles.schema.windows = numbered ?? listed
    }

    /// Names the shape of examples without parts, and lists the columns that are only about the row.
    private func completeSchema() {
        let sources = roles.schema.parts.map(\.source)
        let label = [roles.label?.column].compactMap { $0 }
        if roles.schema.hasParts {
            roles.schema.replaced = Set(sources + roles.schema.parts.map(\.column))
        } else {
            roles.schema.targetColumns = roles.target.filter { !label.contains($0) }
            roles.schema.shape =
                haveRecordings
                ? .recording : roles.schema.windows != nil ? .windows : roles.text != nil ? .text : .table
        }
        // Rows of one picture may differ in other columns, such as a box around an object.
        guard !roles.input.isEmpty || roles.schema.hasParts && roles.schema.shape != .picture else { return }
        let used = Set(sources + roles.input + roles.target + label + [roles.audio?.column].compactMap { $0 })
        let unused = Set(names.filter { !used.contains($0) && !roles.isProbability($0) })
        if !roles.isInputDeclared || roles.isOfSubset {
            roles.schema.guessedMetadata = unused.subtracting(roles.schema.metadata)
        }
        roles.schema.metadata.formUnion(unused)
    }

    /// Lists the columns beside a text that may be its target as well as the label, or better than none.
    private func listRivalTargets() throws {
        guard roles.text != nil, !roles.schema.hasParts, !haveRecordings, roles.target.isEmpty, roles.input.isEmpty
        else { return }
        let others = names.filter { unassigned.contains($0) && !roles.ignored.contains($0) }
        guard others.count <= ShapeDetection.maxOtherColumns else { return }
        guard let label = roles.label else {
            let texts = names.filter { others.contains($0) || $0 == roles.text?.column }
            let responses = texts.filter { PartNames.responses.contains(ColumnName.snakeCased($0)) }
            roles.schema.rivalTargets = responses.count < texts.count && roles.text?.choice != .given ? responses : []
            return
        }
        guard label.choice == .byName, !RoleNames.genericLabels.contains(ColumnName.snakeCased(label.column)) else {
            return
        }
        roles.schema.rivalTargets = try others.map { ($0, tables.forms($0)) }.filter { try $1.get().distinct == 2 }.map(
            \.0)
    }

    // MARK: - Other roles

    private func detectGroups() throws {
        guard roles.groups.isEmpty else { return }
        // An export's splits are meant to keep its groups apart, however few they are. Its `source` is a file.
        guard !isExport else {
            roles.groups = [ColumnRoles.Role("group")]
            return
        }
        // A column that is only about the row may still say whose it is.
        unassigned += names.filter(roles.ignored.contains)
        roles.groups = try RoleNames.groups.mapTogether { name in
            try take([name]) {
                try hasGroups($0, min: RoleNames.people.contains(name) ? Self.minPeople : Self.minGroups)
            }
        }.compactMap { $0 }
    }

    /// Whether a column has enough distinct values, but fewer than rows.
    private func hasGroups(_ name: String, min count: Int) throws -> Bool {
        let few = tables.fewValues(name, limit: count - 1)
        let first = tables.firstValues(name)
        guard try few.get().count == nil else { return false }
        return try first.get().contains { $0.distinct < $0.rows } || tables.distinctCount(name) < tables.rowCount
    }

    private func detectProtected() throws {
        guard roles.protected.isEmpty else { return }
        let named = names.filter {
            RoleNames.protected.contains(ColumnName.snakeCased($0)) && $0 != roles.label?.column
        }
        roles.protected = try named.map { ($0, tables.fewValues($0, limit: Self.maxProtectedValues)) }
            .filter { try $1.get().count != nil }.map { ColumnRoles.Role($0.0, .byName) }
    }

    /// Finds the prefix of the probability columns, if there is one column for every label.
    private func detectProbabilities() throws {
        guard let label = roles.label?.column else { return }
        // The spellings of the labels are examined next.
        if !tables.isNumeric(label) { _ = tables.labelValues(label) }
        guard roles.probabilities == nil,
            names.contains(where: { name in RoleNames.probabilityPrefixes.contains(where: name.hasPrefix) }),
            let labels = try tables.labelValues(label).get().values,
            (2...Self.maxProbabilityColumns).contains(labels.count)
        else { return }
        roles.probabilities = RoleNames.probabilityPrefixes.first { prefix in
            labels.allSatisfy { names.contains(prefix + $0.text) }
        }
    }
}
