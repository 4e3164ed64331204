internal import YAMLFiles

/// The licences of all sources of an export.
struct Licensing {
    static let fileName = "LICENSE"

    /// Sorted, with one entry for all spellings of a known licence.
    let licences: [Licence]
    let unlicensedSources: Int
    private let fallback: String?

    /// - Parameter fallback: The licence of the sources that have none.
    init(recorded: Set<String>, unlicensedSources: Int, fallback: String?) {
        let fallback = unlicensedSources > 0 ? fallback : nil
        self.fallback = fallback
        var texts = recorded
        if let fallback { texts.insert(fallback) }
        var seen: Set<String> = []
        licences = texts.sorted().map(Licence.init).filter { seen.insert($0.hubID ?? $0.text).inserted }
        self.unlicensedSources = fallback == nil ? unlicensedSources : 0
    }

    /// The licence that covers every source, if there is one.
    private var shared: Licence? { licences.count == 1 && unlicensedSources == 0 ? licences[0] : nil }

    /// The members of the dataset card's header.
    var cardMembers: [YAMLNode.Member] {
        if licences.isEmpty { return [("license", .scalar("unknown"))] }
        if let id = shared?.hubID { return [("license", .scalar(id))] }
        let name = shared.map { YAMLNode.quoted(Self.slug($0.text)) } ?? .scalar("mixed")
        return [("license", .scalar("other")), ("license_name", name), ("license_link", .scalar(Self.fileName))]
    }

    /// The URLs for Croissant. Terms without a URL of their own point to the licence file.
    var urls: [String] {
        let urls = licences.compactMap(\.url)
        let isComplete = urls.count == licences.count && unlicensedSources == 0
        return isComplete || licences.isEmpty ? urls : urls + [Self.fileName]
    }

    /// The content of the licence file; nil if there is no licence, or if an identifier and a URL say it all.
    var fileText: String? {
        guard !licences.isEmpty, shared?.hubID == nil || shared?.url == nil else { return nil }
        var paragraphs = licences.map { licence in
            licence.text + (licence.url.map { $0 == licence.text ? "" : "\n\($0)" } ?? "")
        }
        if shared == nil {
            paragraphs.insert(
                "Each example is under the licence of its source, given as source.licence in lineage.jsonl.", at: 0)
            if let fallback { paragraphs.append("Sources that have no licence there are under: \(fallback)") }
        }
        if unlicensedSources > 0 {
            paragraphs.append("No licence is recorded for \(unlicensedSources) of the sources.")
        }
        return paragraphs.joined(separator: "\n\n") + "\n"
    }

    /// The Hub expects an identifier of lower-case letters, digits, dots and hyphens.
    private static func slug(_ text: String) -> String {
        let words = text.lowercased().split { !($0.isASCII && ($0.isLetter || $0.isNumber || $0 == ".")) }
        let slug = words.joined(separator: "-")
        return text.isHTTPURL || !(1...50).contains(slug.count) ? "custom" : slug
    }
}
