public import DatasetReader
internal import Yams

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
            let check = Measures.checkIDs.first { threshold.name.hasPrefix($0 + ".") }!
            if check != last { lines.append("\(check):") }
            last = check
            lines.append("  # \(threshold.meaning)")
            lines.append("  \(threshold.name.dropFirst(check.count + 1)): \(threshold.defaultValue)")
        }
        return lines.joined(separator: "\n") + "\n"
    }

    /// Returns the values in a file, keyed by full threshold name.
    public static func read(_ path: String) throws(DatasetError) -> [String: Double] {
        let text = try TextFile.text(path)
        let root: Node?
        do {
            root = try Yams.compose(yaml: text)
        } catch {
            throw DatasetError("bad_yaml", path, "this is not YAML: \(error)")
        }
        guard let root else { return [:] }
        guard let checks = root.mapping else {
            throw invalid(path, root, "expected check ids with thresholds below them")
        }
        var values: [String: Double] = [:]
        for (key, node) in checks {
            let check = key.string ?? ""
            let known = Measures.thresholds.map(\.name).filter { $0.hasPrefix(check + ".") && !check.isEmpty }
            guard !known.isEmpty, Measures.checkIDs.contains(check) else {
                let checks = Measures.checkIDs.filter { id in
                    Measures.thresholds.contains { $0.name.hasPrefix(id + ".") }
                }
                throw invalid(
                    path, key,
                    "no check '\(check)' has thresholds; checks with thresholds: \(checks.joined(separator: ", "))")
            }
            guard let mapping = node.mapping else { throw invalid(path, node, "expected thresholds of \(check) here") }
            for (name, value) in mapping {
                let full = "\(check).\(name.string ?? "")"
                guard known.contains(full) else {
                    let names = known.map { $0.dropFirst(check.count + 1) }.joined(separator: ", ")
                    throw invalid(path, name, "\(check) has no threshold '\(name.string ?? "")'; it has: \(names)")
                }
                guard let number = value.float ?? value.int.map(Double.init), number.isFinite else {
                    throw invalid(path, value, "\(full) is not a number")
                }
                if let range = Measures.thresholds.first(where: { $0.name == full })?.range, !range.contains(number) {
                    throw invalid(
                        path, value,
                        "\(full) is \(number); it must be from \(range.lowerBound) to \(range.upperBound)")
                }
                values[full] = number
            }
        }
        return values
    }

    private static func invalid(_ path: String, _ node: Node, _ message: String) -> DatasetError {
        DatasetError("bad_threshold", path, (node.mark.map { "line \($0.line): " } ?? "") + message)
    }
}
