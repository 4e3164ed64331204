internal import Crypto
internal import DatasetReader
internal import Foundation
internal import LabelStore
internal import QuorumCore

extension NewFieldFile {
    private static let maxBytes = 100 << 20

    /// Reads what a cell names or holds: a path, a data URL, or the Hub's object of `bytes` and `path`.
    init(_ cell: JSONTree, for field: FormField, ofTable table: String, _ settings: ImportSettings) throws(CellError) {
        let stated = cell.text ?? cell["path"]?.text ?? ""
        let inURL = stated.hasPrefix("data:") ? String(stated.drop { $0 != "," }.dropFirst()) : nil
        let (data, content): (Data, Content)
        if let encoded = cell["bytes"]?.name ?? inURL {
            data = Data(base64Encoded: encoded) ?? Data()
            content = .bytes(Array(data))
        } else {
            guard let path = settings.neighbours.path(of: stated, besides: table, orLocal: settings.readsLocalFiles),
                let read = try? Data(contentsOf: URL(filePath: path), options: .alwaysMapped)
            else {
                throw CellError(
                    "the file \"\(stated.prefix(200))\" is missing, or several fit; import a folder or a zip archive "
                        + "that holds the table and its files")
            }
            data = read
            content = .path(path)
        }
        let name = String((inURL == nil && !stated.isEmpty ? MemberPath.name(of: stated) : field.name).suffix(200))
        guard data.count <= Self.maxBytes else {
            throw CellError("\"\(name)\" has \(data.count) bytes; give at most \(Self.maxBytes)")
        }
        guard let type = Self.mediaType(of: Array(data.prefix(16))), type.hasPrefix(field.type.rawValue) else {
            let wanted: Message =
                field.type == .image ? "PNG, JPEG or WebP image" : "WAV, FLAC, MP3, Ogg or M4A recording"
            throw CellError("\"\(name)\" is not a \(wanted); convert it to one")
        }
        let sha256 = Array(SHA256.hash(data: data)).hexadecimal
        self.init(FieldFile(sha256: sha256, name: name, type: type, bytes: data.count), content)
    }

    /// Knows only formats that browsers show, and that cannot hold a script.
    private static func mediaType(of start: [UInt8]) -> String? {
        if let picture = start.withUnsafeBytes({ PictureFormat($0) }) {
            return [PictureFormat.png, .jpeg, .webp].contains(picture) ? "image/\(picture)" : nil
        }
        let marks = [
            ("WAVE", 8, "wav"), ("fLaC", 0, "flac"), ("OggS", 0, "ogg"), ("ID3", 0, "mpeg"), ("ftyp", 4, "mp4"),
        ]
        for (mark, offset, subtype) in marks where start.dropFirst(offset).starts(with: mark.utf8) {
            return "audio/" + subtype
        }
        let isMP3Frame = start.count > 1 && start[0] == 0xFF && start[1] & 0xE6 == 0xE2
        return isMP3Frame ? "audio/mpeg" : nil
    }
}
