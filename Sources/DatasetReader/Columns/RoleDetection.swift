internal import TableIO

/// Fills in the unspecified roles from column names and values.
///
/// A column must be in all splits to get a role, except for the label.
final class RoleDetection {
    private static let maxProbabilityColumns = 1000
    private static let maxProtectedValues = 50
    /// With fewer groups, overlap between splits is expected and means nothing.
    private static let minGroups = 10

    private(set) var roles: ColumnRoles
    /// What the prompts and responses are derived from, if they are not columns yet.
    private(set) var conversations: Conversations.Source?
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

    /// Detects the split column and conversations, and then the other roles.
    func detectAll(mayBeConversations: Bool, suggestsLabel: Bool) throws {
        try run([
            { [self] in roles.split = try roles.split ?? SplitColumn.find(in: tables)?.role },
            { [self] in if mayBeConversations { try detectConversations() } },
            detectColumns,
            { [self] in
                if suggestsLabel, roles.label == nil {
                    likelyLabel = try LabelColumn.likely(in: tables, besides: roles)
                }
            },
        ])
    }

    func detectColumns() throws {
        try run([
            { [self] in roles.audio = try roles.audio ?? RecordingColumn.find(in: tables) }, listUnassigned,
            detectNamedIdentifier, detectIdentifiers, detectLabel, detectText, detectGroups, detectProtected,
            detectProbabilities,
        ])
        let haveRecordings = roles.audio != nil || tables.splits.contains { $0.recordings != nil }
        if haveRecordings, roles.text != nil, roles.label == nil { roles.textIsAnswer = true }
    }

    /// Runs steps in order. Those after a pending one run too, so that all ask for their summaries in the same round.
    private func run(_ steps: [() throws -> Void]) throws { _ = try steps.mapTogether { try $0() } }

    private func detectConversations() throws {
        guard roles.text == nil, roles.audio == nil, !roles.disabled.contains(.text),
            let found = try Conversations.find(in: tables)
        else { return }
        conversations = found.source
        roles.text = found.prompt
        roles.answer = found.response
        roles.conversationSources = found.source?.replacedColumns ?? []
    }

    private func listUnassigned() {
        let assigned = [roles.split, roles.audio, roles.text, roles.answer].compactMap { $0?.column }
        let taken = roles.conversationSources.union(roles.specifiedColumns + assigned)
        unassigned = names.filter { !taken.contains($0) }
    }

    /// Assigns the first unassigned column that has one of the wanted names and passes `fits`.
    private func take(_ wanted: [String], _ fits: (String) throws -> Bool) throws -> ColumnRoles.Role? {
        let candidates = wanted.flatMap { columnsByWords[$0] ?? [] }.filter(unassigned.contains)
        guard let column = try candidates.firstTogether({ try fits($0) ? $0 : nil }) else { return nil }
        unassigned.removeAll { $0 == column }
        return ColumnRoles.Role(column, .byName)
    }

    private lazy var columnsByWords = Dictionary(grouping: names, by: ColumnName.snakeCased)

    // MARK: - Identifiers

    private func detectNamedIdentifier() throws {
        guard roles.id == nil, !roles.disabled.contains(.id) else { return }
        roles.id = try take(RoleNames.identifiers) { try IdentifierColumns.isNearlyUnique($0, in: tables) }
    }

    /// Detects ID columns by their values. The first becomes `id` if that is still unset.
    private func detectIdentifiers() throws {
        guard !roles.disabled.contains(.id) else { return }
        let features = unassigned.filter { !RoleNames.labels.contains(ColumnName.snakeCased($0)) }
        let idColumns = try features.filter { !RoleNames.texts.contains(ColumnName.snakeCased($0)) }
            .mapTogether { try IdentifierColumns.identifies($0, in: tables) ? $0 : nil }.compactMap { $0 }
        // Keep at least one feature column, since rows are compared without their IDs.
        guard features.contains(where: { !idColumns.contains($0) }) else { return }
        unassigned.removeAll(where: idColumns.contains)
        if roles.id == nil, let first = idColumns.first { roles.id = ColumnRoles.Role(first, .byValues) }
        roles.otherIDs = idColumns.filter { $0 != roles.id?.column }.map { ColumnRoles.Role($0, .byValues) }
    }

    // MARK: - Label and text

    private func detectLabel() throws {
        guard roles.label == nil, !roles.disabled.contains(.label) else { return }
        func fits(_ name: String, mayBeContinuous: Bool) throws -> Bool {
            try !RoleNames.isCoordinate(name, among: names)
                && LabelColumn.fits(name, in: tables, mayBeContinuous: mayBeContinuous)
        }
        // Strongest evidence first. A withheld label is a column that the first split has and another lacks.
        let searches: [() throws -> ColumnRoles.Role?] = [
            { WithheldLabel.byName(self.tables) },
            { try self.take(RoleNames.genericLabels) { try fits($0, mayBeContinuous: true) } },
            { try WithheldLabel.byValues(self.tables) },
            { try self.take(RoleNames.labels) { try fits($0, mayBeContinuous: false) } },
        ]
        roles.label = try searches.firstTogether { try $0() }
    }

    private func detectText() throws {
        guard roles.text == nil, !roles.disabled.contains(.text) else { return }
        let searches: [() throws -> ColumnRoles.Role?] = [
            { try self.take(RoleNames.texts) { try TextColumns.mayContainText($0, in: self.tables) } },
            { try TextColumns.longest(self.unassigned, in: self.tables).map { ColumnRoles.Role($0, .byValues) } },
        ]
        let text = try searches.firstTogether { try $0() }
        unassigned.removeAll { $0 == text?.column }
        roles.text = text
    }

    // MARK: - Other roles

    private func detectGroups() throws {
        guard roles.groups.isEmpty else { return }
        roles.groups = try RoleNames.groups.flatMap { [$0, $0 + "_id"] }
            .mapTogether { try take([$0], hasGroups) }.compactMap { $0 }
    }

    /// Whether a column has enough distinct values, but fewer than rows.
    private func hasGroups(_ name: String) throws -> Bool {
        let (few, first) = (tables.fewValues(name, limit: Self.minGroups - 1), tables.firstValues(name))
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
