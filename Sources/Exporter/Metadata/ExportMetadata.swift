internal import QuorumCore

/// Facts about a dataset that only its publisher knows, for the dataset card and the Croissant file.
package struct ExportMetadata: Sendable, Hashable, Codable {
    /// Where the dataset is published.
    package var url: String?
    /// The organisation that made the dataset.
    package var creator: String?
    /// The licence of the sources that have none recorded.
    package var licence: String?

    package init() {}

    /// - Throws: `ExportError` if `url` is not an HTTP URL or a value is blank.
    package init(url: String? = nil, creator: String? = nil, licence: String? = nil) throws(ExportError) {
        if let url, !url.isHTTPURL {
            throw ExportError(
                .invalidSettings, "url", "\"\(url)\" is not a URL",
                remedy: "give one that starts with https:// and has no spaces")
        }
        for (name, value) in [("creator", creator), ("licence", licence)]
        where value?.allSatisfy(\.isWhitespace) == true {
            throw ExportError(.invalidSettings, name, "it is empty", remedy: "give a name, or leave it out")
        }
        self.url = url
        self.creator = creator
        self.licence = licence
    }
}

extension String {
    var isHTTPURL: Bool { wholeMatch(of: #/https?://[^\s/<>"][^\s<>"]*/#) != nil }
}
