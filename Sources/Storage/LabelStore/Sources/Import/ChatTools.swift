internal import QuorumCore

/// The imported column `tools`. Exports write it as part of a chat, but only a field tells two items apart.
enum ChatTools {
    /// Returns a hash that ignores spacing, the order of keys and whether the list is JSON text. Nil without tools.
    static func hash(in metadata: String?) -> Int? {
        guard var metadata else { return nil }
        var tools: String?
        metadata.withUTF8 { bytes in
            var cursor = JSONCursor(bytes)
            try? cursor.forEachMember { (cursor, key) throws(JSONError) in
                let isTools = key.elementsEqual("tools".utf8)
                let start = cursor.position
                try cursor.skipValue()
                if isTools { tools = String(decoding: cursor.slice(from: start), as: UTF8.self) }
            }
        }
        guard let tools else { return nil }
        let text = JSONTree(tools)?.text ?? tools
        let json = JSONTree(text)?.json ?? text
        return ["[]", "null"].contains(json) ? nil : json.hashValue
    }
}
