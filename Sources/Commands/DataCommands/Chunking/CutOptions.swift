import ArgumentParser
import DatasetReader
import Foundation
import QuorumCore
import Transcripts

/// The options of `quorum chunk` that say where to cut, if not at pauses and sentences.
struct CutOptions: ParsableArguments {
    @Flag(help: "Keep each recording or document in one piece.")
    var whole = false

    @Flag(help: "Make each line of a text one passage, whatever its length.")
    var lines = false

    @Option(
        help: ArgumentHelp(
            "Cut at the segments of a timed transcript or an RTTM file, and leave out what lies between them.",
            valueName: "file"))
    var at: String?

    // A chunk job passes the segments of a copied source in this JSON file.
    @Option(help: .hidden)
    var segments: String?

    func validate() throws {
        if [whole, lines, at != nil].count(where: \.self) > 1 {
            throw ValidationError("--whole, --lines and --at exclude each other.")
        }
    }

    /// - Returns: The cutting of each input.
    func cuttings(of names: [String]) throws -> [Cutting] {
        if let segments {
            let json = try Data(contentsOf: URL(fileURLWithPath: segments))
            let cutting = Cutting(.segments(try JSONDecoder().decode([Cutting.Segment].self, from: json)))
            return names.map { _ in cutting }
        }
        guard let at else { return names.map { _ in whole ? .whole : lines ? Cutting(.lines) : .pauses } }
        let file: TranscriptFile
        do {
            file = try TranscriptFile(at)
        } catch {
            throw CommandFailure("invalid", error.description, path: at)
        }
        for loss in file.losses { FileHandle.standardError.write(Data("warning: \(at): \(loss)\n".utf8)) }
        let byName = Dictionary(file.transcripts.map { (Self.stem($0.recording ?? ""), $0) }) { first, _ in first }
        return try names.map { name in
            let isOnlyPair = names.count == 1 && file.transcripts.count == 1
            guard let transcript = isOnlyPair ? file.transcripts.first : byName[Self.stem(name)],
                !transcript.segments.isEmpty
            else {
                throw CommandFailure(
                    "invalid", "\(at): it has no segments of \(name); give that recording's own transcript", path: at)
            }
            let segments = transcript.segments.map {
                Cutting.Segment(
                    start: $0.start, end: $0.end, channel: $0.channel, details: ClipDetails(speaker: $0.speaker))
            }
            return Cutting(.segments(segments))
        }
    }

    /// A file name without its folder and without the extension of a recording.
    private static func stem(_ path: String) -> String {
        let name = String(path.split(separator: "/").last ?? "")
        return Recording.isRecording(name) ? URL(fileURLWithPath: name).deletingPathExtension().lastPathComponent : name
    }
}
