internal import QuorumCore

extension OutputFolder {
    /// Writes a file that holds one JSON object.
    func writeJSON(to path: String, members: (inout JSONBuilder) -> Void) throws(ExportError) {
        var json = JSONBuilder()
        json.object(members)
        json.newline()
        try write(json.bytes, to: path)
    }
}

extension Manifest.Shard {
    /// The last component of the path, by which an index in the same folder refers to the shard.
    var baseName: String { String(path.split(separator: "/").last ?? "") }
}
