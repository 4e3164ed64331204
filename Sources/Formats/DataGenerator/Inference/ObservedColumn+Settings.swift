internal import Glibc
internal import YAMLFiles

extension ObservedColumn {
    /// With fewer rows, a case's quantiles or vocabulary would be little more than a copy of them.
    private static let minCaseRows = 20
    private static let maxWords = 30_000
    private static let maxPatterns = 200
    /// Every 2.5 %, and closer in the tails, where interpolating to the extremes would distort the mean.
    private static let levels: [Double] =
        [0, 0.001, 0.005, 0.01] + (1...39).map { Double($0) / 40 } + [0.99, 0.995, 0.999, 1]

    /// The column's entry in a schema.
    ///
    /// - Parameter parent: The column whose values each get their own distribution.
    func settings(given parent: ObservedColumn?) -> YAMLNode {
        var node = YAMLNode.mapping([("type", .scalar(type.rawValue))])
        switch kind {
        case .id(let prefix):
            node["prefix"] = prefix.map(YAMLNode.scalar)
            return node
        case .group(let prefix, let meanSize):
            node["prefix"] = prefix.map(YAMLNode.scalar)
            node["size"] = .number(Self.rounded(meanSize, decimals: 1))
            return node
        case .measurements(.float): node["decimals"] = decimals.map { .number(Double($0)) }
        case .text(let separator) where separator != " ": node["separator"] = .scalar(separator)
        default: break
        }
        let rows = cells.indices.filter { isObserved[$0] }
        guard let parent else { return .mapping((node.members ?? []) + fit(rows)) }

        var rowsByValue = Dictionary(grouping: rows) { parent.cells[$0] }
        let values = Set(parent.cells.compactMap { $0 }).sorted()
        if isDiscrete, let largest = values.max(by: { rowsByValue[$0]?.count ?? 0 < rowsByValue[$1]?.count ?? 0 }) {
            // Values that occur only where the parent is missing would be in no case, but other columns may name them.
            let covered = Set(rows.filter { parent.cells[$0] != nil }.map { cells[$0] })
            let uncovered = rows.filter { cells[$0] != nil && !covered.contains(cells[$0]) }
            rowsByValue[largest, default: []] += uncovered
        }
        let fitted = values.filter { rowsByValue[$0, default: []].count >= (isDiscrete ? 1 : Self.minCaseRows) }
        let needsDefaults =
            fitted.count < values.count || parent.type == .boolean && values.count < 2
            || fitted.contains { value in rowsByValue[value, default: []].allSatisfy { cells[$0] == nil } }
        if needsDefaults { node = .mapping((node.members ?? []) + fit(rows)) }
        let inheritedMissing = node["missing"]
        node["given"] = .scalar(parent.name)
        node["cases"] = .mapping(
            fitted.map { value in
                let rows = rowsByValue[value, default: []]
                guard rows.contains(where: { cells[$0] != nil }) else {
                    return (value, .mapping([("missing", .number(1))]))
                }
                var settings = YAMLNode.mapping(fit(rows))
                if inheritedMissing != nil, settings["missing"] == nil { settings["missing"] = .number(0) }
                return (value, settings)
            })
        return node
    }

    private var type: ColumnType {
        switch kind {
        case .id: .id
        case .group: .group
        case .boolean: .boolean
        case .category: .category
        case .text: .text
        case .pattern: .string
        case .listedNumbers(let scale), .measurements(let scale):
            scale == .float ? .float : scale == .date ? .date : scale == .timestamp ? .timestamp : .integer
        }
    }

    /// The fewest decimals that keep every number, if those are at most 10.
    private var decimals: Int? {
        (0...10).first { decimals in numbers.allSatisfy { $0.isNaN || Self.rounded($0, decimals: decimals) == $0 } }
    }

    /// The distribution of some rows, and the share of them that is missing.
    private func fit(_ rows: [Int]) -> [YAMLNode.Member] {
        let present = rows.filter { cells[$0] != nil }
        let values = present.compactMap { cells[$0] }
        var members: [YAMLNode.Member] = []
        if present.count < rows.count || rows.isEmpty {
            let share = 1 - Double(present.count) / Double(max(1, rows.count))
            members.append(("missing", .number(Self.rounded(share, decimals: 5))))
        }
        switch kind {
        case .id, .group: break
        case _ where present.isEmpty: members.append(("values", .list([.number(0)])))
        case .boolean:
            let share = Double(values.count { $0 == "true" }) / Double(values.count)
            members.append(("probability", .number(Self.rounded(share, decimals: 5))))
        case .category, .listedNumbers: members.append(("values", Self.counts(values, limit: .max)))
        case .pattern: members.append(("pattern", Self.counts(values.map(Self.pattern), limit: Self.maxPatterns)))
        case .measurements(let scale): members.append(("quantiles", quantiles(present, scale: scale)))
        case .text(let separator):
            let words = values.lazy.flatMap { Self.words($0, separator: separator) }.map { String($0) }
            members.append(("words", .mapping([("quantiles", quantiles(present, scale: .wordCount))])))
            members.append(("vocabulary", Self.counts(words, limit: Self.maxWords)))
        }
        return members
    }

    private func quantiles(_ rows: [Int], scale: Scale) -> YAMLNode {
        let sorted = rows.map { numbers[$0] }.sorted()
        let values = Self.levels.map { sorted[Int(($0 * Double(sorted.count - 1)).rounded())] }
        // A point between two equal ones adds nothing.
        let needed = values.indices.filter { $0 == 0 || $0 == values.count - 1 || values[$0 - 1] != values[$0 + 1] }
        return .mapping(needed.map { (Self.levels[$0].numeral, YAMLNode.scalar(scale.text(values[$0]))) })
    }

    /// The most frequent values with their counts.
    private static func counts(_ values: some Sequence<String>, limit: Int) -> YAMLNode {
        var counts: [String: Int] = [:]
        for value in values { counts[value, default: 0] += 1 }
        let ranked = counts.sorted { $0.value != $1.value ? $0.value > $1.value : $0.key < $1.key }
        return .mapping(ranked.prefix(limit).map { ($0.key, YAMLNode.number(Double($0.value))) })
    }

    /// Replaces letters and digits with placeholders, so that names and addresses are not copied.
    private static func pattern(_ cell: String) -> String {
        var pattern = ""
        for character in cell {
            if character.isLetter {
                pattern += character.isUppercase ? "^" : "?"
            } else if character.isNumber {
                pattern += "#"
            } else {
                if "#?^\\".contains(character) { pattern += "\\" }
                pattern.append(character)
            }
        }
        return pattern
    }

    static func rounded(_ value: Double, decimals: Int) -> Double {
        let factor = pow(10, Double(decimals))
        return (value * factor).rounded() / factor
    }
}
