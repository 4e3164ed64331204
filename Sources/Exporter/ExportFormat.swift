/// One of the formats that a version can be exported in. The raw value is its name.
package struct ExportFormat: RawRepresentable, CaseIterable, Sendable, Hashable, Codable, CustomStringConvertible {
    package static let allCases = [
        ExportFormat(ParquetFormat.self),
        ExportFormat(WebDatasetFormat.self),
        ExportFormat(JSONLinesFormat.self),
        ExportFormat(ArrowFormat.self),
        ExportFormat(MDSFormat.self),
        ExportFormat(NeMoFormat.self),
        ExportFormat(NeMoTarredFormat.self),
        ExportFormat(KaldiFormat.self),
        ExportFormat(LJSpeechFormat.self),
        ExportFormat(CommonVoiceFormat.self),
        ExportFormat(LhotseSharFormat.self),
        ExportFormat(SRTFormat.self),
        ExportFormat(WebVTTFormat.self),
        ExportFormat(TextGridFormat.self),
        ExportFormat(EAFFormat.self),
        ExportFormat(CTMFormat.self),
        ExportFormat(RTTMFormat.self),
        ExportFormat(AudioSetFormat.self),
        ExportFormat(CSVFormat.self),
        ExportFormat(CoNLLFormat.self),
        ExportFormat(ChatFormat.self),
        ExportFormat(PreferenceFormat.self),
        ExportFormat(SQuADFormat.self),
        ExportFormat(SklearnFormat.self),
    ]

    package let info: FormatInfo
    let implementation: any DatasetFormat.Type

    init(_ implementation: any DatasetFormat.Type) {
        info = implementation.info
        self.implementation = implementation
    }

    package init?(rawValue: String) {
        let format = Self.allCases.first { $0.info.name == rawValue || $0.info.aliases.contains(rawValue) }
        guard let format else { return nil }
        self = format
    }

    package func usesWordTimes(with options: ExportOptions) -> Bool { implementation.usesWordTimes(with: options) }

    /// The quality gate's rules if none are chosen. Subtitles hold no audio to train on, so nothing can leak.
    ///
    /// - Parameter acceptsFindings: Whether a reason for accepting findings is given, which asks for the gate.
    package func defaultGateRules(acceptsFindings: Bool) -> String {
        implementation is any SubtitleFormat.Type && !acceptsFindings
            ? GateResult.notChecked.failOn : GateResult.defaultRules
    }

    package var rawValue: String { info.name }
    package var description: String { info.name }
}
