internal import Consensus
internal import DatasetReader
package import PictureAnalysis
internal import Statistics
internal import TableScans

/// The options for a measurement run.
public struct MeasureSettings: Sendable {
    /// The ids of the checks to run; nil for all. The observations of a chosen check count as defects.
    public internal(set) var checks: Set<String>?
    /// Whether the observations of `checks` count as defects. False if the user has not chosen those checks.
    package var promotesChecks = true
    public let threads: Int
    /// The memory budget in bytes, or nil for no limit. It does not affect results.
    public let memory: Int?
    /// The maximum number of example rows per finding.
    public let exampleLimit: Int
    /// Overrides for default thresholds, by name.
    public let thresholds: [String: Double]
    /// The terms whose word associations are compared, or nil for the built-in English list.
    public let identityTerms: [String]?
    /// Words and phrases to flag, by category, in addition to the built-in lexicon.
    public let lexicon: [String: [String]]
    /// The audio decoder, or nil to skip the audio checks.
    public package(set) var audio: (any AudioReading)?
    /// The picture decoder, or nil to skip the picture checks.
    package var pictures: (any PictureReading)?
    /// Whether searches go on beyond their limits, even where that takes over a minute.
    public var isThorough = false
    /// Whether to tally the data, so that the report can be compared with an earlier one, or serve as a baseline.
    public var takesSnapshot = true
    /// The rules and accepted findings of a settings file.
    package var declared: Declarations?
    /// What people have accepted on a report's page.
    var addedAcceptances: [Acceptance] = []
    /// Whether to find out if cleaning would succeed, so that the report can offer it as a repair.
    package var triesRepair = false
    /// False in a job, even one that fits into one process, so that the size of the data does not choose the checks.
    var runsInMemoryChecks = true
    /// The vectors to compare the rows by, instead of their words.
    package var embeddings: Embeddings?
    /// A recogniser's output to compare transcripts with. If nil, a column is looked for by its name.
    package var heard: HeardTexts?

    public init(
        checks: Set<String>? = nil, threads: Int = 1, memory: Int? = nil, exampleLimit: Int = 10,
        thresholds: [String: Double] = [:], identityTerms: [String]? = nil, lexicon: [String: [String]] = [:],
        audio: (any AudioReading)? = nil
    ) {
        self.checks = checks
        self.threads = max(1, threads)
        self.memory = memory
        self.exampleLimit = exampleLimit
        self.thresholds = thresholds
        self.identityTerms = identityTerms
        self.lexicon = lexicon
        self.audio = audio
    }

    var rules: [Rule] { declared?.rules ?? [] }
    package var hasRules: Bool { !rules.isEmpty }

    /// The settings and definitions needed to interpret a report. Threads and memory do not affect results and are
    /// omitted.
    func reported(for input: DatasetOutline, checks: [String]) -> ReportValue {
        let roles = input.roles
        return [
            "source": ReportValue(input.source),
            "left_out": .list(input.leftOut.map { .text($0) }),
            "checks": .list(checks.map { .text($0) }),
            "examples": [
                "shape": .text(roles.schema.shape.rawValue), "description": .text(description(of: roles)),
                "input": reported(roles.schema.hasParts ? roles.schema.input.map(\.source) : features(of: input)),
                "target": reported(
                    roles.schema.target.map(\.source) + roles.schema.targetColumns
                        + [roles.label?.column].compactMap { $0 }),
                "ignored": reported(roles.schema.metadata.sorted()),
            ],
            "columns": [
                "label": reported(roles.label),
                "text": reported(roles.text), "answer": reported(roles.answer),
                "id": reported(roles.id),
                "groups": .list(roles.groups.map { reported($0) }),
                "time": reported(roles.time),
                "probabilities": ReportValue(roles.probabilities.map { $0 + "*" }),
                "protected": .list(roles.protected.map { reported($0) }),
                "audio": reported(roles.audio),
                "split": reported(roles.split),
            ],
            "compared_columns": .list(input.comparedColumns.map { .text($0) }),
            "thresholds": .object(
                thresholds.sorted { $0.key < $1.key }.map { .init(name: $0.key, value: .number($0.value)) }),
            "text_is_the_answer": .bool(roles.textIsAnswer),
            "votes": ReportValue(input.votesOrigin),
            "definitions": [
                "normalised": "Unicode NFC, lower case, white space folded to one space, trimmed",
                "words": .text(
                    "UAX #29 word boundaries (\(WordBreaker.version)); segments with a letter or digit, normalised"),
                "characters": "Unicode scalars",
                "languages": .text(
                    "BCP 47 tags detected by CLD2 (language_detector) from the first \(LanguageDetector.maxBytes) bytes "
                        + "of up to \(LanguageMix.maxTexts) texts per split; CLD2 decides what is unreliable"),
                "quantiles": "exact, linearly interpolated",
                "std": "sample standard deviation (n - 1)",
                "entropy": "bits",
                "intervals": .text(
                    "95 %. Proportions: Wilson. ROC AUC: Hanley and McNeil. Numeric pps: asymptotic error of a ratio "
                        + "of means. Rank correlation: Fisher. Differences in npmi: Bayesian bootstrap over texts "
                        + "(\(BayesianBootstrap.rounds) rounds). Agreement: bootstrap over tasks. Cohen's kappa: "
                        + "asymptotic error of Fleiss, Cohen and Everitt"),
                "many_tests": "adjusted p-values use the method of Benjamini and Hochberg",
                "npmi": "counted over texts, with 0.5 added to each cell of the word-by-term table",
                "psi": "deciles of the baseline plus a bin for missing values; empty bins count as 1e-4",
                "jensen_shannon": "distance in base 2, 0 to 1",
                "wasserstein": "values scaled to 0 to 1 over both samples",
                "ks_p": "asymptotic",
                "cramers_v": "Bergsma's bias correction",
                "loudness": "integrated, LUFS, ITU-R BS.1770-4",
                "silence": "frames of 20 ms that are 40 dB or more below the loudest, or below -80 dBFS",
                "snr": "95th over 5th percentile of the power of frames of 20 ms, dB",
                "bandwidth": "highest frequency within 70 dB of the strongest in the mean power spectrum, Hz",
                "clipping": "samples at full scale, three or more in a row",
                "tolerance": .text(
                    "fractional values may differ by leakage.exact_overlap.tolerance times the median absolute "
                        + "deviation of the column's distinct values"),
                "pps": .text(
                    "predictive power score: weighted F1 of a cross-validated tree on one column, scaled so that "
                        + "guessing is 0. For continuous labels: "
                        + "1 minus the mean absolute error relative to guessing the median. For rank order: "
                        + "1 - sqrt(1 - r^2), where r is Spearman's correlation"),
                "zipf": "discrete maximum likelihood with the exact zeta function, xmin by minimum KS, p by bootstrap",
                "dawid_skene": .text(
                    "starts from the majority vote and runs at most \(DawidSkene().rounds) rounds, until the evidence "
                        + "lower bound per vote changes by less than \(DawidSkene().tolerance)"),
                "label_errors": .text(
                    "confident learning (Northcutt, Jiang, Chuang 2021); filters, scores and the calibrated confident "
                        + "joint as in cleanlab 2. Without probabilities: 5-fold cross-validation, and a mixture of "
                        + "the calibrated model and random label noise"),
                "fleiss_kappa": "Fleiss 1971; Gwet 2014 for unequal numbers of votes",
            ],
        ]
    }

    private func description(of roles: ColumnRoles) -> String {
        let labels =
            roles.schema.isMultiLabel ? ", with several labels a row" : roles.label != nil ? ", with a label" : ""
        return roles.schema.shape.plural + (roles.schema.shape == .unpairedPreference ? "" : labels)
    }

    private func features(of input: DatasetOutline) -> [String] {
        if input.roles.schema.shape == .recording { return [input.roles.audio?.column].compactMap { $0 } }
        return input.comparedColumns.filter {
            $0 != input.roles.label?.column && !input.roles.schema.targetColumns.contains($0)
        }
    }

    private func reported(_ columns: [String]) -> ReportValue {
        var seen: Set<String> = []
        return .list(columns.filter { seen.insert($0).inserted }.map { .text($0) })
    }

    private func reported(_ role: ColumnRoles.Role?) -> ReportValue {
        guard let role else { return .null }
        return ["column": .text(role.column), "chosen": .text(role.choice.rawValue)]
    }
}
