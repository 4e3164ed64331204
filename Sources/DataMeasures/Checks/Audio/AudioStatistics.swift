internal import AudioAnalysis
internal import DatasetReader
internal import QuorumCore
internal import Statistics
internal import TableIO

/// `stats.audio`: measures the duration, loudness and signal quality of recordings.
///
/// Loudness follows ITU-R BS.1770-4. `AudioProfile` defines the other metrics.
struct AudioStatistics: InMemoryCheck {
    let id = "stats.audio"
    let title = "Audio quality"
    let approach = CheckApproach.search
    let problemTitle = "Faulty recordings"
    let needs: [MissingInput] = [.recordings]
    let traits: Set<CheckTrait> = [.readsRecordings]
    let tier = Tier.observation
    let advice = "Listen to them. Correct their transcripts, or remove those that are of no use."

    static let maxClipping = Threshold(
        "stats.audio.clipping", 0.001, "share of samples at full scale above which a recording counts as clipped")
    static let maxClippedShare = Threshold(
        "stats.audio.clipped_warn", 0.01,
        "share of clipped recordings above which the check warns; some shouting is normal")
    static let maxDCOffset = Threshold(
        "stats.audio.dc_offset", 0.01,
        "mean sample value, relative to full scale, above which a recording has a DC offset")
    static let minBandwidth = Threshold(
        "stats.audio.narrow_band", 0.6,
        "bandwidth, relative to the Nyquist frequency, below which a recording is narrowband, as after upsampling")
    static let minPeak = Threshold(
        "stats.audio.silent", -60, "peak in dBFS below which a recording is silent")
    static let maxSilence = Threshold(
        "stats.audio.mostly_silent", 0.9, "share of silence above which a recording is mostly silent")
    static let maxPaceDeviations = Threshold(
        "stats.audio.pace", 6,
        "robust standard deviations from the median characters per second beyond which a transcript probably "
            + "does not match its audio")
    var thresholds: [Threshold] {
        [
            Self.maxClipping, Self.maxClippedShare, Self.maxDCOffset, Self.minBandwidth, Self.minPeak, Self.maxSilence,
            Self.maxPaceDeviations,
        ]
    }

    func measure(_ data: MeasuredData) -> CheckOutcome {
        guard let recordings = data.recordings else { return data.outcomeWithoutRecordings(of: self) }
        guard recordings.profiles.contains(where: { $0.contains { $0 != nil } }) || !recordings.failures.isEmpty else {
            return .skipped("no row has a recording")
        }
        let summaries = data.splits.indices.map { AudioSummary(data, split: $0, recordings) }
        let findings =
            AudioFault.allCases.compactMap { finding($0, summaries, data) }
            + [mixedRates(summaries, data)].compactMap(\.self)
        let sizes = summaries.map { summary in
            "\(summary.split): \(Wording.count(summary.profiles.count, "recording")), "
                + "\(Wording.decimal(summary.seconds / 3600, 2)) h"
        }
        let examples = AudioFault.allCases.flatMap { self.examples($0, summaries, data) }
        return .measured(
            Measurement(
                findings: findings, overview: (findings.map(\.statement.text) + sizes).joined(separator: "; "),
                values: ["splits": AudioSummary.table.values(summaries)],
                examples: Array(examples.prefix(data.settings.exampleLimit)), figures: figures(summaries),
                rows: { flaggedRows(summaries) }))
    }

    private func finding(_ fault: AudioFault, _ summaries: [AudioSummary], _ data: MeasuredData) -> Finding? {
        let rows = summaries.reduce(0) { $0 + ($1.faults[fault]?.count ?? 0) }
        guard rows > 0 else { return nil }
        let measured = summaries.reduce(0) { $0 + $1.profiles.count }
        let isTolerated = fault == .clipped && Double(rows) <= data[Self.maxClippedShare] * Double(measured)
        return data.finding(
            Verdict(fails: fault == .unreadable, warns: !isTolerated), rows: rows, kind: fault.rawValue,
            statement: fault.statement(count: rows), advice: fault.advice
        ).with(tier: fault.tier).namingFile(in: examples(fault, summaries, data), limit: data.settings.exampleLimit)
    }

    private func mixedRates(_ summaries: [AudioSummary], _ data: MeasuredData) -> Finding? {
        let rates = Set(summaries.flatMap(\.rates.keys)).sorted().map(String.init)
        guard rates.count > 1 else { return nil }
        return data.finding(
            .warn, .init(Double(rates.count), unit: "rates"), kind: "rates",
            statement: Message("there are \(count: rates.count) sample rates: \(rates.joined(separator: ", ")) Hz"),
            advice: Message("Resample all recordings to one rate."))
    }

    private func flaggedRows(_ summaries: [AudioSummary]) -> [FlaggedRow] {
        AudioFault.allCases.flatMap { fault in
            let reason = FlaggedRow.Reason(fault.rawValue)
            return summaries.enumerated().flatMap { split, summary in
                summary.faults[fault, default: []].map { FlaggedRow(split: split, row: $0, reason: reason) }
            }
        }
    }

    /// Returns up to three rows with the fault from each split.
    private func examples(_ fault: AudioFault, _ summaries: [AudioSummary], _ data: MeasuredData) -> [ReportValue] {
        summaries.enumerated().flatMap { split, summary in
            summary.faults[fault, default: []].prefix(3).map { row in
                ReportValue(
                    data.example(split: split, row: row),
                    adding: ["what": .text(fault.rawValue), "recording": ReportValue(summary.descriptions[row])])
            }
        }
    }

    private func figures(_ summaries: [AudioSummary]) -> [Figure] {
        let table = AudioSummary.table.figure("Recordings by split", summaries)
        let charted: [(AudioSummary.Metric, String)] = [
            (.duration, "Duration (seconds)"), (.loudness, "Loudness (LUFS)"),
        ]
        return [table]
            + charted.flatMap { metric, name in
                summaries.compactMap { summary -> Figure? in
                    guard let distribution = summary[metric], !distribution.histogram.isEmpty else { return nil }
                    return .histogram(
                        title: "\(name) in \(summary.split)", low: distribution.min, high: distribution.max,
                        counts: distribution.histogram)
                }
            }
    }
}
