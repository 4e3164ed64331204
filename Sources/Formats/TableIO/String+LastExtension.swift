extension String {
    /// What follows the last dot of a path's file name, in lower case. Empty if the file name has no dot.
    var lastExtension: String {
        guard let mark = utf8.lastIndex(where: { $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: "/") }),
            utf8[mark] == UInt8(ascii: ".")
        else { return "" }
        return Substring(utf8[utf8.index(after: mark)...]).lowercased()
    }
}
