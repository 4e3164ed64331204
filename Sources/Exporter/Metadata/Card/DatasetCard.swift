internal import QuorumCore
internal import ServiceRecords

/// An export's `README.md`: the YAML header that Hugging Face `datasets` needs to load the folder, followed by what a
/// reader should know before training on the data.
///
/// The manifest holds this file's SHA-256, so changing the wording changes the export of an existing version.
struct DatasetCard {
    static let fileName = "README.md"

    let export: ExportDescription

    var project: Project { export.project }
    var survey: ExportSurvey { export.survey }
    var layout: FormatLayout { export.layout }

    var markdown: String { "---\n\(header)---\n\n\(body)" }

    var splits: [(split: Split, statistics: ExportSurvey.SplitStatistics)] {
        Split.allCases.compactMap { split in survey.splits[split].map { (split, $0) } }
    }

    func counted(_ count: Int, _ noun: String) -> String { count == 1 ? "1 \(noun)" : "\(count) \(noun)s" }

    func percent(_ share: Double) -> String { "\(rounded(share * 100, places: 1))%" }

    func rounded(_ value: Double, places: Int) -> String {
        var scale = 1.0
        for _ in 0..<places { scale *= 10 }
        return "\((value * scale).rounded() / scale)"
    }

    /// Joins phrases as in "a, b and c".
    func listed(_ phrases: [String]) -> String {
        guard phrases.count > 1, let last = phrases.last else { return phrases.joined() }
        return "\(phrases.dropLast().joined(separator: ", ")) and \(last)"
    }
}
