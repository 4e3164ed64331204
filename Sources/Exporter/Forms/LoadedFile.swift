internal import LabelStore
internal import MediaStorage
internal import QuorumCore

/// A picture or a recording of a field, in memory.
struct LoadedFile: Sendable {
    let stored: FieldFile
    let bytes: [UInt8]
    /// Its name in an export.
    let name: String
    /// Where formats that embed nothing write it. A folder holds the files of at most 1,000 examples.
    var path: String
    let fileExtension: String

    /// - Parameter index: Its position among the example's files.
    init(_ stored: FieldFile, bytes: [UInt8], at index: Int, of example: Example) {
        self.stored = stored
        self.bytes = bytes
        let subtype = stored.type.split { !$0.isLetter && !$0.isNumber }.last ?? "bin"
        fileExtension = subtype == "mpeg" ? "mp3" : String(subtype)
        name = "\(example.key)-\(index).\(fileExtension)"
        path = "files/\((example.ordinal / 1000).zeroPadded(to: 5))/\(name)"
    }
}

extension FieldFile {
    var storageKey: String { MediaKey.blob(sha256) }
}

extension TaskFields {
    func files(in field: FormField) -> [FieldFile] { field.storedFiles(in: values[field.name]) }
}
