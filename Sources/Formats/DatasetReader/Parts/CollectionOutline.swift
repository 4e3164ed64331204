/// What the report of a collection needs besides the reports of its subsets.
package struct CollectionOutline: Codable, Sendable {
    let names: [String]
    let paths: [String]
    let account: ReadingAccount
    let notes: [String]

    package init(_ collection: DatasetCollection) {
        (names, paths) = (collection.subsets.map(\.subset), collection.description.paths)
        (account, notes) = (collection.account, collection.notes)
    }
}

extension DatasetDescription {
    /// The paths of the joins that apply to all files.
    package var joinedPaths: [String] { joins.map(\.path) }
}
