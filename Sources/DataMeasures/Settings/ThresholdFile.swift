public import DatasetReader
internal import QuorumCore
internal import YAMLFiles

/// A YAML file that overrides default thresholds. It maps check ids to threshold names and values:
///
///     drift.columns:
///       psi_warn: 0.05
///       psi_fail: 0.2
public enum ThresholdFile {
    /// The contents of a file that lists and explains every threshold with its default value.
    public static var template: String {
        var lines: [String] = []
        var last = ""
        for threshold in Measures.thresholds {
            let check = Measures.knownCheckIDs.first { threshold.name.hasPrefix($0 + ".") }!
            if check != last { lines.append("\(check):") }
            last = check
            lines.append("  # \(threshold.meaning)")
            lines.append("  \(threshold.name.dropFirst(check.count + 1)): \(threshold.defaultValue)")
        }
        return lines.joined(separator: "\n") + "\n"
    }

    /// Returns the values in a file, keyed by full threshold name.
    public static func read(_ path: String) throws(DatasetError) -> [String: Double] {
        let root = try YAMLField(contentsOf: path, code: "bad_threshold", syntaxCode: "bad_yaml")
        return root.isNull ? [:] : try values(in: root)
    }

    /// - Parameter column: The only column that the values are for, if any.
    static func values(in field: YAMLField, column: String? = nil) throws(DatasetError) -> [String: Double] {
        guard let checks = field.members else { throw field.expected("check ids with thresholds below them") }
        let available = Measures.thresholds.filter { column == nil || $0.isPerColumn }
        func thresholds(of check: String) -> [Threshold] { available.filter { $0.name.hasPrefix(check + ".") } }
        let (ids, scope) = (
            Measures.knownCheckIDs.filter { !thresholds(of: $0).isEmpty }, column == nil ? "" : " for one column"
        )
        var values: [String: Double] = [:]
        for (key, value) in checks {
            let check = key.node.text!
            guard ids.contains(check) else {
                throw key.error(
                    "no check '\(check)' has thresholds\(scope); checks with thresholds: \(ids.joined(separator: ", "))"
                )
            }
            guard let members = value.members else { throw value.expected("thresholds of \(check)") }
            for (name, value) in members {
                let known = thresholds(of: check)
                guard let threshold = known.first(where: { $0.name == "\(check).\(name.node.text!)" }) else {
                    let names = known.map { $0.name.dropFirst(check.count + 1) }.joined(separator: ", ")
                    throw name.error("\(check) has no threshold '\(name.node.text!)'\(scope); it has: \(names)")
                }
                guard let number = value.node.number else { throw value.error("\(threshold.name) is not a number") }
                if let range = threshold.range, !range.contains(number) {
                    throw value.error(
                        "\(threshold.name) is \(number); it must be from \(range.lowerBound) to \(range.upperBound)")
                }
                values[threshold.key(column: column)] = number
            }
        }
        return values
    }
}
