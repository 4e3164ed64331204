internal import DatasetReader
internal import QuorumCore
internal import YAMLFiles

/// Reads the `columns` of a schema. A column can refer to any other, as long as the references form no cycle.
final class ColumnsReader {
    static let maxColumns = 2000

    /// The indices of the columns read so far, each after the column that it refers to.
    private(set) var order: [Int] = []
    private let names: [String]
    private let fields: [YAMLField]
    private var models: [Int: ColumnModel] = [:]
    private var started: Set<Int> = []
    private var correlations: [(column: Int, field: YAMLField)] = []

    init(_ field: YAMLField) throws {
        guard let members = field.members, !members.isEmpty else {
            throw field.expected("columns by name, as in 'age: {type: integer, max: 99}'")
        }
        guard members.count <= Self.maxColumns else {
            throw field.error("there are \(members.count) columns; the maximum is \(Self.maxColumns)")
        }
        names = try members.map { try $0.key.text() }
        fields = members.map(\.value)
        if let index = names.firstIndex(where: { $0.isEmpty || $0.utf8.contains(0) }) {
            throw fields[index].error("a column's name cannot be empty or contain NUL; rename it")
        }
    }

    func columns() throws -> [ColumnModel] { try names.indices.map(column) }

    /// Builds the copula from the columns' `correlation`. Each pair can be stated at either of its columns.
    func copula() throws -> Copula {
        var earlierPartners: [Int: [Int: Double]] = [:]
        var lastField: [Int: YAMLField] = [:]
        for (column, field) in correlations {
            guard let members = field.members else { throw field.expected("columns with numbers, as in '{age: 0.5}'") }
            for (key, value) in members {
                let other = try index(of: key)
                guard other != column, try !self.column(other).cases.isEmpty else {
                    throw key.error("name another column, which is not of type id, group or leak")
                }
                let earlier = min(column, other)
                let later = max(column, other)
                let correlation = try value.number(in: -1...1)
                let previous = earlierPartners[later, default: [:]].updateValue(correlation, forKey: earlier)
                guard previous == nil || previous == correlation else {
                    throw value.error("'\(names[other])' states another number for this pair; remove one of them")
                }
                lastField[later] = field
            }
        }
        var copula = Copula()
        for (column, field) in lastField.sorted(by: { $0.key < $1.key }) {
            guard copula.add(column, correlations: earlierPartners[column] ?? [:]) else {
                throw field.error("no data can have these correlations together with the others; weaken them")
            }
        }
        return copula
    }

    private func index(of reference: YAMLField) throws -> Int {
        let name = try reference.text()
        guard let index = names.firstIndex(of: name) else { throw reference.unknown("column", name, among: names) }
        return index
    }

    private func column(_ index: Int) throws -> ColumnModel {
        if let model = models[index] { return model }
        var field = fields[index]
        guard started.insert(index).inserted else {
            throw field.error("the column depends on itself; remove a 'given' or an 'of'")
        }
        // `age: float` is short for `age: {type: float}`.
        if field.node.text != nil {
            let node = YAMLNode(content: .mapping([("type", field.node)]), origin: field.node.origin)
            field = YAMLField(node: node, path: field.path, file: field.file, code: field.code)
        }
        let settings = try YAMLMapping(field)
        let model = try read(index, settings)
        try settings.rejectUnknownKeys()
        models[index] = model
        order.append(index)
        return model
    }

    private func read(_ index: Int, _ settings: YAMLMapping) throws -> ColumnModel {
        let name = names[index]
        let type: ColumnType = try settings.require("type", example: "integer").choice("type")
        switch type {
        case .id, .group:
            let source: ColumnModel.Source =
                type == .id ? .rowNumber : .group(meanSize: try settings["size"]?.number(in: 1...1e15) ?? 10)
            let prefix = try settings["prefix"]?.text()
            return ColumnModel(
                name: name, type: type, source: source, format: prefix.map { .prefixed(Array($0.utf8)) } ?? .integer)
        case .leak:
            let reference = try settings.require("of", example: "label")
            let labelIndex = try self.index(of: reference)
            let label = try column(labelIndex)
            guard !label.cases.isEmpty, label.type != .text, label.type != .string else {
                throw reference.error("name a column of categories, numbers, booleans or times")
            }
            let rate = try settings["rate"]?.number(in: 0...1) ?? 1
            return ColumnModel(name: name, type: type, source: .leak(of: labelIndex, rate: rate), format: label.format)
        case .integer, .float, .boolean, .date, .timestamp, .category, .string, .text:
            if let field = settings["correlation"] { correlations.append((index, field)) }
            var reader = CaseReader(column: name, type: type)
            let source = try self.source(settings, &reader)
            return ColumnModel(name: name, type: type, source: source, format: try reader.format(settings))
        }
    }

    private func source(_ settings: YAMLMapping, _ reader: inout CaseReader) throws -> ColumnModel.Source {
        guard let given = settings["given"] else {
            if let cases = settings["cases"] { throw cases.error("add 'given' with the column that has these values") }
            return .independent(try reader.read(settings))
        }
        let parent = try index(of: given)
        guard let listed = try column(parent).listedValues else {
            throw given.error("name a category, a boolean or numbers with 'values'; for others, use 'correlation'")
        }
        let field = try settings.require("cases", example: "{\(listed[0].name): {missing: 0.5}}")
        guard let members = field.members else { throw field.expected("settings for values of '\(names[parent])'") }
        let values = Dictionary(listed.map { ($0.name, $0.value) }, uniquingKeysWith: { first, _ in first })
        var cases: [ColumnModel.Case] = []
        var caseIndices: [Double: Int] = [:]
        for (key, value) in members {
            let name = try key.text()
            guard let parentValue = values[name] ?? key.node.number.flatMap({ values[$0.numeral] }) else {
                throw key.unknown("value", name, among: listed.map(\.name))
            }
            let overrides = try YAMLMapping(value, defaults: settings)
            caseIndices[parentValue] = cases.count
            cases.append(try reader.read(overrides))
            try overrides.rejectUnknownKeys()
        }
        if caseIndices.count < listed.count {
            for (_, value) in listed where caseIndices[value] == nil { caseIndices[value] = cases.count }
            cases.append(try reader.read(settings))
        }
        return .conditional(given: parent, cases: cases, caseIndices: caseIndices)
    }
}
