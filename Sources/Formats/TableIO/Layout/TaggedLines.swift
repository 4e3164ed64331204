/// Lines that have a token and its tag, such as `Paris B-LOC`.
package enum TaggedLines {
    /// A quick test that rules out most tables: whether many lines have a word that is a capital, or one and a hyphen.
    package static func mayBe(in text: String) -> Bool {
        let lines = Array(text.utf8).split { $0 == 0x0A || $0 == 0x0D }.filter { $0.first != UInt8(ascii: "#") }
        let tagged = lines.count { line in
            line.indices.dropFirst().contains { index in
                (0x41...0x5A).contains(line[index]) && line[index - 1] <= 0x20
                    && (index + 1 == line.endIndex || line[index + 1] <= 0x20 || line[index + 1] == UInt8(ascii: "-"))
            }
        }
        return 4 * tagged >= lines.count
    }
}
