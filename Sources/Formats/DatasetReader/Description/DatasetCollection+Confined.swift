internal import QuorumCore

extension DatasetCollection {
    /// Finds the files of a description that is not trusted, as in an upload. All of them are below the current folder.
    ///
    /// No folder is read as a speech corpus, because its manifests may name any file.
    ///
    /// - Parameter others: The files that serve another purpose, and that a proposal must not take for data.
    /// - Precondition: The description's paths pass `DatasetDescription.requireFiles(below:)`, and the folder has no links.
    package init(confining description: DatasetDescription, selection: Selection, besides others: [String])
        throws(DatasetError)
    {
        var description = description
        if description.folder != nil { description.skipped += others }
        try self.init(description, selection: selection)
        for layout in subsets {
            for path in layout.files + layout.edits.values.flatMap(\.joins).map(\.path)
            where !DataLayout.isSafeRelativePath(path) {
                throw DatasetError.outsideUpload(path)
            }
        }
    }
}

extension DatasetDescription {
    /// Requires a path, pattern or folder to match something below the current folder.
    package static func requireFiles(below path: String) throws(DatasetError) {
        guard DataLayout.isSafeRelativePath(path) else { throw DatasetError.outsideUpload(path) }
        guard try PathTemplate(path).matches().allSatisfy({ FilePattern.exists($0.path) }) else {
            throw DatasetError.outsideUpload(path)
        }
    }
}

extension DatasetError {
    fileprivate static func outsideUpload(_ path: String) -> DatasetError {
        DatasetError("missing_file", path, "it is not among the uploaded files; upload it, or correct the path")
    }
}
