import Foundation
package import QuorumCore

/// A model that Quorum runs itself: one of a fixed list that it downloads, or a tuned one in a folder.
///
/// Requests name a model and never give a path, so nobody can make a server fetch or read another.
package struct LocalWhisper: Sendable, Hashable {
    /// The dimensions of the encoder.
    package struct Shape: Sendable, Hashable {
        package let width: Int
        package let layers: Int
        package var melBins = 80
    }

    package static let all = [
        LocalWhisper("tiny", megabytes: 155, Shape(width: 384, layers: 4)),
        LocalWhisper("tiny.en", megabytes: 155, Shape(width: 384, layers: 4)),
        LocalWhisper("base", megabytes: 295, Shape(width: 512, layers: 6)),
        LocalWhisper("small", megabytes: 971, Shape(width: 768, layers: 12), isRecommended: true),
        LocalWhisper("large-v3-turbo", megabytes: 1622, Shape(width: 1280, layers: 32, melBins: 128)),
    ]
    package static let names = all.map(\.name).joined(separator: ", ")
    package static let packages = ["scipy", "torch", "transformers"]

    /// The name on Hugging Face, or that of its folder.
    package let name: String
    /// The size of its weights.
    package let megabytes: Int
    package let isRecommended: Bool
    package let isEnglishOnly: Bool
    package let shape: Shape
    /// The name on Hugging Face, or the absolute path of its folder.
    package let location: String
    /// When a tuned model was saved. Training again into the same folder makes another model.
    package var version: String?

    private init(_ size: String, megabytes: Int, _ shape: Shape, isRecommended: Bool = false) {
        name = "openai/whisper-\(size)"
        self.megabytes = megabytes
        self.isRecommended = isRecommended
        self.shape = shape
        isEnglishOnly = size.hasSuffix(".en")
        location = name
    }

    /// - Parameter folder: Where the operator keeps tuned models, if anywhere.
    package static func named(_ name: String, in folder: String? = nil) -> LocalWhisper? {
        offered(in: folder).first { $0.name == name }
    }

    /// The fixed list, followed by the folder itself if it is a model, or else by the models directly in it.
    package static func offered(in folder: String?) -> [LocalWhisper] {
        guard let folder else { return all }
        if let model = try? LocalWhisper(folder: folder) { return all + [model] }
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return all + names.sorted().compactMap { try? LocalWhisper(folder: "\(folder)/\($0)") }
    }

    /// What a server or a worker says if `named` finds nothing.
    package static func absence(of name: String) -> Message {
        "Quorum has no model \"\(name)\" on this machine; choose another, or ask the server's operator to add it."
    }
}

extension LocalWhisper {
    package struct FolderError: Error, CustomStringConvertible {
        package let description: String
    }

    /// A model that `save_pretrained` of transformers wrote.
    package init(folder path: String) throws(FolderError) {
        let folder = URL(fileURLWithPath: path).standardizedFileURL
        func settings(_ file: String) -> JSONTree? {
            (try? String(contentsOf: folder.appending(path: file), encoding: .utf8)).flatMap { JSONTree($0) }
        }
        guard let config = settings("config.json"), config["model_type"]?.text == "whisper",
            let generation = settings("generation_config.json")
        else {
            throw FolderError(
                description: "\(path): it lacks the config.json or generation_config.json of a Whisper model; give the "
                    + "folder that transformers saved, with any adapter merged")
        }
        let files = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
        let weights = files.filter { $0.wholeMatch(of: /model(-\d+-of-\d+)?\.safetensors/) != nil }.compactMap {
            try? FileManager.default.attributesOfItem(atPath: folder.appending(path: $0).resolvingSymlinksInPath().path)
        }
        guard let saved = weights.compactMap({ $0[.modificationDate] as? Date }).max() else {
            throw FolderError(
                description: "\(path): it has no model.safetensors, and pickled weights are never read, because they "
                    + "can run code; save the model as safetensors")
        }
        guard files.contains("tokenizer.json") || files.contains("vocab.json") else {
            throw FolderError(description: "\(path): it has no tokenizer; save the model's processor there too")
        }
        func dimension(_ key: String) -> Int { config[key].flatMap { Int($0.json) } ?? 1 }
        shape = Shape(
            width: dimension("d_model"), layers: dimension("encoder_layers"), melBins: dimension("num_mel_bins"))
        name = folder.lastPathComponent
        location = folder.path
        megabytes = Int(weights.compactMap { $0[.size] as? UInt64 }.reduce(0, +) / 1_000_000)
        isRecommended = false
        isEnglishOnly = generation["is_multilingual"] == .bool(false)
        version = Timestamp(milliseconds: Int64(saved.timeIntervalSince1970) * 1000).iso8601
    }
}
