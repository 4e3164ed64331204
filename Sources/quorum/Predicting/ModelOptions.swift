import ArgumentParser
import CommandSupport
import DatasetReader
import Foundation
import ModelClient
import ModelRuntime
import QuorumCore
import ServiceRecords

/// Options that name a model and its server.
struct ModelOptions: ParsableArguments {
    private static let defaultKeyVariable = "QUORUM_MODEL_KEY"

    @Option(help: ArgumentHelp("The server's address, such as http://localhost:8000/v1.", valueName: "url"))
    var endpoint: String?

    @Option(
        help: ArgumentHelp(
            "The name by which the server knows the model. Without --endpoint, one that Quorum runs itself: "
                + "\(LocalWhisper.names), or the folder of a tuned Whisper.", valueName: "name"))
    var model: String?

    @Option(help: ArgumentHelp("Tells models with one name apart; predictions get NAME@VERSION.", valueName: "version"))
    var modelVersion: String?

    @Option(help: ArgumentHelp("The protocol (default: transcriptions for transcripts, else chat).", valueName: "api"))
    var api: ModelAPI?

    @Option(help: ArgumentHelp("The environment variable with the key (default: QUORUM_MODEL_KEY).", valueName: "name"))
    var keyVariable: String?

    @Option(help: ArgumentHelp("Whisper's prompt, or further instructions for a chat model.", valueName: "text"))
    var prompt: String?

    @Option(help: ArgumentHelp("The labeling configuration for a Label Studio backend.", valueName: "file"))
    var labelConfig: String?

    /// `quorum align` works without a model too.
    var isSpecified: Bool { endpoint != nil || model != nil }

    func validate() throws {
        guard isSpecified else { return }
        guard let model else { throw ValidationError("Give --endpoint and --model together.") }
        if let endpoint { try Self.check(address: endpoint, of: "--endpoint") }
        let shown = try localModel()?.name ?? model
        for (option, name, maxBytes) in [("--model", shown, 130), ("--model-version", modelVersion, 60)] {
            guard let name else { continue }
            guard !name.allSatisfy(\.isWhitespace), name.utf8.count <= maxBytes, name == name.escapingControlCharacters
            else { throw ValidationError("\(option) must be a name of 1 to \(maxBytes) bytes on one line.") }
        }
        if labelConfig != nil, api != .labelStudio {
            throw ValidationError("--label-config requires --api label-studio.")
        }
    }

    /// Nil for a model on a server.
    func localModel() throws -> LocalWhisper? {
        guard endpoint == nil, let model else { return nil }
        return try LocalWhisper(argument: model, remedy: "Give --endpoint and --model together, or")
    }

    static func check(address: String, of option: String) throws {
        guard ModelSettings(api: .chat, url: address, name: "").host != nil else {
            throw ValidationError(
                "\(option) must be an address such as http://localhost:8000/v1, without a user name or password.")
        }
    }

    func settings(for question: ModelQuestion) throws -> ModelSettings {
        guard let model else { throw ValidationError("Give the model with --endpoint and --model.") }
        let (api, kind) = (api ?? question.protocols.first ?? .chat, question.form.kind)
        if let objection = question.objection(to: api) { throw CommandFailure("usage", objection.text) }
        guard question.protocols.contains(api) else {
            throw CommandFailure(
                "usage",
                "--api \(api.rawValue) cannot answer a question of the kind \(kind.rawValue); choose another protocol, "
                    + "or give the question with --project, --labels, --scale or --kind")
        }
        var settings = ModelSettings(api: api, url: endpoint ?? "", name: try localModel()?.name ?? model)
        guard endpoint != nil || api == .transcriptions else {
            throw CommandFailure(
                "usage", "\(model) only transcribes; for another question or protocol, give a server with --endpoint")
        }
        settings.version = modelVersion
        settings.prompt = prompt
        settings.labelConfig = try labelConfig.map(String.init(textOfFile:))
        return settings
    }

    func key() throws -> String? { try Self.key(in: keyVariable) }

    /// Reads the key from the environment, because other users can see a command line.
    static func key(in keyVariable: String?) throws -> String? {
        let name = keyVariable ?? Self.defaultKeyVariable
        let key = ProcessInfo.processInfo.environment[name]?.trimmingCharacters(in: .whitespacesAndNewlines) ?? ""
        guard !key.isEmpty || keyVariable == nil else {
            // The value is not repeated, in case it is the key itself.
            throw CommandFailure("usage", "--key-variable: that variable is not set; export it, and give only its name")
        }
        guard key.utf8.allSatisfy({ (0x20...0x7E).contains($0) }) else {
            throw CommandFailure("usage", "\(name): the key has a line break or a character outside ASCII; check it")
        }
        return key.isEmpty ? nil : key
    }
}

extension LocalWhisper {
    /// Takes a model's name or folder.
    ///
    /// - Parameter remedy: Opens the sentence that lists the models.
    init(argument: String, remedy: String) throws {
        if let model = Self.named(argument) {
            self = model
            return
        }
        guard FilePattern.isFolder(argument) else {
            throw ValidationError(
                "\(remedy) a model that Quorum runs itself: \(Self.names), or the folder of a tuned Whisper. "
                    + "There is no folder '\(argument.escapingControlCharacters)'.")
        }
        do {
            self = try LocalWhisper(folder: argument)
        } catch {
            throw ValidationError(error.description)
        }
    }
}

extension ModelAPI: ExpressibleByArgument {}

extension String {
    /// Reads a short UTF-8 file that an option names.
    init(textOfFile path: String) throws {
        guard let text = try? String(contentsOfFile: path, encoding: .utf8) else {
            throw CommandFailure("unreadable", "\(path): it cannot be read; name a text file in UTF-8", path: path)
        }
        self = text
    }
}
