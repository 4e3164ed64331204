internal import Glibc

/// Who reads this process's messages. Callers other than a shell say so in `QUORUM_SURFACE`.
package enum Surface: String, Sendable {
    case command, python
    /// A server or worker, which may store a message and translate it later.
    case server

    package static let variable = "QUORUM_SURFACE"
    package static let current = getenv(variable).flatMap { Surface(rawValue: String(cString: $0)) } ?? .command
}

/// An option that a message names as its fix. The command spells it `--fail-on`, and Python `fail_on=`.
package enum OptionName: String, Sendable, CaseIterable {
    case accept, acceptChanges, all, allChunks, allowDamaged, `as`, audio, checks, cleanFormat, column, compare, config,
        cut, data,
        detector
    case drop, embed, embedEndpoint, encoding, exactLabels, failOn, features, format, group, header, heard, host, id
    case ignore, ignoreGroups, importFrom, input, joinSimilar, keep, kind, label, language, like, limitMemory, maxLoss
    case maxUpload, media, memory
    case method, missing, model, noHeader, noSplit, oidcClient, oidcIssuer, oidcTenants, oldData, on, option, out
    case port, prediction, privateModels, probabilities, project, protected, `public`, publicUrl, push, question,
        randomSample, rank
    case ratios, recogniser, recogniserEndpoint, recording, records, reference, rows, scores, seed, separator, settings,
        shardSize
    case sheet, slice, split, subset, tags, target, task, temporary, test, text, thorough, tier, time, train,
        translation, user
    case updateBaseline, vadWeights, validation, version, whole, withoutRevocations, worker, writeBaseline

    /// Values that only say what kind of value belongs there.
    private static let metavariables: Set = ["COLUMN", "FILE", "MODEL", "NAME", "PREFIX"]

    /// Lists the options that the caller knows as parameters of the HTTP API.
    private static let parametersVariable = "QUORUM_API_PARAMETERS"
    private static let apiParameters: Set<OptionName> = {
        let names = getenv(parametersVariable).map { String(cString: $0) } ?? ""
        return Set(names.split(separator: ",").compactMap { OptionName(rawValue: String($0)) })
    }()

    /// Returns the variables with which a child process spells these options as the HTTP API does.
    package static func variables(forAPIParameters options: [OptionName]) -> [String: String] {
        [parametersVariable: options.map(\.rawValue).joined(separator: ",")]
    }

    package var flag: String { "--" + words(joinedBy: "-") }

    /// - Parameter value: As it would be typed in a shell.
    func spelled(with value: String?) -> String {
        if Self.apiParameters.contains(self) {
            let name = words(joinedBy: "_")
            return value.map { "\(name)=\($0)" } ?? "\"\(name)\""
        }
        guard Surface.current == .python, let parameter else { return value.map { "\(flag) \($0)" } ?? flag }
        guard let value, !Self.metavariables.contains(value) else { return parameter }
        return self == .maxLoss || value.hasPrefix("'") ? "\(parameter)\(value)" : "\(parameter)'\(value)'"
    }

    /// What stands for it in the Python package, if anything does.
    private var parameter: String? {
        switch self {
        case .rows: ".rows"
        case .writeBaseline: ".save_baseline()"
        case .cleanFormat: "out_format="
        case .noHeader: "header=False"
        case .noSplit: "divide=False"
        case .header, .exactLabels, .thorough, .ignoreGroups, .joinSimilar, .randomSample, .updateBaseline:
            words(joinedBy: "_") + "=True"
        case .acceptChanges, .audio, .checks, .compare, .config, .drop, .embed, .embedEndpoint, .encoding, .failOn,
            .group, .heard, .id,
            .input, .keep, .kind, .label, .maxLoss, .memory, .missing, .on, .out, .prediction, .probabilities,
            .protected, .question, .ratios, .recogniser, .recogniserEndpoint, .reference, .seed, .separator, .settings,
            .sheet, .slice,
            .split, .subset,
            .target, .temporary, .test, .text, .time, .train, .validation:
            words(joinedBy: "_") + "="
        default: nil
        }
    }

    private func words(joinedBy separator: String) -> String {
        rawValue.map { $0.isUppercase ? separator + $0.lowercased() : String($0) }.joined()
    }
}

extension DefaultStringInterpolation {
    /// For texts that stay in English, such as those of a saved report.
    package mutating func appendInterpolation(option: OptionName, _ value: String? = nil) {
        appendLiteral(option.spelled(with: value))
    }
}
