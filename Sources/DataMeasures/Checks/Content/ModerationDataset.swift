internal import DatasetReader
internal import MapReduce
internal import TableIO

/// Recognises content moderation datasets, in which unsafe words are expected.
enum ModerationDataset {
    private static let keywords: Set<String> = [
        "abuse", "abusive", "aggression", "aggressive", "bullying", "cyberbullying", "harassment", "harmful", "hate",
        "hateful", "hatespeech", "homophobia", "insult", "insulting", "misogyny", "nsfw", "obscene", "offense",
        "offensive", "porn", "profane", "profanity", "racism", "racist", "sexism", "sexist", "sexual", "spam",
        "suicidal", "suicide", "threat", "toxic", "toxicity", "unsafe", "violence", "violent", "vulgar",
    ]
    private static let maxLabels = 100

    /// The first `maxLabels` distinct labels, in the order of the rows.
    private struct FirstLabels: Mergeable {
        struct Label: Codable {
            let key: RowKey
            let firstRow: RowAddress
            /// An excerpt, if the label contains a keyword.
            let evidence: String?
        }

        private(set) var labels: [Label] = []

        init(_ part: MeasuredData) {
            guard let codes = part.labelCodes else { return }
            let count = min(codes.count, maxLabels)
            // Codes are numbered in the order in which their values first occur.
            for (split, rowCodes) in codes.codes.enumerated() {
                for (row, code) in rowCodes.enumerated() where code == labels.count {
                    let value = codes.value(code)
                    labels.append(
                        Label(
                            key: codes.withValue(code) { RowKey(value: $0) }, firstRow: part.address(split, row: row),
                            evidence: containsKeyword(value) ? Excerpt.of(value) : nil))
                    if labels.count == count { return }
                }
            }
        }

        mutating func merge(_ other: FirstLabels) {
            var seen: Set<RowKey> = []
            let all = (labels + other.labels).sorted { $0.firstRow < $1.firstRow }
            labels = Array(all.filter { seen.insert($0.key).inserted }.prefix(maxLabels))
        }
    }

    /// Describes the label, column or file, such as `severe_toxic`, that marks a moderation dataset. It is `nil` if there is
    /// none.
    static func evidence(in data: PartitionedData) -> Deferred<String?> {
        let text = data.roles.text?.column
        let column = data.splits[data.trainingSplit].columnNames.first { $0 != text && containsKeyword($0) }
        // Labels are often numbers, and only the file or its folder says what they mean.
        let path = data.splits[data.trainingSplit].path?.split(separator: "/").suffix(2).map(String.init)
        let file = data.labelColumn == nil ? nil : path?.first(where: containsKeyword)
        return data.parts.reduce("content.unsafe.first_labels") { FirstLabels($0) }.map { first in
            first.labels.compactMap(\.evidence).first.map { "label '\($0)'" } ?? column.map { "column '\($0)'" }
                ?? file.map { "name '\($0)'" }
        }
    }

    private static func containsKeyword(_ name: String) -> Bool {
        name.lowercased().split { !$0.isLetter }.contains { keywords.contains(String($0)) }
    }
}
