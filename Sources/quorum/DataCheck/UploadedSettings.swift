import DataMeasures
import DatasetReader
import Foundation
import QuorumCore

extension SettingsFile {
    /// Reads an uploaded settings file in the current folder, which holds the uploads.
    ///
    /// An upload has lost its folder, so only the last component of a path counts. It is matched against the names of
    /// the regular files here, and so can reach nothing else, not even through a link.
    init(uploaded name: String) throws {
        let uploads = try FileManager.default.contentsOfDirectory(atPath: ".").sorted().filter { name in
            (try? FileManager.default.attributesOfItem(atPath: name))?[.type] as? FileAttributeType == .typeRegular
        }
        guard uploads.contains(name) else { throw DatasetError("unreadable", name, "it is gone; upload it again") }
        try self.init(contentsOf: name) { path in
            let last = String(path.split(separator: "/").last ?? "")
            let found = uploads.contains(last) ? [last] : uploads.filter { $0 != name && fnmatch(last, $0, 0) == 0 }
            return found.isEmpty ? nil : found
        }
    }

    /// The files that it names for another purpose than to be checked.
    var auxiliaryFiles: Set<String> { Set(references + [terms, lexicon, compare].compactMap(\.self)) }
}
