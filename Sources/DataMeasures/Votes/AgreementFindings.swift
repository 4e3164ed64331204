internal import Consensus
internal import DatasetReader
internal import Statistics

/// Inter-annotator agreement: overall coefficients with confidence intervals, and pairwise agreement.
struct AgreementFindings {
    private static let maxListedPairs = 1000

    struct Pair {
        let a: String
        let b: String
        let agreement: PairAgreement
    }

    private struct Coefficient {
        let key: String
        let name: String
        let value: Double?
        let interval: AgreementIntervals.Interval?
        /// Whether it suits this kind of label. If not, it is `null` in the JSON and omitted from the table.
        var applies = true
    }

    /// The figure that suits the answers, and that verdicts follow.
    let figure: QuestionAgreement
    /// Present only for numeric labels.
    private let metric: MetricAlpha?
    private let intervals: AgreementIntervals
    /// Sorted by descending number of shared tasks, or nil if there are too many pairs to compare.
    let pairs: [Pair]?
    private let coded: CodedVotes

    var agreement: Agreement { figure.whole }

    /// - Parameter scale: The value of each label code, if labels are numeric.
    init(_ coded: CodedVotes, _ figure: QuestionAgreement, scale: [Double]? = nil, worker: (Int32) -> String) {
        self.coded = coded
        self.figure = figure
        metric = scale.map { MetricAlpha(coded, values: $0) }
        intervals =
            scale == nil || figure.metric == .ordinal ? figure.intervals : AgreementIntervals(coded, values: scale)
        pairs = PairAgreement.all(coded).map { pairs in
            pairs.map { Pair(a: worker($0.a), b: worker($0.b), agreement: $0) }
                .sorted { ($1.agreement.items, $0.a, $0.b) < ($0.agreement.items, $1.a, $1.b) }
        }
    }

    /// - Parameter compared: Describes what was compared, such as "labels".
    func value(compared: String) -> ReportValue {
        let counts: [ReportValue.Member] = [
            .init(name: "items", value: .integer(coded.itemCount)),
            .init(name: "annotations", value: .integer(coded.voteCount)),
            .init(name: "workers", value: .integer(coded.workerCount)),
            .init(name: "compared_items", value: .integer(agreement.comparedItems)),
            .init(name: "repeat_votes", value: .integer(coded.repeatVotes)),
            .init(name: "compared", value: .text(compared)),
            .init(name: "metric", value: .text(figure.metric.rawValue)),
            .init(name: "value", value: ReportValue(figure.value)),
        ]
        let bootstrap: [ReportValue.Member] = [
            .init(name: "method", value: "bootstrap over tasks, percentiles"),
            .init(name: "resamples", value: .integer(intervals.resamples)),
        ]
        return ReportValue(
            counts + coefficientMembers { ReportValue($0.value) },
            adding: [
                "intervals_95": .object(bootstrap + coefficientMembers { Self.value($0.interval) }),
                "pair_count": ReportValue(pairs?.count),
                "pairs": Self.pairTable.values((pairs ?? []).prefix(Self.maxListedPairs)),
            ])
    }

    var coefficientFigure: Figure {
        let table: FindingTable<Coefficient> = [
            .text(heading: "Coefficient") { $0.name }, .number(heading: "Value") { $0.value },
        ]
        return table.figure("Coefficients", (basicCoefficients + alphas).filter(\.applies))
    }

    private func coefficientMembers(_ value: (Coefficient) -> ReportValue) -> [ReportValue.Member] {
        let nested = alphas.map { ReportValue.Member(name: $0.key, value: value($0)) }
        return basicCoefficients.map { ReportValue.Member(name: $0.key, value: value($0)) }
            + [ReportValue.Member(name: "krippendorff_alpha", value: .object(nested))]
    }

    private var basicCoefficients: [Coefficient] {
        [
            Coefficient(
                key: "percent", name: "Pairwise agreement", value: agreement.observed, interval: intervals.observed),
            Coefficient(
                key: "fleiss_kappa", name: "Fleiss' kappa", value: agreement.fleissKappa,
                interval: intervals.fleissKappa),
        ]
    }

    private var alphas: [Coefficient] {
        [
            Coefficient(
                key: "nominal", name: "Krippendorff's alpha, nominal", value: agreement.nominalAlpha,
                interval: intervals.nominalAlpha),
            Coefficient(
                key: "ordinal", name: "Krippendorff's alpha, ordinal", value: metric?.ordinal,
                interval: intervals.ordinalAlpha, applies: metric != nil),
            Coefficient(
                key: "interval", name: "Krippendorff's alpha, interval", value: metric?.interval,
                interval: intervals.intervalAlpha, applies: metric != nil),
            alpha(.wordError), alpha(.similarity),
        ]
    }

    private func alpha(_ metric: QuestionAgreement.Metric) -> Coefficient {
        let own = figure.metric == metric ? figure : nil
        return Coefficient(
            key: metric.rawValue, name: metric.title, value: own?.value, interval: own?.interval, applies: own != nil)
    }

    static var pairTable: FindingTable<Pair> {
        let agreement: FindingTable<PairAgreement> = [
            .count("n", heading: "Shared tasks") { $0.items },
            .number("percent", heading: "Agreement") { $0.observed },
            .proportion("percent_interval") { (Int(($0.observed * Double($0.items)).rounded()), of: $0.items) },
            .number("cohen_kappa", heading: "Cohen's kappa") { $0.cohenKappa },
            .json("cohen_kappa_interval") { interval(ofKappa: $0) },
        ]
        return [
            .text("a", heading: "Annotator") { $0.a },
            .text("b", heading: "Other annotator") { $0.b },
            .group(agreement) { $0.agreement },
        ]
    }

    private static func interval(ofKappa pair: PairAgreement) -> ReportValue {
        guard let kappa = pair.cohenKappa, let error = pair.kappaError else { return .null }
        let margin = Normal.z95 * error
        return [.number(max(-1, kappa - margin)), .number(min(1, kappa + margin))]
    }

    private static func value(_ interval: AgreementIntervals.Interval?) -> ReportValue {
        interval.map { [.number($0.low), .number($0.high)] } ?? .null
    }
}

extension QuestionAgreement.Metric {
    /// For plain answers from a file. Numbers may be the codes of classes, so they are a scale only if their column says so.
    init(ofColumn name: String, _ answers: [String]) {
        let words = ColumnName.snakeCased(name).split(separator: "_")
        let scaleWords: Set<Substring> = ["rating", "ratings", "score", "scores", "stars", "grade", "likert", "mos"]
        let isScale = !scaleWords.isDisjoint(with: words) && answers.allSatisfy { Double($0)?.isFinite == true }
        self = isScale ? .ordinal : .nominal
    }
}
