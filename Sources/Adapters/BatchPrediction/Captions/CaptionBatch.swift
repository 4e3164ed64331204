import DatasetReader
import DurableFiles
package import Exporter
import Foundation
import ModelClient
import QuorumCore
import ServiceRecords

/// Captions recordings one after the other, each in a file of its own name.
package struct CaptionBatch {
    private struct Target {
        let recording: String
        let captions: String
    }

    /// Reports one recording's progress as a part of the whole.
    private struct PartStatus: PredictionStatus {
        let whole: any PredictionStatus
        let index: Int
        let count: Int

        func show(_ text: String, fraction: Double) {
            whole.show("File \(index + 1) of \(count): \(text)", fraction: (Double(index) + fraction) / Double(count))
        }

        func print(_ line: String) { whole.print(line) }

        func warn(_ warning: PredictionWarning) { whole.warn(warning) }
    }

    private let folder: String?
    private let fileExtension: String
    private let limits: CaptionLimits
    private let overwrites: Bool

    /// - Parameter folder: Gets the captions, in the subfolders of the inputs. If nil, each is beside its recording.
    package init(folder: String?, fileExtension: String, limits: CaptionLimits, overwrites: Bool) {
        self.folder = folder
        self.fileExtension = fileExtension
        self.limits = limits
        self.overwrites = overwrites
    }

    /// Skips the recordings that have captions, so that a repeated call continues. One that fails stops no other.
    ///
    /// - Parameter paths: Recordings, or folders of them.
    package func write(_ paths: [String], with run: PredictionRun) async throws -> PredictionSummary {
        let all = try targets(for: paths)
        let missing = all.filter { !output(of: $0).isOccupied }
        var total = PredictionSummary(out: folder ?? paths[0], model: run.settings.predictionName())
        total.existing = all.filter { output(of: $0).isOccupied }.map(\.captions)
        total.files = []
        let model = run.localModel?.keepLoaded()
        defer { withExtendedLifetime(model) {} }
        for (index, target) in missing.enumerated() where total.stopped == nil {
            // The limits apply to all recordings together.
            if index > 0, let rate = run.settings.limits.requestsPerMinute {
                try await Task.sleep(for: .seconds(60) / rate)
            }
            var part = run
            part.settings.limits.spending = run.settings.limits.spending.map { $0 - total.usage.cost }
            let log = WarningLog(PartStatus(whole: run.status, index: index, count: missing.count))
            part.status = log
            try FolderTree.makeParent(of: target.captions)
            let summary = try await output(of: target).writeIfComplete(target.recording, with: part)
            total.add(summary)
            if let cues = summary.cues {
                total.files?.append(
                    .init(
                        recording: target.recording, out: target.captions, cues: cues.count, places: summary.places,
                        warnings: log.entries))
            } else {
                run.status.warn(
                    PredictionWarning(
                        .incomplete, "it has no captions, because it was not fully transcribed", about: target.recording
                    ))
            }
        }
        return total
    }

    private func output(of target: Target) -> CaptionOutput {
        CaptionOutput(path: target.captions, limits: limits, overwrites: overwrites)
    }

    /// Recordings that differ only in their extension keep it, as in `talk.mp4.srt` and `talk.wav.srt`.
    private func targets(for paths: [String]) throws -> [Target] {
        func key(_ path: String) -> String { URL(filePath: path).standardizedFileURL.path }
        func stem(_ path: String) -> String { (path as NSString).deletingPathExtension }
        var seen: Set<String> = []
        let found = try paths.flatMap(recordings).filter { seen.insert(key($0.path)).inserted }
        let namesakes = Dictionary(grouping: found) { key(stem($0.destination)) }
        var owners: [String: String] = [:]
        return try found.map { path, destination in
            let isUnique = namesakes[key(stem(destination))]?.count == 1
            let captions = "\(isUnique ? stem(destination) : destination).\(fileExtension)"
            if let other = owners.updateValue(path, forKey: key(captions)) {
                throw PredictionError(
                    "usage", "\(other) and \(path) would both get \(captions); rename one, or leave out --out",
                    path: path)
            }
            return Target(recording: path, captions: captions)
        }
    }

    /// - Returns: Each recording, and the path that it would have among the captions.
    private func recordings(at path: String) throws -> [(path: String, destination: String)] {
        func joined(_ folder: String, _ name: String) -> String { folder + (folder.hasSuffix("/") ? "" : "/") + name }
        try InputFinder.checkExists(path)
        guard FilePattern.isFolder(path) else {
            return [(path, folder.map { joined($0, URL(filePath: path).lastPathComponent) } ?? path)]
        }
        let names = try InputFinder.recordings(in: path)
        guard !names.isEmpty else {
            throw PredictionError("usage", "\(path): it has no recordings or videos; check the path", path: path)
        }
        return names.map { (joined(path, $0), joined(folder ?? path, $0)) }
    }
}
