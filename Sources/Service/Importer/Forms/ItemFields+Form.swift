internal import CoreAlgorithms
internal import Crypto
internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

extension ItemFields {
    /// Fills a form's fields. The text is empty if the main field is a recording.
    ///
    /// - Parameters:
    ///   - cells: By the names of the fields.
    ///   - metadata: The remaining columns as a JSON object. They never fill a field.
    func content(cells: [String: JSONTree], group: String?, metadata: String?, row: Int) throws(ImportError)
        -> ImportedContent
    {
        WorkCounter.importedRows.add()
        let form = project.form
        let main = form.fields[0]
        func column(_ field: String) -> String { form.role(of: field).map { settings.columns[$0] } ?? field }
        var values: [String: JSONTree] = [:]
        var files: [NewFieldFile] = []
        var guesses: [Message] = []
        for field in fieldsOfCells {
            do throws(CellError) {
                values[field.name] = try field.value(of: cells[field.name] ?? .null) {
                    guesses.append($0)
                } file: { (cell) throws(CellError) in
                    let new = try NewFieldFile(cell, for: field, ofTable: path, settings)
                    files.append(new)
                    return new.file.json
                }
            } catch {
                throw self.error(row, column(field.name), error.message)
            }
        }
        if let fault = form.fault(in: values) { throw error(row, column(fault.field), fault.message) }
        func text(of field: String) throws(ImportError) -> String {
            try validated(cells[field]?.cell ?? "", row, column(field))
        }
        let pair = try form.hasPair ? TextPair(a: text(of: "a"), b: text(of: "b")) : nil
        let isText = main.type.isText && !main.isList
        let shown =
            try isText ? text(of: main.name) : validated(main.plainText(of: values[main.name] ?? .null), row, main.name)
        let group = try group.map { (name) throws(ImportError) in try validatedName(name, row, settings.columns.group) }
        let (json, notes) = adding(values, readFrom: cells, to: metadata)
        return ImportedContent(
            text: shown, pair: pair,
            group: group ?? settings.details.group
                ?? Self.defaultGroup(pair == nil ? form.groupKey(of: values) : shown, pair),
            metadata: try json.map { (json) throws(ImportError) in try validated(json, row, "the other columns") },
            form: form, files: files, notes: guesses + notes,
            formerIDs: form.formerIdentities(text: shown, metadata: json).map {
                Self.defaultID(Self.digest($0, pair))
            })
    }

    /// The metadata with the fields that are stored in it, and what the user should know about how they were read.
    private func adding(_ values: [String: JSONTree], readFrom cells: [String: JSONTree], to metadata: String?) -> (
        json: String?, notes: [Message]
    ) {
        let fields = fieldsInMetadata
        guard !fields.isEmpty else { return (metadata, []) }
        var members = metadata.flatMap { JSONTree.string($0).unpacked().members } ?? [:]
        // Exports for fine-tuning write the tools' schemas, so those stay a text as a whole if they are nested too deeply.
        if members["tools"] != nil, let tools = metadata.flatMap(NestedCell.init(text:))?.member("tools")?.string,
            JSONTree(tools) != members["tools"]
        {
            members["tools"] = .string(tools)
        }
        var notes: [Message] = []
        for field in fields where field.isList && field.type.isText {
            guard let items = cells[field.name].flatMap(ListItems.init) else { continue }
            members.merge(items.setAside(from: field.name)) { column, _ in column }
            notes += items.notes(on: field.name)
        }
        // No cell may pass for a stored file.
        members = members.mapValues { value in
            (value.elements ?? [value]).contains { FieldFile($0) != nil } ? .string(value.json) : value
        }
        for field in fields { members[field.name] = values[field.name] }
        return (members.isEmpty ? nil : JSONTree.object(members).json, notes)
    }

    /// The ID of an item that has none of its own.
    static func defaultID(_ digest: SHA256Digest) -> String {
        ItemReference.derivedPrefix + digest.prefix(16).hexadecimal
    }

    /// Covers everything that annotators see of an item.
    static func digest(of content: ImportedContent) -> SHA256Digest { digest(content.identity, content.pair) }
}
