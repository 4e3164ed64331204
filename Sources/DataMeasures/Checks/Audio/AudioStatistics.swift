internal import AudioAnalysis
internal import DatasetReader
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
        let faults = AudioFault.allCases.map { fault in
            (fault: fault, rows: summaries.reduce(0) { $0 + ($1.faults[fault]?.count ?? 0) })
        }.filter { $0.rows > 0 }
        let measured = summaries.reduce(0) { $0 + $1.profiles.count }
        let rates = Set(summaries.flatMap { $0.rates.keys })
        let findings =
            faults.map { fault, rows in
                let isTolerated = fault == .clipped && Double(rows) <= data[Self.maxClippedShare] * Double(measured)
                return data.finding(
                    Verdict(fails: fault == .unreadable, warns: !isTolerated), rows: rows, kind: fault.rawValue)
            } + (rates.count > 1 ? [data.finding(.warn, .init(Double(rates.count), unit: "rates"), kind: "rates")] : [])
        let verdict = findings.map(\.verdict).max() ?? .pass
        return .measured(
            Measurement(
                verdict: verdict, summary: summary(summaries, faults, rates), advice: specificAdvice(faults, rates),
                values: ["splits": AudioSummary.table.values(summaries)], examples: examples(summaries, data),
                figures: figures(summaries),
                rows: { flaggedRows(summaries) },
                findings: findings))
    }

    private func flaggedRows(_ summaries: [AudioSummary]) -> [FlaggedRow] {
        AudioFault.allCases.flatMap { fault in
            let reason = FlaggedRow.Reason(fault.rawValue)
            return summaries.enumerated().flatMap { split, summary in
                summary.faults[fault, default: []].map { FlaggedRow(split: split, row: $0, reason: reason) }
            }
        }
    }

    private func summary(
        _ summaries: [AudioSummary], _ faults: [(fault: AudioFault, rows: Int)], _ rates: Set<Int>
    ) -> String {
        var notes = faults.map {
            "\(Wording.count($0.rows, "recording")) \($0.rows == 1 ? $0.fault.singularPhrase : $0.fault.pluralPhrase)"
        }
        if rates.count > 1 {
            notes.append(
                "there are \(rates.count) sample rates: \(rates.sorted().map { "\($0)" }.joined(separator: ", ")) Hz")
        }
        let overview = summaries.map { summary in
            "\(summary.split): \(Wording.count(summary.profiles.count, "recording")), "
                + "\(Wording.decimal(summary.seconds / 3600, 2)) h"
        }
        return (notes + overview).joined(separator: "; ")
    }

    private func specificAdvice(_ faults: [(fault: AudioFault, rows: Int)], _ rates: Set<Int>) -> String? {
        let sentences = faults.map(\.fault.advice) + (rates.count > 1 ? ["Resample all recordings to one rate."] : [])
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }

    /// Returns up to three rows per fault and split.
    private func examples(_ summaries: [AudioSummary], _ data: MeasuredData) -> [ReportValue] {
        let found = AudioFault.allCases.flatMap { fault in
            summaries.indices.flatMap { split in
                (summaries[split].faults[fault] ?? []).prefix(3).map { (fault: fault, split: split, row: $0) }
            }
        }
        return found.prefix(data.settings.exampleLimit).map { entry in
            ReportValue(
                data.example(split: entry.split, row: entry.row),
                adding: [
                    "what": .text(entry.fault.rawValue),
                    "recording": ReportValue(summaries[entry.split].descriptions[entry.row]),
                ])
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
