import ArgumentParser
import Exporter

/// The options of `quorum export` that choose precomputed features.
struct FeatureArguments: ParsableArguments {
    @Option(help: ArgumentHelp("Also store each recording as this model's input.", valueName: "model"))
    var features: FeatureKind?

    @Option(help: ArgumentHelp("The precision of the features, float32 by default.", valueName: "type"))
    var dtype: FeatureDType?

    @Flag(help: "Leave out and count the examples that exceed Whisper's 30 seconds or 448 tokens.")
    var omitTooLong = false

    var options: FeatureOptions? {
        features.map { FeatureOptions(kind: $0, dtype: dtype ?? .float32, omitTooLong: omitTooLong) }
    }

    func validate() throws {
        if dtype != nil, features == nil { throw ValidationError("--dtype applies only to features; add --features.") }
        if omitTooLong, features?.isWhisper != true {
            throw ValidationError("--omit-too-long applies only to Whisper; add --features whisper-80 or whisper-128.")
        }
    }
}

extension FeatureKind: ExpressibleByArgument {
    private static let aliases: [String: FeatureKind] = ["log-mel-80": .whisper80, "log-mel-128": .whisper128]

    package init?(argument: String) {
        guard let kind = FeatureKind(rawValue: argument) ?? Self.aliases[argument] else { return nil }
        self = kind
    }
}

extension FeatureDType: ExpressibleByArgument {}
