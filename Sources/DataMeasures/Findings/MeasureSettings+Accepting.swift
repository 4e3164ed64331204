internal import DatasetReader
internal import YAMLFiles

extension MeasureSettings {
    var acceptances: [Acceptance] { (declared?.acceptances ?? []) + addedAcceptances }

    /// Accepts a problem without a settings file. An entry whose check no longer exists accepts nothing.
    ///
    /// - Parameters:
    ///   - entries: The problem's `accept` in an earlier report.
    ///   - subset: The subset that is measured. The entries for others accept nothing.
    package mutating func accept(_ entries: [String], reason: String, inSubset subset: String = "") {
        for entry in entries {
            guard let node = try? YAMLReader.node(of: entry, maxSize: .max),
                var acceptance = try? Acceptance(
                    YAMLField(node: node, path: "", file: "", code: "internal"), reason: reason),
                acceptance.holds(inSubset: subset)
            else { continue }
            acceptance.line = -1 - addedAcceptances.count
            addedAcceptances.append(acceptance)
        }
    }
}
