internal import AudioAnalysis
internal import DatasetReader
internal import Statistics
internal import TableIO

/// Statistics for the recordings of one split.
struct AudioSummary {
    enum Metric: String {
        case duration, loudness, peak, rms, clipping
        case silence = "silence_ratio"
        case snr
        case offset = "dc_offset"
        case bandwidth
        case pace = "characters_per_second"
    }

    let split: String
    /// The profiles of the recordings that could be decoded.
    let profiles: [AudioProfile]
    let seconds: Double
    /// The number of recordings per sample rate.
    let rates: [Int: Int]
    let channels: [Int: Int]
    /// The rows with each fault, in ascending order.
    private(set) var faults: [AudioFault: [Int]] = [:]
    /// For each faulty row, its measurements or the decoding error.
    private(set) var descriptions: [Int: String] = [:]
    private let distributions: [Metric: Distribution]

    subscript(metric: Metric) -> Distribution? { distributions[metric] }

    init(_ data: MeasuredData, split: Int, _ recordings: SplitRecordings) {
        self.split = data.splits[split].name
        let rows = Array(recordings.profiles[split])
        profiles = rows.compactMap { $0 }
        seconds = profiles.reduce(0) { $0 + $1.seconds }
        rates = profiles.reduce(into: [:]) { $0[$1.rate, default: 0] += 1 }
        channels = profiles.reduce(into: [:]) { $0[$1.channels, default: 0] += 1 }
        let paces = Self.paces(data, split: split, rows)
        var numbers: [Metric: [Double]] = [.pace: paces.compactMap { $0 }]
        for profile in profiles {
            for (metric, number) in Self.metrics(of: profile) where number?.isFinite == true {
                numbers[metric, default: []].append(number!)
            }
        }
        distributions = numbers.compactMapValues { Distribution(of: $0) }
        for failure in recordings.failures where failure.split == split {
            faults[.unreadable, default: []].append(failure.row)
            descriptions[failure.row] = failure.reason
        }
        let pace = PaceLimits(numbers[.pace] ?? [], deviations: data[AudioStatistics.maxPaceDeviations])
        for (row, profile) in rows.enumerated() {
            guard let profile else { continue }
            for fault in Self.faults(of: profile, pace: paces[row], pace, data) {
                faults[fault, default: []].append(row)
                descriptions[row] = Self.describe(profile, paces[row])
            }
        }
    }

    private static func metrics(of profile: AudioProfile) -> [(Metric, Double?)] {
        [
            (.duration, profile.seconds), (.loudness, profile.loudness), (.peak, profile.peak), (.rms, profile.rms),
            (.clipping, profile.clipping), (.silence, profile.silence), (.snr, profile.range),
            (.offset, profile.dcOffset), (.bandwidth, profile.bandwidth),
        ]
    }

    private static func faults(
        of profile: AudioProfile, pace: Double?, _ limits: PaceLimits?, _ data: MeasuredData
    ) -> [AudioFault] {
        var faults: [AudioFault] = []
        if profile.peak < data[AudioStatistics.minPeak] {
            faults.append(.silent)
        } else if profile.silence > data[AudioStatistics.maxSilence] {
            faults.append(.mostlySilent)
        }
        if profile.clipping > data[AudioStatistics.maxClipping] { faults.append(.clipped) }
        if profile.isNarrow(below: data[AudioStatistics.minBandwidth]) { faults.append(.narrow) }
        if profile.dcOffset > data[AudioStatistics.maxDCOffset] { faults.append(.offset) }
        if let pace, let limits, !limits.contains(pace) { faults.append(.pace) }
        return faults
    }

    /// Returns each row's speaking rate in characters per second, or `nil` if the row has no transcript.
    private static func paces(_ data: MeasuredData, split: Int, _ profiles: [AudioProfile?]) -> [Double?] {
        guard data.roles.textIsAnswer, let column = data.roles.text.flatMap({ data.splits[split].table[$0.column] })
        else { return profiles.map { _ in nil } }
        return profiles.enumerated().map { row, profile in
            guard let profile, let text = column.text(row) else { return nil }
            return Double(text.unicodeScalars.count) / profile.seconds
        }
    }

    private static func describe(_ profile: AudioProfile, _ pace: Double?) -> String {
        let pace = pace.map { ", \(Wording.decimal($0, 1)) characters per second" } ?? ""
        return "\(Wording.decimal(profile.seconds, 2)) s, \(Wording.count(profile.rate)) Hz, "
            + "\(Wording.decimal(profile.loudness, 1)) LUFS, peak \(Wording.decimal(profile.peak, 1)) dBFS, clipped "
            + "\(Wording.decimal(profile.clipping * 100, 2)) %, offset \(Wording.decimal(profile.dcOffset, 4)), "
            + "up to \(Wording.decimal(profile.bandwidth, 0)) Hz" + pace
    }

    /// The number of recordings, including those that could not be decoded.
    private var totalCount: Int { profiles.count + (faults[.unreadable]?.count ?? 0) }

    static var table: FindingTable<AudioSummary> {
        func counts(_ counts: [Int: Int]) -> ReportValue {
            .object(counts.sorted { $0.key < $1.key }.map { .init(name: "\($0)", value: .integer($1)) })
        }
        func keys(_ counts: [Int: Int]) -> String { counts.keys.sorted().map { "\($0)" }.joined(separator: ", ") }
        func hours(_ seconds: Double) -> String { Wording.decimal(seconds / 3600, 2) }
        return [
            .text("split", heading: "Split") { $0.split },
            .count("recordings", heading: "Recordings") { $0.profiles.count },
            .custom("seconds", heading: "Hours", json: ReportValue.number, cell: hours) { $0.seconds },
            .custom("sample_rates", heading: "Sample rates", json: counts, cell: keys) { $0.rates },
            .json("channels") { counts($0.channels) },
            column(.duration, heading: "Median duration (s)"),
            column(.loudness, heading: "Median loudness (LUFS)", decimals: 1),
            column(.peak), column(.rms), column(.clipping),
            column(.silence, heading: "Median silence ratio"),
            column(.snr), column(.offset),
            column(.bandwidth, heading: "Median bandwidth (Hz)", decimals: 0),
            column(.pace),
            .json("faults") { $0.faultCounts(ReportValue.integer) },
            .json("fault_intervals") { split in split.faultCounts { WilsonInterval.of($0, in: split.totalCount) } },
        ]
    }

    /// A column with the metric's distribution in the JSON and its median in the table.
    private static func column(_ metric: Metric, heading: String? = nil, decimals: Int = 2) -> FindingColumn<Self> {
        func median(_ distribution: Distribution) -> String { Wording.decimal(distribution.quantiles[2], decimals) }
        return .custom(metric.rawValue, heading: heading, json: \.reported, cell: median) { $0[metric] }
    }

    private func faultCounts(_ value: (Int) -> ReportValue) -> ReportValue {
        .object(AudioFault.allCases.map { .init(name: $0.rawValue, value: value(faults[$0]?.count ?? 0)) })
    }
}

/// The normal range of speaking rates, based on the median and the median absolute deviation.
private struct PaceLimits {
    private static let minRecordings = 20
    private let median: Double
    private let maxDistance: Double

    /// Returns `nil` if there are too few recordings or their rates do not vary.
    init?(_ paces: [Double], deviations: Double) {
        guard paces.count >= Self.minRecordings, let spread = RobustSpread(sorted: paces.sorted()),
            spread.medianDeviation > 0
        else {
            return nil
        }
        median = spread.median
        maxDistance = deviations * spread.medianDeviation
    }

    func contains(_ pace: Double) -> Bool { (pace - median).magnitude <= maxDistance }
}
