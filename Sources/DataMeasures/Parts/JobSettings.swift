/// The settings of the checks, as a plan stores them.
struct JobSettings: Codable {
    private let checks: Set<String>?
    private let exampleLimit: Int
    private let thresholds: [String: Double]
    private let identityTerms: [String]?
    private let lexicon: [String: [String]]
    let declared: Declarations?
    private let takesSnapshot: Bool
    private let isThorough: Bool

    init(_ settings: MeasureSettings) {
        checks = settings.checks
        exampleLimit = settings.exampleLimit
        thresholds = settings.thresholds
        identityTerms = settings.identityTerms
        lexicon = settings.lexicon
        declared = settings.declared
        takesSnapshot = settings.takesSnapshot
        isThorough = settings.isThorough
    }

    func restored(threads: Int) -> MeasureSettings {
        var settings = MeasureSettings(
            checks: checks, threads: threads, exampleLimit: exampleLimit, thresholds: thresholds,
            identityTerms: identityTerms, lexicon: lexicon)
        settings.declared = declared
        settings.takesSnapshot = takesSnapshot
        settings.isThorough = isThorough
        settings.runsInMemoryChecks = false
        return settings
    }
}
