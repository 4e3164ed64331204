internal import DatasetReader
internal import YAMLFiles

extension MeasureSettings {
    var acceptances: [Acceptance] { (declared?.acceptances ?? []) + addedAcceptances }

    /// Accepts a problem without a settings file. An entry whose check no longer exists accepts nothing.
    ///
    /// - Parameter entries: The problem's `accept` in an earlier report.
    package mutating func accept(_ entries: [String], reason: String) {
        for entry in entries {
            guard let node = try? YAMLReader.node(of: entry, maxSize: .max),
                var acceptance = try? Acceptance(
                    YAMLField(node: node, path: "", file: "", code: "internal"), reason: reason)
            else { continue }
            acceptance.line = -1 - addedAcceptances.count
            addedAcceptances.append(acceptance)
        }
    }
}
