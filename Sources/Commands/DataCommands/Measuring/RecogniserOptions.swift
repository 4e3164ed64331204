import ArgumentParser
import CommandSupport
import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import ModelRuntime
import QuorumCore
import TableIO

/// Options that give `labels.transcripts` a speech recogniser's output.
struct RecogniserOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "What an ASR model heard: a column (default: one such as pred_text), or a file of predictions.",
            valueName: "column or file"))
    var heard: String?

    @Option(
        help: ArgumentHelp(
            "A model that transcribes the recordings into the file --heard, or continues it. Without a server: "
                + "\(LocalWhisper.names).", valueName: "name"))
    var recogniser: String?

    @Option(help: ArgumentHelp("The ASR model's server, such as http://localhost:8000/v1.", valueName: "url"))
    var recogniserEndpoint: String?

    func texts(of input: Dataset, status: StatusLine, service: any ServiceAccess) async throws -> HeardTexts? {
        if recogniser != nil || recogniserEndpoint != nil { try await transcribe(input, status, service) }
        guard let heard else { return nil }
        guard heard != input.roles.text?.column else {
            throw CommandFailure(
                "usage",
                "\(option: .heard): '\(heard)' is read as the transcript; name the true one with \(option: .text)")
        }
        if let column = HeardTexts(column: heard, of: input) { return column }
        guard FilePattern.exists(heard) else {
            throw CommandFailure("usage", "--heard: '\(heard)' is neither a column nor a file; check the name")
        }
        return try HeardTexts(file: heard, about: input)
    }

    private func transcribe(_ input: Dataset, _ status: StatusLine, _ service: any ServiceAccess) async throws {
        guard let recogniser, let heard, TableFormat.isJSONLines(heard),
            let model = try service.recogniser(named: recogniser, at: recogniserEndpoint)
        else {
            throw CommandFailure(
                "usage",
                "an ASR model takes \(option: .recogniser, "NAME"), \(option: .recogniserEndpoint) with an address "
                    + "such as http://localhost:8000/v1, and \(option: .heard, "FILE.jsonl") for its output; these "
                    + "need no endpoint: "
                    + LocalWhisper.names)
        }
        let copies = try ScratchFolder(in: URL(filePath: heard).deletingLastPathComponent().path, purpose: "recordings")
        defer { copies.remove() }
        let files = try input.recordingFiles(copyingTo: copies.path)
        guard !files.isEmpty, input.roles.text != nil else {
            throw CommandFailure(
                "usage",
                "\(option: .recogniser): no transcribed recording is on this machine; name the columns with "
                    + "\(option: .audio) and \(option: .text), or give the output of quorum predict as "
                    + "\(option: .heard)")
        }
        try await model.transcribe(files, into: heard, status: status)
    }
}
