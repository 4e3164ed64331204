internal import Crypto
internal import DatasetReader
internal import LabelStore
internal import QuorumCore

extension ItemFields {
    /// Fills a form's fields. The text is empty if the main field is a recording.
    ///
    /// - Parameters:
    ///   - cells: By the names of the fields.
    ///   - metadata: The remaining columns as a JSON object. They never fill a field.
    func content(
        of form: Form, cells: [String: JSONTree], group: String?, metadata: String?, row: Int
    ) throws(ImportError) -> ImportedContent {
        var members = metadata.flatMap { JSONTree.string($0).unpacked().members } ?? [:]
        var notes: [String] = []
        for field in form.fields where field.isList && field.type.isText {
            guard let items = cells[field.name].flatMap(ListItems.init) else { continue }
            members.merge(items.setAside(from: field.name)) { column, _ in column }
            notes += items.notes(on: field.name)
        }
        // No cell may pass for a stored file, whatever becomes of the form.
        members = members.mapValues { value in
            (value.elements ?? [value]).contains { FieldFile($0) != nil } ? .string(value.json) : value
        }
        var files: [NewFieldFile] = []
        for field in form.fields { members[field.name] = nil }
        for field in form.fieldsOfCells {
            do throws(CellError) {
                members[field.name] = try field.value(of: cells[field.name] ?? .null) { (cell) throws(CellError) in
                    let new = try NewFieldFile(cell, for: field, ofTable: path, settings)
                    files.append(new)
                    return new.file.json
                }
            } catch {
                throw self.error(row, field.name, error.message)
            }
        }
        if let fault = form.fault(in: members) { throw error(row, fault.field, fault.message) }
        let main = form.fields[0]
        let groupKey = form.groupKey(of: members)
        let text = try validated(main.plainText(of: members[main.name] ?? .null), row, main.name)
        if main.type.isText, !main.isList { members[main.name] = nil }
        let group = try group.map { (name) throws(ImportError) in try validatedName(name, row, settings.columns.group) }
        let json = try validated(JSONTree.object(members).json, row, "the fields and other columns")
        var content = ImportedContent(
            text: text, group: group ?? settings.details.group ?? Self.defaultGroup(groupKey, nil),
            metadata: members.isEmpty ? nil : json, form: form, files: files, notes: notes)
        content.formerIDs = form.formerIdentities(text: text, metadata: content.metadata).map {
            Self.defaultID(Self.digest($0, nil))
        }
        return content
    }

    /// The ID of an item that has none of its own.
    static func defaultID(_ digest: SHA256Digest) -> String {
        ItemReference.derivedPrefix + digest.prefix(16).hexadecimal
    }

    /// Covers everything that annotators see of an item.
    static func digest(of content: ImportedContent) -> SHA256Digest { digest(content.identity, content.pair) }
}
