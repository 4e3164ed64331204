internal import AudioAnalysis
internal import CoreAlgorithms
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// The measured recordings of all splits. Each file is decoded once.
struct SplitRecordings: Sendable {
    /// A recording that could not be decoded.
    struct Failure: Sendable {
        let split: Int
        let row: Int
        let reason: String
    }

    /// The part of a recording that a row refers to.
    private struct Segment: Sendable {
        let split: Int
        let row: Int
        let span: RecordingSpan
    }

    private typealias Outcome = Result<AudioProfile?, DatasetError>

    /// Only the profiles of this many files are in memory.
    private static let filesPerBatch = 512

    /// Indexed by split and row. An entry is nil if the recording is missing or cannot be decoded.
    let profiles: [SpilledProfiles]
    /// Sorted by split and row.
    let failures: [Failure]

    var hasProfiles: Bool { profiles.contains { $0.contains { $0 != nil } } }

    init(_ data: MeasuredData, reader: any AudioReading) {
        let (splits, column) = (data.splits, data.roles.audio?.column)
        let files = Self.files(splits, column)
        let spill = SpillFile()
        var profiles = splits.map { SpilledProfiles(count: $0.rowCount, in: spill) }
        var failures: [Failure] = []
        for start in stride(from: 0, to: files.count, by: Self.filesPerBatch) {
            let batch = Array(files[start...].prefix(Self.filesPerBatch))
            let results = Self.recallOrMeasure(batch, data, reader)
            for (segment, result) in zip(batch.joined(), results.joined()) {
                switch result {
                case .success(let profile):
                    profiles[segment.split][segment.row] = profile
                case .failure(let error):
                    let folder = splits[segment.split].hiddenFolder(ofRecording: segment.row)
                    let reason = folder.map { error.description.replacing($0, with: "") } ?? error.description
                    failures.append(Failure(split: segment.split, row: segment.row, reason: reason))
                }
            }
        }
        self.profiles = profiles
        self.failures = failures.sorted { ($0.split, $0.row) < ($1.split, $1.row) }
    }

    /// Groups rows by audio file. Each embedded recording forms its own group.
    private static func files(_ splits: [Dataset.Split], _ column: String?) -> [[Segment]] {
        var files: [[Segment]] = []
        var fileIndices: [String: Int] = [:]
        for (index, split) in splits.enumerated() {
            let spans = split.spans(audio: column)
            for row in 0..<split.rowCount {
                let segment = Segment(split: index, row: row, span: spans?[row] ?? .whole)
                guard split.recordings == nil, column.flatMap({ split.table[$0] })?.isUTF8 == true,
                    case .file(let path) = split.recording(of: row, column: column)
                else {
                    files.append([segment])
                    continue
                }
                if let file = fileIndices[path] {
                    files[file].append(segment)
                } else {
                    fileIndices[path] = files.count
                    files.append([segment])
                }
            }
        }
        return files
    }

    /// Measures the files whose profiles the reader has not kept.
    private static func recallOrMeasure(
        _ files: [[Segment]], _ data: MeasuredData, _ reader: any AudioReading
    ) -> [[Outcome]] {
        let (splits, column, keeper) = (data.splits, data.roles.audio?.column, reader as? any ProfileKeeping)
        let paths = files.map { segments -> String? in
            guard keeper != nil, segments.allSatisfy({ $0.span == .whole }),
                case .file(let path) = splits[segments[0].split].recording(of: segments[0].row, column: column)
            else { return nil }
            return path
        }
        let kept = keeper?.keptProfiles(of: paths.compactMap { $0 }) ?? [:]
        let results = parallelMap(files.count, threads: data.settings.threads) { index -> [Outcome] in
            let segments = files[index]
            if let path = paths[index], let profile = kept[path] { return segments.map { _ in .success(profile) } }
            return measure(segments, splits[segments[0].split], column, reader)
        }
        var measured: [String: AudioProfile] = [:]
        for case (let path?, let outcomes) in zip(paths, results) where kept[path] == nil {
            measured[path] = try? outcomes[0].get()
        }
        keeper?.keep(measured)
        return results
    }

    /// Measures segments that all belong to one recording.
    private static func measure(
        _ segments: [Segment], _ split: Dataset.Split, _ column: String?, _ reader: any AudioReading
    ) -> [Outcome] {
        guard let recording = split.recording(of: segments[0].row, column: column) else {
            return segments.map { _ in .success(nil) }
        }
        let meter = SpanMeter(segments.lazy.map(\.span))
        do {
            try meter.read(recording, with: reader)
        } catch {
            return segments.map { _ in .failure(error) }
        }
        return segments.map { segment in
            if let profile = meter.profile(segment.span) { return .success(profile) }
            let isWhole = segment.span == .whole
            return .failure(
                DatasetError(
                    "no_sound", recording.name,
                    isWhole ? "the file contains no audio" : "the row's segment contains no audio"))
        }
    }
}

extension Recording {
    /// The name to use in error messages.
    var name: String {
        switch self {
        case .file(let path): path
        case .section(let path, let range): "\(path), byte \(range.lowerBound)"
        case .bytes: "the recording"
        }
    }
}

extension Dataset.Split {
    /// The span of each row, from columns such as NeMo's `offset` and `duration`.
    ///
    /// Returns nil if rows are whole recordings. Embedded recordings always are, because they have already been cut.
    func spans(audio: String?) -> [RecordingSpan]? {
        guard recordings == nil, audio.flatMap({ table[$0] })?.isUTF8 == true else { return nil }
        return table.recordingParts?.map { RecordingSpan(start: $0.start, end: $0.end ?? .infinity) }
    }

    /// The location of a row's recording, or nil if it has none.
    ///
    /// - Parameter column: A column of audio bytes, or of paths relative to the file that lists them.
    func recording(of row: Int, column: String?) -> Recording? {
        if let recordings { return recordings[row] }
        guard let column = column.flatMap({ table[$0] }), !column.isNull(row) else { return nil }
        switch column.storage {
        case .binary(let bytes): return bytes.range(row).isEmpty ? nil : .bytes(Array(bytes.cell(row)))
        case .utf8(let paths):
            let name = paths.string(row)
            return name.isEmpty ? nil : .file(path(of: name, row: row))
        default: return nil
        }
    }

    /// The path of a row's recording as a field of a report example. Empty for an embedded recording.
    func recordingFile(of row: Int, column: String?, name: String) -> [ReportValue.Member] {
        guard case .file(let path) = recording(of: row, column: column) else { return [] }
        let shown = path.trimmingPrefix(hiddenFolder(ofRecording: row) ?? "")
        return [.init(name: name, value: .text(String(shown)))]
    }

    /// Returns the folder of a row's recording with its final slash, if reports must not show that folder.
    fileprivate func hiddenFolder(ofRecording row: Int) -> String? {
        guard hidesMediaFolders, case .file(let path) = recordings?[row] else { return nil }
        return path.lastIndex(of: "/").map { String(path[...$0]) }
    }

    private func path(of name: String, row: Int) -> String {
        name.hasPrefix("/") ? name : manifestFolder(ofRow: row) + name
    }
}
