import Consensus
package import DataMeasures
import Diarisation
import Foundation
import QuorumCore

extension TurnConsensus {
    /// A short summary for a terminal.
    package var text: String {
        var lines = ["\(names.count) recording\(names.count == 1 ? "" : "s") from \(inputs.count) files, by \(method)"]
        if let policy {
            lines.append(
                "quorum \(policy): \(result.recordings.count) settled, \(recordings(.contested).count) contested, "
                    + "\(recordings(.open).count) open")
        }
        if !scores.isEmpty { lines.append("diarisation error     missed  false alarm  confusion") }
        for (path, errors) in scores {
            func percent(_ time: Int) -> Double { 100 * Double(time) / Double(errors.speech) }
            lines.append(
                String(
                    format: "%15.2f %% %8.2f %% %10.2f %% %8.2f %%  ", 100 * errors.rate, percent(errors.missed),
                    percent(errors.falseAlarm), percent(errors.confusion)) + path)
        }
        return (lines + notes).map { TerminalText.plain($0) + "\n" }.joined()
    }

    package func report(collar: Double) -> ReportValue {
        let files = inputs.map { file -> ReportValue in
            ["file": .text(file.path), "missing": .list(names.filter { file.recordings[$0] == nil }.map { .text($0) })]
        }
        let values = scores.map(Self.value)
        let gold = values.first.map { first -> ReportValue in
            ["collar": .number(collar), "result": first, "inputs": .list(Array(values.dropFirst()))]
        }
        return [
            "schema": "quorum.turns/1", "quorum_version": .text(QuorumVersion.current), "method": .text(method),
            "policy": policy.map { .text($0.description) } ?? .null, "inputs": .list(files),
            "recordings": .integer(names.count), "contested_recordings": .list(recordings(.contested)),
            "open_recordings": .list(recordings(.open)), "gold": gold ?? .null, "notes": .list(notes.map { .text($0) }),
        ]
    }

    private var method: String { policy == nil ? "median" : QuorumDecision.Method.segmentQuorum.rawValue }

    private func recordings(_ state: TaskState) -> [ReportValue] {
        unsettled.filter { $0.quorum.state == state }.map { .text($0.name) }
    }

    private static func value(path: String, errors: DiarisationErrors) -> ReportValue {
        func seconds(_ time: Int) -> ReportValue { .number(Double(time) / 1000) }
        return [
            "file": .text(path), "der": .number(errors.rate), "speech": seconds(errors.speech),
            "missed": seconds(errors.missed), "false_alarm": seconds(errors.falseAlarm),
            "confusion": seconds(errors.confusion),
        ]
    }
}
