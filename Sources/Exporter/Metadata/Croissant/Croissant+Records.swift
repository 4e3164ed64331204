internal import QuorumCore

extension Croissant {
    /// The splits that Croissant can describe as tables, with the glob for their files.
    private var tables: [(split: String, pattern: String)] {
        guard let pattern = export.layout.tablePattern else { return [] }
        return export.survey.nonEmptySplits.map { ($0.rawValue, pattern($0)) }
    }

    func appendFileSets(to json: inout JSONBuilder) {
        for (split, pattern) in tables {
            json.node("cr:FileSet", id: "\(split)-files") { json in
                json.member("encodingFormat", Self.mediaType(of: pattern) ?? export.layout.mediaType)
                json.member("includes", strings: [pattern])
            }
        }
    }

    func appendRecordSets(to json: inout JSONBuilder) {
        for (split, _) in tables {
            json.node("cr:RecordSet", id: split) { json in
                json.array("field") { json in
                    for column in export.layout.columns {
                        Field(split: split, path: [column.name], type: column.type, meaning: column.meaning).append(
                            to: &json)
                    }
                }
            }
        }
        if tables.isEmpty, !export.layout.columns.isEmpty { appendDataDictionary(to: &json) }
    }

    /// Lists the columns as inline records, for formats from which Croissant readers cannot extract them.
    private func appendDataDictionary(to json: inout JSONBuilder) {
        json.node("cr:RecordSet", id: "columns") { json in
            json.member("description", "The columns of each example.")
            json.array("field") { json in
                for name in ["name", "type", "description"] {
                    json.node("cr:Field", id: "columns/\(name)", name: name) { $0.member("dataType", "sc:Text") }
                }
            }
            json.array("data") { json in
                for column in export.layout.columns {
                    json.object { json in
                        json.member("columns/name", column.name)
                        json.member("columns/type", column.type.description)
                        json.member("columns/description", column.meaning)
                    }
                }
            }
        }
    }

    /// A column, or a member of a structure in a column.
    private struct Field {
        let split: String
        /// The column's name, followed by the names of nested members.
        let path: [String]
        let type: ColumnType
        var meaning: String?
        var isInList = false

        func append(to json: inout JSONBuilder) {
            // Croissant has no lists within lists, and no white space in an ID.
            if case .list(.list) = type { return }
            if isInList, case .list = type { return }
            let id = String(([split] + path).joined(separator: "/").map { $0.isWhitespace ? "_" : $0 })
            json.node("cr:Field", id: id, name: path.last) { json in
                if let meaning { json.member("description", meaning) }
                switch type {
                case .list, .tensor: json.member("repeated", true)
                default: break
                }
                appendContent(of: type, to: &json)
            }
        }

        private func appendContent(of type: ColumnType, to json: inout JSONBuilder) {
            switch type {
            case .string, .json: appendSource("sc:Text", to: &json)
            case .int64: appendSource("sc:Integer", to: &json)
            case .float64, .tensor: appendSource("sc:Float", to: &json)
            case .bool: appendSource("sc:Boolean", to: &json)
            case .audio: appendSource("sc:AudioObject", members: ["bytes"], to: &json)
            case .image: appendSource("sc:ImageObject", members: ["bytes"], to: &json)
            case .list(let element): appendContent(of: element, to: &json)
            case .structure(let members):
                json.array("subField") { json in
                    for member in members {
                        Field(split: split, path: path + [member.name], type: member.type, isInList: type != self.type)
                            .append(to: &json)
                    }
                }
            }
        }

        private func appendSource(_ dataType: String, members: [String] = [], to json: inout JSONBuilder) {
            let jsonPath = (Array(path.dropFirst()) + members).joined(separator: ".")
            json.member("dataType", dataType)
            json.object("source") { json in
                json.object("fileSet") { $0.member("@id", "\(split)-files") }
                json.object("extract") { $0.member("column", path[0]) }
                if !jsonPath.isEmpty { json.object("transform") { $0.member("jsonPath", jsonPath) } }
            }
        }
    }
}
