internal import LabelStore
internal import QuorumCore
internal import Transcripts

/// Applies an `ExportFilter` to a version, and remembers enough to explain a filter that matches nothing.
struct ExampleSelector: Sendable {
    private(set) var excluded = 0
    private var included = 0
    private let filter: ExportFilter
    private let subject: ExportSubject
    private let keepsAll: Bool
    private let wantedGroups: Set<String>
    private var groups: Sightings
    private var languages: Sightings
    /// For each spelling of a language in the version, the filter's languages that it matches.
    private var languageMatches: [String: [String]] = [:]
    private var maxSupport = 0
    private var maxAgreement = 0.0

    init(_ filter: ExportFilter, subject: ExportSubject) throws(ExportError) {
        try filter.validate()
        self.filter = filter
        self.subject = subject
        keepsAll = filter.isEmpty
        wantedGroups = Set(filter.groups)
        groups = Sightings(noun: "group", missing: Set(filter.groups))
        languages = Sightings(noun: "language", missing: Set(filter.languages))
    }

    /// - Parameter matchesModel: Whether the example meets the conditions that `CorrectionSelector` applies.
    mutating func includes(_ example: Example, matchesModel: Bool) -> Bool {
        if keepsAll { return true }
        // Every condition sees every example, so that an error blames the right one.
        let votes = matchesVotes(example.label)
        let group = matchesGroup(example)
        let language = matchesLanguage(example)
        let isIncluded = votes && group && language && matchesModel && matchesLabels(example.task)
        if isIncluded { included += 1 } else { excluded += 1 }
        return isIncluded
    }

    /// - Throws: `ExportError` if no example is left, or if a requested group or language is not in the version.
    func finish() throws(ExportError) {
        guard included + excluded > 0 else { return }
        try groups.checkNoneIsMissing()
        try languages.checkNoneIsMissing()
        guard included == 0 else { return }
        var remedy: Message = "relax or remove one of the conditions"
        if filter.minSupport ?? 0 > maxSupport {
            remedy = "lower the minimum support to \(maxSupport) or less"
        } else if filter.minAgreement ?? 0 > maxAgreement {
            remedy = "lower the minimum agreement to \((maxAgreement * 100).rounded(.down) / 100) or less"
        }
        throw ExportError(.emptyVersion, "filter", "no example has \(filter)", remedy: remedy)
    }

    /// A pair also needs a task that fails a condition. One that only lacks an answer is neither good nor bad.
    private func matchesLabels(_ task: FormTask) -> Bool {
        task.meets(subject.keep) || subject.pairsTasks && task.contradicts(subject.keep)
    }

    private mutating func matchesVotes(_ label: ConsensusLabel) -> Bool {
        maxSupport = max(maxSupport, label.support)
        maxAgreement = max(maxAgreement, label.agreement)
        return label.support >= filter.minSupport ?? 0 && label.agreement >= filter.minAgreement ?? 0
    }

    private mutating func matchesGroup(_ example: Example) -> Bool {
        guard !wantedGroups.isEmpty else { return true }
        groups.add(example.group, matching: [example.group])
        return wantedGroups.contains(example.group)
    }

    private mutating func matchesLanguage(_ example: Example) -> Bool {
        guard !filter.languages.isEmpty else { return true }
        guard let language = example.language else { return false }
        if let matches = languageMatches[language] { return !matches.isEmpty }
        let matches = filter.languages.filter { Language.matches(language, range: $0) }
        languageMatches[language] = matches
        languages.add(language, matching: matches)
        return !matches.isEmpty
    }
}

/// The requested values that have not occurred yet, and a few values that have.
private struct Sightings: Sendable {
    private static let maxSamples = 8

    let noun: Message
    var missing: Set<String>
    var samples: [String] = []

    mutating func add(_ value: String, matching requested: [String]) {
        missing.subtract(requested)
        if samples.count < Self.maxSamples, !samples.contains(value) { samples.append(value) }
    }

    func checkNoneIsMissing() throws(ExportError) {
        guard let value = missing.min() else { return }
        let known = samples.sorted().map(JSONBuilder.quoted).joined(separator: ", ")
        throw ExportError(
            .invalidSettings, "\(noun) \(JSONBuilder.quoted(value))", "no example in the version has it",
            remedy: samples.isEmpty
                ? "remove the filter, because no example has a \(noun)" : "choose one of its \(noun)s, such as \(known)"
        )
    }
}
