internal import QuorumCore

/// A length at which texts were cut off: far more of them have it than have the lengths around it.
package struct CutLength: Codable, Sendable {
    package enum Unit: String, CaseIterable, Codable, Sendable {
        case characters, bytes

        /// - Parameter text: Valid UTF-8.
        package func length(of text: some Collection<UInt8>) -> Int {
            self == .bytes ? text.count : text.count { $0 & 0xC0 != 0x80 }
        }
    }

    private static let minLength = 32
    private static let minTexts = 10
    private static let minFactor = 8.0

    package let length: Int
    package let unit: Unit

    /// - Parameters:
    ///   - texts: Distinct texts.
    ///   - minShare: The share of them that must have the length.
    package init?(_ texts: [[UInt8]], minShare: Double) {
        for unit in Unit.allCases {
            let byLength = Dictionary(grouping: texts) { unit.length(of: $0) }
            let minCount = max(Self.minTexts, Int((minShare * Double(texts.count)).rounded(.up)))
            let cut = byLength.filter { length, own in
                length >= Self.minLength && own.count >= minCount && Self.isSpike(length, byLength)
                    && Self.endAnywhere(own)
            }
            guard let commonest = cut.max(by: { ($0.value.count, $0.key) < ($1.value.count, $1.key) }) else { continue }
            (length, self.unit) = (commonest.key, unit)
            return
        }
        return nil
    }

    /// Trimming a space after the cut shortens a text a little, so the two nearest lengths on each side are ignored.
    private static func isSpike(_ length: Int, _ byLength: [Int: [[UInt8]]]) -> Bool {
        let sides = [length - 10...length - 3, length + 3...length + 10].map { lengths in
            Double(lengths.reduce(0) { $0 + (byLength[$1]?.count ?? 0) }) / Double(lengths.count)
        }
        // Templates and codes have only a few lengths. Cut texts have shorter ones of any length, unless all are long.
        return Double(byLength[length]!.count) >= minFactor * max(1, sides[0], sides[1])
            && (length >= 100 || byLength.keys.count { $0 < length } >= 10)
    }

    /// Whether texts of words end in the middle of anything or with an ellipsis, unlike those of one template.
    private static func endAnywhere(_ texts: [[UInt8]]) -> Bool {
        guard 2 * texts.count(where: { $0.contains { $0 == 0x20 || $0 >= 0x80 } }) > texts.count else { return false }
        let ellipses = ["...", "…"].map { Array($0.utf8) }
        if 2 * texts.count(where: { ellipses.contains(Array($0.suffix(3))) }) > texts.count { return true }
        let endings = Dictionary(texts.map { ($0.last!, 1) }, uniquingKeysWith: +)
        let digits = texts.count { $0.last!.isASCIIDigit }
        return 2 * max(digits, endings.values.max()!) <= texts.count
    }
}
