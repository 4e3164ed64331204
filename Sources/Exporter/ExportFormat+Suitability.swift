package import QuorumCore

extension ExportFormat {
    /// Why it would be in vain to align the transcripts.
    package static let noWordTimes: Message =
        "This export has no word times; choose ctm, textgrid or eaf, the style captions, or the column word-times."

    /// The formats that can hold a project's examples.
    ///
    /// - Parameter media: The media of the examples, if known.
    package static func suiting(_ kind: TaskKind, media: Set<MediaKind> = [], isOfForm: Bool = false) -> [ExportFormat]
    {
        allCases.filter { $0.info.suits(kind, media: media, isOfForm: isOfForm) }
    }

    /// Throws an error that lists the alternatives, unless this format can hold everything that is requested.
    package func checkSuits(_ kind: TaskKind, media: Set<MediaKind> = [], options: ExportOptions) throws(ExportError) {
        let hasFeatures = options.features != nil
        if hasFeatures, kind.medium == .text || media == [.text] {
            throw ExportError(
                .invalidSettings, "features", "they are computed from recordings, and the examples are texts",
                remedy: "export without \(option: .features)")
        }
        guard options.tags == .keep || kind == .transcription else {
            throw ExportError(
                .invalidSettings, "tags", "only transcripts have tags, and this is a \(kind.rawValue) project",
                remedy: "export without \(option: .tags)")
        }
        if let style = options.styles?.first(where: { !$0.formats.contains(self) }) {
            throw ExportError(
                .invalidSettings, "style \(style.rawValue)", "\(rawValue) has no such style",
                remedy: "leave it out, or choose \(style.formats.map(\.rawValue).joined(separator: " or "))")
        }
        func fits(_ format: ExportFormat) -> Bool {
            format.info.suits(kind, media: media, isOfForm: options.question != nil)
                && (format.info.storesFeatures || !hasFeatures)
                && (format.info.storesExtraColumns || options.columns.isEmpty)
        }
        guard !fits(self) else { return }
        let suitable = Self.allCases.filter(fits)
        let unsupported: Message =
            if !info.suits(kind) {
                "a \(kind.rawValue) project"
            } else if !media.isSubset(of: info.media) {
                info.media.contains(.audio) ? "texts" : "recordings"
            } else if !info.suits(kind, media: media) {
                "both recordings and texts"
            } else if hasFeatures, !info.storesFeatures {
                "computed features"
            } else {
                "extra columns"
            }
        throw ExportError(
            .format, rawValue, "this format cannot hold \(unsupported)",
            remedy: "choose one of \(suitable.map(\.rawValue).joined(separator: ", "))")
    }
}
