/// A file in a dataset's folder that was not read, or many such files in one subfolder.
package struct UnreadFiles: Codable, Equatable, Sendable {
    package enum Reason: String, Codable, CaseIterable, Sendable {
        case noSplit = "no_split"
        case unsupported, unlisted, larger, repeated
        case sameColumns = "same_columns"
        case otherRows = "other_rows"
        case otherColumns = "other_columns"
        case splitList = "split_list"
        case otherVersion = "other_version"
        case otherFormat = "other_format"
        case unlabeledCopy = "unlabeled_copy"
        case otherConfiguration = "other_configuration"
        case auxiliary, annotation, media, skipped, undescribed, joined
        case otherInput = "other_input"
        case notData = "not_data"

        /// Whether such files look like data.
        package var isData: Bool { ![.annotation, .media, .splitList, .joined, .otherInput, .notData].contains(self) }

        /// Whether nothing suggests that the dataset is complete without such files.
        package var mayHoldExamples: Bool {
            [.noSplit, .unsupported, .unlisted, .larger, .otherRows, .sameColumns, .otherColumns, .undescribed]
                .contains(self)
        }

        /// Whether a description must name a file that is left out only for this reason, or else skip it.
        var needsDescription: Bool { [.noSplit, .unsupported, .otherFormat].contains(self) }

        /// Completes a sentence about one such file.
        var predicate: String { self == .otherColumns ? "has other columns than what was read" : "is " + phrase }

        package var phrase: String {
            switch self {
            case .noSplit: "not named for a split"
            case .unsupported: "not in the format that was read"
            case .unlisted: "without a transcript or an entry in a list"
            case .larger: "named like what was read, but larger"
            case .repeated: "its rows are in the files that were read"
            case .otherRows: "named like what was read, but with other rows"
            case .sameColumns: "not named for a split, but with the same columns"
            case .otherColumns: "with other columns than what was read"
            case .splitList: "used to assign the splits"
            case .otherVersion: "another version of a file that was read"
            case .otherFormat: "named like what was read, in another format"
            case .unlabeledCopy: "a copy without labels"
            case .otherConfiguration: "not in this configuration or fold"
            case .auxiliary: "auxiliary data"
            case .annotation: "named after images or recordings"
            case .media: "images or recordings, opened only if a row names them"
            case .skipped: "skipped, as the settings say"
            case .undescribed: "covered by no line of the settings"
            case .joined: "joined to the rows that were read"
            case .otherInput: "used as another input"
            case .notData: "code, documentation or metadata"
            }
        }
    }

    private static let maxListedInFolder = 20

    package let path: String
    package internal(set) var reason: Reason
    package let count: Int
    package let bytes: Int

    /// Lists each file that looks like data. The others are counted by folder where there are many.
    ///
    /// - Parameter reasons: By path relative to `folder`.
    static func list(_ reasons: [String: Reason], in folder: String) -> [UnreadFiles] {
        let groups = Dictionary(grouping: reasons) { [ClassFolders.folder(of: $0.key), $0.value.rawValue] }
        return groups.values.flatMap { group -> [UnreadFiles] in
            let files = group.map { file, reason in
                let path = folder + "/" + file
                return UnreadFiles(path: path, reason: reason, count: 1, bytes: FilePattern.size(of: path) ?? 0)
            }
            guard files.count > maxListedInFolder, !files[0].reason.isData else { return files }
            let parent = ClassFolders.folder(of: files[0].path) + "/"
            let bytes = files.reduce(0) { $0 + $1.bytes }
            return [UnreadFiles(path: parent, reason: files[0].reason, count: files.count, bytes: bytes)]
        }.sorted { ($0.path, $0.reason.rawValue) < ($1.path, $1.reason.rawValue) }
    }
}
