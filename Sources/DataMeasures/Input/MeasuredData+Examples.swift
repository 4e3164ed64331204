internal import DatasetReader
internal import TableIO

extension MeasurementContext {
    /// The columns that an example shows.
    var exampleColumns: [String] {
        [roles.id, roles.label].compactMap { $0?.column } + (roles.text.map { [$0.column] } ?? shownWithoutText)
            + mediaPathColumns
    }

    /// A picture is shown by its path.
    fileprivate var shownWithoutText: [String] {
        schema.hasParts ? schema.input.map(\.source) : Array(outline.comparedColumns.prefix(6))
    }
}

extension MeasuredData {
    /// The fields that locate and identify a row in a report example.
    func example(split: Int, row: Int) -> [ReportValue.Member] {
        let table = splits[split].table
        var members = splits[split].qualifiedLocation(of: row)
        if let id = roles.id.flatMap({ table[$0.column]?.text(row) }) {
            members.append(.init(name: "id", value: .text(Excerpt.of(id))))
        }
        let path = MediaPaths(splits[split], roles: roles).path(of: row).map(PersonalDataKind.masking)
        if let text = roles.text?.column {
            members.append(.init(name: "text", value: ReportValue(table[text]?.text(row).map(Excerpt.of))))
        } else if let path, shownWithoutText.allSatisfy({ outline.type(of: $0, in: split) == .binary }) {
            members.append(.init(name: "text", value: .text(Excerpt.ending(ofPath: path))))
        } else {
            let cells = shownWithoutText.map { table[$0]?.text(row) ?? "" }
            members.append(.init(name: "text", value: .text(Excerpt.of(cells.joined(separator: " | ")))))
        }
        if let label = roles.label.flatMap({ table[$0.column]?.text(row) }) {
            members.append(.init(name: "label", value: .text(Excerpt.of(label))))
        }
        return members + (path.map { [.init(name: "path", value: .text($0))] } ?? [])
    }
}

extension Dataset.Split {
    /// The fields that locate a row: `row`, plus `file` if the split has several files.
    func location(of row: Int, prefix: String = "") -> [ReportValue.Member] {
        [.init(name: prefix + "row", value: .integer(fileRow(row)))]
            + (file(row).map { [.init(name: prefix + "file", value: .text($0))] } ?? [])
    }

    /// The fields that locate a row, preceded by `split`.
    func qualifiedLocation(of row: Int) -> [ReportValue.Member] {
        [.init(name: "split", value: .text(name))] + location(of: row)
    }

    /// A row's location in a sentence, such as `test row 17`, counted from 1.
    func place(of row: Int) -> String { "\(file(row) ?? name) row \(fileRow(row) + 1)" }

    /// A row's location as one value: a number, or an object if the split has several files.
    func reportedLocation(of row: Int) -> ReportValue {
        file(row) == nil ? .integer(fileRow(row)) : .object(location(of: row))
    }
}
