internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import TableIO
internal import TextSimilarity

/// Something other than similar text that forces rows into the same split if they have it in common.
enum RowRelation {
    /// The input or the whole row, as the checks compare it.
    case input(RowEquality)
    /// The input as cleaning compares it.
    case storedInput(CopyRule)
    case recording(column: String)
    case group(ColumnRoles.Role)
    /// The column of a part that ties rows together, such as a passage.
    case part(column: String)
    /// The start of a chat, unless it is one of the scripted ones.
    case start(OpeningExchanges, scripted: Set<RowKey>)

    static func all(_ data: some MeasurementContext, inputs: [RowRelation]) -> [RowRelation] {
        let groups = data.roles.groups.filter { data.hasColumn($0.column) }.map(RowRelation.group)
        if data.roles.textIsAnswer || data.variants.isEmpty, let audio = data.roles.audio?.column {
            return [.recording(column: audio)] + groups
        }
        let parts = data.schema.parts.filter(\.tiesRows).map { RowRelation.part(column: $0.column) }
        return inputs + parts + groups
    }

    /// Returns the relation of the chats that start alike, or none if the inputs are not chats.
    static func ofChats(in data: PartitionedData) throws -> [RowRelation] {
        guard !data.roles.textIsAnswer, let starts = OpeningExchanges(data.schema) else { return [] }
        return [.start(starts, scripted: try starts.scripted(in: data))]
    }

    /// Whether the relatives of preserved rows are dropped. A relation that rests on a guess only moves rows.
    var dropsRows: Bool {
        switch self {
        case .input: false
        case .group(let role): role.choice == .given
        case .storedInput, .recording, .part, .start: true
        }
    }

    /// For each split, the scopes in which this relation connects its rows.
    func scopes(_ rules: CleanRules) -> [[Int]] {
        switch self {
        case .input, .storedInput:
            let isolated = rules.chance.explainsOverlap.indices.filter { rules.chance.explainsOverlap[$0] }
            return rules.scopes(foundBy: ExactOverlap().id, isolated: rules.chance.needsIdentifier ? isolated : [])
        case .recording: return rules.scopes(foundBy: AudioOverlap().id)
        case .group(let role): return rules.scopes(foundBy: GroupLeakage().id, column: role.column)
        case .part, .start: return rules.scopes(foundBy: PartOverlap().id)
        }
    }

    /// Numbers the values of the whole dataset, by split and row. A row without a value has -1.
    func codes(in whole: MeasuredData) -> [[Int32]] {
        let codes: [[Int32]]
        switch self {
        case .input(let variant): codes = whole.rowGroups(variant).groupOfRow
        case .storedInput(let rule): codes = RowGroups(keys: [rule.inputKeys(in: whole)]).groupOfRow
        case .recording(let column): codes = whole.rowGroups(by: [column], normalised: false).groupOfRow
        case .group(let role): codes = whole.valueCodes(role.column).codes
        case .part(let column): codes = whole.rowGroups(by: [column], normalised: true).groupOfRow
        case .start(let starts, let scripted):
            var numbers = KeyNumbers()
            codes = starts.keys(in: whole, except: scripted).map {
                $0.map { $0.map { Int32(numbers.insert($0.low)) } ?? -1 }
            }
        }
        guard let isMissing = missingValues(in: whole) else { return codes }
        return zip(codes, isMissing).map { zip($0, $1).map { code, isMissing in isMissing ? -1 : code } }
    }

    /// Hashes the values of a part. Unlike codes, hashes mean the same in every task.
    func keys(in part: MeasuredData) -> KeyedPart {
        let keys: [[RowKey]]
        switch self {
        case .input(let variant): keys = part.rowKeys(variant)
        case .storedInput(let rule): keys = rule.inputKeys(in: part)
        case .recording(let column): keys = part.rowKeys(by: [column], normalised: false)
        case .group(let role): keys = part.rowKeys(by: [role.column], normalised: false)
        case .part(let column): keys = part.rowKeys(by: [column], normalised: true)
        case .start(let starts, let scripted):
            let keys = starts.keys(in: part, except: scripted)
            return KeyedPart(part) { keys[$0][$1] }
        }
        let isMissing = missingValues(in: part)
        return KeyedPart(part) { isMissing?[$0][$1] == true ? nil : keys[$0][$1] }
    }

    /// Whether each row is tied to nothing, by split. Nil if every row has a value.
    private func missingValues(in data: MeasuredData) -> [[Bool]]? {
        switch self {
        case .input, .storedInput, .recording, .start: nil
        case .group(let role): data.columns(named: role.column).map { (0..<$0.count).map($0.isNull) }
        case .part(let column):
            data.columns(named: column).map { $0.asText() }.map { text in
                (0..<text.count).map { text.range($0).isEmpty }
            }
        }
    }
}

extension MeasuredData {
    /// The codes of every relation, and those of the clusters of similar texts.
    func relationCodes(inputEquality: RowEquality?) -> [[[Int32]]] {
        let codes = RowRelation.all(self, inputs: inputEquality.map { [.input($0)] } ?? []).map { $0.codes(in: self) }
        guard !roles.textIsAnswer, let similar = similarRows else { return codes }
        var classes = UnionFind(count: similar.classCount)
        for pair in similar.near + similar.contained { classes.union(pair.a, pair.b) }
        return codes + [similar.classOfRow.map { $0.map { $0 < 0 ? -1 : classes.find($0) } }]
    }
}
