internal import Consensus
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// The exported examples that have a judge's verdict, and how many of them are bad. It is the manifest's `judge`.
struct JudgedRows: Sendable, Hashable, Codable {
    /// The tasks of the random sample that the figures rest on.
    struct Sample: Sendable, Hashable, Codable {
        let labeled: Int
        let unlabeled: Int
        /// Those that were erased, or discarded in bulk, and count against the judge.
        let erased: Int
    }

    private static let examplesPerRead = 10_000

    let model: String
    /// The conditions that a good row meets. Without any, a good row has a correct verdict.
    let keep: [String]
    /// The exported examples whose verdict meets the conditions.
    let rows: Int
    /// The version's examples whose verdict fails a condition.
    let leftOut: Int
    /// Whether the rows are the chosen sides of pairs. A pair needs verdicts that differ, so they are no random subset.
    let paired: Bool
    /// nil for pairs, whose share of bad rows can be far above the sample's.
    let bad: Int?
    let maxBad: Int?
    let goodLeftOut: Int?
    /// nil if the project had no sample.
    let sample: Sample?
    let problem: JudgeEvidence.Problem?
    let flatters: Bool
    let mayKnowLabels: Bool
    /// Why `maxBad` is nil.
    let warning: String?
    /// The questions that none of the verdicts answers.
    let unanswered: [String]

    /// Returns nil if the version has no judge.
    ///
    /// - Parameter selection: The split of each example by its ordinal, or nil if the example is not exported.
    init?(
        of version: DatasetVersion, view: FormView, selection: [Split?], in store: LabelStore
    ) async throws(StoreError) {
        let (form, conditions) = (view.form, view.subject.keep)
        guard let judge = try await store.versions.judge(of: version.id) else { return nil }
        var counts = JudgeErrors.Rows()
        var answered: Set<String> = []
        for first in stride(from: 0, to: version.exampleCount, by: Self.examplesPerRead) {
            let verdicts = try await store.versions.verdicts(
                of: version.id, ordinals: first..<first + Self.examplesPerRead, form: form)
            for (key, ordinals) in Dictionary(grouping: verdicts.keys, by: { verdicts[$0, default: ""] }) {
                let verdict = form.values(in: key)
                answered.formUnion(form.questions.filter { !verdict[$0].isEmpty }.map(\.name))
                let isKept = conditions.matches(label: key, of: form)
                counts.add(ordinals.count { !isKept || selection[$0] != nil }, areKept: isKept)
            }
        }
        let evidence = judge.evidence
        let errors = evidence.errors(keeping: conditions, of: form, among: counts)
        model = judge.model
        keep = conditions.map(\.description)
        rows = counts.kept
        leftOut = counts.leftOut
        paired = view.subject.pairsTasks
        bad = paired ? nil : errors.expected
        maxBad = errors.bound
        goodLeftOut = errors.goodLeftOut
        sample =
            evidence.problem == .noSample
            ? nil
            : Sample(
                labeled: evidence.labelCount, unlabeled: evidence.drawn.count - evidence.labelCount,
                erased: evidence.erased)
        problem = evidence.problem
        flatters = evidence.flatters
        mayKnowLabels = evidence.mayKnowLabels
        warning = evidence.warning?.text
        let asked = form.questions.filter { $0.isVoted && !$0.isRetired }.map(\.name)
        unanswered = answered.isEmpty ? [] : asked.filter { !answered.contains($0) }
    }
}

extension JudgedRows {
    /// The sentences that estimate and bound the bad rows. There are none if the sample allows neither.
    ///
    /// - Parameter conditions: `keep`, as the sentences should show it.
    func badRows(failing conditions: String) -> [String] {
        let meaning =
            keep.isEmpty
            ? "their label differs from what people would decide" : "people's label would not meet \(conditions)"
        guard !paired else {
            let bound = maxBad.map {
                "With 95% confidence, at most \($0) of the \(rows) replies that the judge chose are bad: \(meaning)."
            }
            return [bound].compactMap { $0 } + [
                "There is no estimate for pairs, because a judge's errors gather in them: one wrong verdict turns two "
                    + "equally good or bad replies into a pair.",
                "A rejected reply may be good, and no bound covers that.",
            ]
        }
        guard let bad else { return [] }
        return [
            "An estimated \(bad) of the judge's examples are bad: \(meaning).",
            maxBad.map { "With 95% confidence, at most \($0) are bad." } ?? "That estimate flatters the judge.",
        ]
    }
}

extension Manifest {
    /// What the card says about the judge's bad rows, as plain text. Nil if no row has a judge's verdict.
    package var judgeSummary: String? {
        guard let judge, judge.rows > 0 || judge.paired && judge.leftOut > 0 else { return nil }
        let origin = "\(judge.model) labeled \(judge.rows) of the examples."
        let badRows = judge.badRows(failing: judge.keep.joined(separator: " and "))
        return ([origin, judge.warning].compactMap { $0 } + badRows).joined(separator: " ")
    }
}
