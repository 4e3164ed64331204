internal import DatasetReader
internal import QuorumCore
internal import TableIO

extension FormField {
    /// A cell in the form in which tasks store it, or nil if it is empty.
    ///
    /// - Parameters:
    ///   - note: Receives what had to be guessed.
    ///   - file: Converts what names or holds a picture or a recording.
    func value(
        of cell: JSONTree, note: (Message) -> Void = { _ in }, file: (JSONTree) throws(CellError) -> JSONTree
    ) throws(CellError) -> JSONTree? {
        guard !cell.isBlank else { return nil }
        if case .string(let text) = cell, type.isText, !isList, !text.containsNUL { return cell }
        var values: [JSONTree] = []
        for item in isList ? try items(of: cell) : [cell] {
            switch type {
            case .text, .markdown: values.append(.string(item.cell))
            case .audio, .image: values.append(try file(item.unpacked()))
            case .chat: values.append(.array(try ChatTurn.stored(in: item.cell, keys: turnKeys, note: note)))
            }
        }
        let value = isList ? JSONTree.array(values) : values[0]
        if let count = value.elements?.count, count > Form.maxElements {
            throw CellError("it has \(count) \(Message(isList ? "items" : "turns")); give at most \(Form.maxElements)")
        }
        guard !value.containsNUL else { throw CellError("it contains a NUL character; remove it") }
        return value == .array([]) ? nil : value
    }

    private func items(of cell: JSONTree) throws(CellError) -> [JSONTree] {
        guard let items = type.isText ? ListItems(cell)?.shown : cell.unpacked().elements else {
            throw CellError("it is not a list; write it like [\"first\", \"second\"]")
        }
        return items
    }

    /// A stored value as tables and searches see it.
    func plainText(of value: JSONTree) -> String {
        let items = isList ? value.elements ?? [] : [value]
        return items.map { item -> String in
            guard let turns = item.elements else { return (item["name"] ?? item).cell }
            return turns.map { "\($0["role"]?.cell ?? ""): \($0["content"]?.cell ?? "")" }.joined(separator: "\n")
        }.joined(separator: "\n\n")
    }
}
