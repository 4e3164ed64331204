internal import DatasetReader
internal import QuorumCore

/// An input that a check requires and the dataset lacks.
enum MissingInput: String, CaseIterable, Codable {
    case splits
    case splitsOrReference = "splits_or_reference"
    case label, texts, recordings, pictures, times, groups, identifiers, votes
    case protectedColumns = "protected"
    case parts, windows, reference

    /// The summary of a check that was skipped because this input is missing.
    var reason: String {
        switch self {
        case .splits: "there is only one split"
        case .splitsOrReference: "there is only one split and no reference"
        case .label: "no column of labels was found"
        case .texts: "no column of texts was found"
        case .recordings: "no column of recordings was found"
        case .pictures: "no column of images was found"
        case .times: "no column of times was found; name one with \(option: .time)"
        case .groups: "no group column, such as speaker or user, was found"
        case .identifiers: "no identifier column was found"
        case .votes: "there are no annotators' answers: no columns that name a task, a worker and a label"
        case .protectedColumns: "no protected column was specified (\(option: .protected)) or detected by name"
        case .parts: "the examples do not have several parts, as chats and pairs do"
        case .windows: "the rows are not windows of a time series"
        case .reference: "there is no reference, such as a benchmark (\(option: .reference, "FILE"))"
        }
    }

    var name: String {
        switch self {
        case .splits, .splitsOrReference: "more than one split"
        case .label: "a label"
        case .texts: "texts"
        case .recordings: "recordings"
        case .pictures: "images"
        case .times: "times"
        case .groups: "groups"
        case .identifiers: "row identifiers"
        case .votes: "answers from several annotators"
        case .protectedColumns: "protected columns"
        case .parts: "examples with several parts"
        case .windows: "windows of a time series"
        case .reference: "a benchmark"
        }
    }

    /// The command-line option that provides this input.
    var option: String? {
        switch self {
        case .splits, .splitsOrReference: "\(option: .train, "FILE") \(option: .test, "FILE")"
        case .label: "\(option: .label, "COLUMN")"
        case .texts: "\(option: .text, "COLUMN")"
        case .recordings: "\(option: .audio, "COLUMN")"
        case .times: "\(option: .time, "COLUMN")"
        case .groups: "\(option: .group, "COLUMN")"
        case .identifiers: "\(option: .id, "COLUMN")"
        case .pictures, .votes, .parts, .windows: nil
        case .reference: "\(option: .reference, "FILE")"
        case .protectedColumns: "\(option: .protected, "COLUMN")"
        }
    }
}

/// A reason for skipping that several checks share, and that a report's notes therefore state only once.
enum SkipCause: Codable, Equatable {
    case missing(MissingInput)
    case incomparableRows
}

extension CheckOutcome {
    static func missingInput(_ input: MissingInput) -> CheckOutcome { .skipped(input.reason, .missing(input)) }
}

extension CheckResult {
    /// What the check was skipped for lack of.
    var missingInput: MissingInput? { if case .missing(let input) = skipCause { input } else { nil } }
}

extension MeasurementContext {
    /// False for the inputs whose absence only the cells can show. A check reports those itself.
    func lacks(_ input: MissingInput) -> Bool {
        switch input {
        case .splits: outline.splits.count < 2
        case .splitsOrReference: outline.tables.count < 2
        case .label: labelColumn == nil
        case .texts: roles.text == nil && settings.embeddings == nil
        case .recordings: !outline.hasRecordings
        case .pictures: outline.pictureParts.isEmpty
        case .votes: outline.votesOrigin == nil
        case .windows: schema.windows == nil
        case .reference: outline.reference == nil
        case .times, .groups, .identifiers, .protectedColumns, .parts: false
        }
    }
}
