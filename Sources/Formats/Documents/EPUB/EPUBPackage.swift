internal import Foundation
internal import QuorumCore
internal import TableIO

/// What an EPUB says about its own files, in its container, its package document and its list of encrypted files.
final class EPUBPackage: XMLHandler {
    struct Item {
        /// The path inside the archive.
        let path: String
        let isHTML: Bool
        /// The ID of the same content in another format.
        let fallback: String?
    }

    let isDone = false
    let problem: Message? = nil
    private(set) var encrypted: Set<String> = []

    private static let maxPartBytes = 32 << 20
    private static let maxFallbacks = 8

    /// The archive's paths by their lower case. Books made on Windows and macOS do not always keep to one spelling.
    private let spellings: [String: [String]]
    private var root: String?
    private var items: [String: Item] = [:]
    private var spine: [String] = []

    /// Fails if the archive has no package document.
    init?(_ file: ZippedXML) throws(TableError) {
        spellings = Dictionary(grouping: file.parts) { $0.lowercased() }
        for part in ["META-INF/container.xml", "META-INF/encryption.xml"] where file.parts.contains(part) {
            try file.read(part, into: self, maxBytes: Self.maxPartBytes)
        }
        guard let root else { return nil }
        try file.read(root, into: self, maxBytes: Self.maxPartBytes)
        guard !spine.isEmpty else { return nil }
    }

    /// In reading order, and each once.
    var chapters: [Item] {
        var seen: Set<String> = []
        return spine.map { id in
            guard let item = items[id] else { return Item(path: id, isHTML: true, fallback: nil) }
            let forms = sequence(first: item) { $0.fallback.flatMap { self.items[$0] } }
            return forms.prefix(Self.maxFallbacks).first(where: \.isHTML) ?? item
        }.filter { seen.insert($0.path).inserted }
    }

    func start(_ element: TableIO.XMLElement) {
        if element.name == "rootfile", root == nil, let url = element.text("full-path") {
            root = path(of: url)
        } else if element.name == "CipherReference", let url = element.text("URI") {
            encrypted.insert(path(of: url))
        } else if element.name == "item", let id = element.text("id"), let url = element.text("href") {
            let type = element.text("media-type") ?? ""
            let path = path(of: url, from: root ?? "")
            items[id] = Item(
                path: path, isHTML: type.contains("html") || DocumentFormat(fileName: path) == .html,
                fallback: element.text("fallback"))
        } else if element.name == "itemref", let id = element.text("idref") {
            spine.append(id)
        }
    }

    func end(_ name: XMLName) {}

    func text(_ bytes: UnsafeBufferPointer<UInt8>) {}

    /// Resolves a URL against the file that contains it. Some books have a plain path in its place.
    private func path(of url: String, from base: String = "") -> String {
        let paths = [url.prefix { $0 != "#" }.removingPercentEncoding ?? url, url].map { relative in
            var steps = relative.hasPrefix("/") ? [] : Array(base.split(separator: "/").dropLast())
            for step in relative.split(whereSeparator: "/\\".contains) where step != "." {
                if step == ".." { _ = steps.popLast() } else { steps.append(step) }
            }
            return steps.joined(separator: "/")
        }
        let found = paths.flatMap { spellings[$0.lowercased()] ?? [] }
        return paths.first(where: found.contains) ?? found.first ?? paths[0]
    }
}
