package import LabelStore
import QuorumCore

extension ProjectDraft {
    private static let maxNameLength = 100
    private static let maxGuidelinesLength = 100_000
    package static let maxLabelLength = 100
    private static let maxLabels = LabelChange.maxLabels
    private static let maxErrorKinds = 50

    /// Validates the settings and fills in the defaults.
    ///
    /// - Throws: `DomainError` that names the invalid field.
    package func validated() throws -> NewProject {
        let kind = try FieldRules.choice(kind, field: "kind", of: TaskKind.self)
        let (name, labels) = try (Self.validName(name), Self.labels(labels ?? [], for: kind))
        return NewProject(
            name: name,
            kind: kind,
            guidelines: try FieldRules.text(guidelines ?? "", field: "guidelines", maxLength: Self.maxGuidelinesLength),
            labels: labels,
            scale: try Self.scale(scale, for: kind),
            policy: try Self.policy(of: self, for: kind),
            chunking: try Self.chunking(chunking),
            dispatch: try Self.dispatch(dispatch),
            adjudication: try Self.adjudication(adjudication, for: kind),
            gold: try Self.gold(gold),
            wording: try wording(for: kind, labels: labels))
    }

    package static func validName(_ name: String) throws -> String {
        try FieldRules.name(name, field: "name", maxLength: maxNameLength)
    }

    private static func labels(_ input: [String], for kind: TaskKind) throws -> [String] {
        guard kind.hasLabels else {
            guard input.isEmpty else {
                throw DomainError.invalid("labels", "A \(kind.rawValue) project has no labels; leave them out.")
            }
            return []
        }
        guard (kind.minLabels...maxLabels).contains(input.count) else {
            throw DomainError.invalid(
                "labels",
                "A \(kind.rawValue) project needs \(kind.minLabels) to \(maxLabels) labels to choose from; "
                    + "got \(input.count).")
        }
        return try validLabels(input)
    }

    /// Validates the names of labels, which must be distinct.
    package static func validLabels(_ input: [String]) throws -> [String] {
        try distinctNames(input, field: "labels") { "The label \"\($0)\" is listed twice; remove one." }
    }

    private static func distinctNames(_ input: [String], field: String, ifRepeated message: (String) -> String) throws
        -> [String]
    {
        var names: [String] = []
        for (index, text) in input.enumerated() {
            let name = try FieldRules.name(text, field: "\(field).\(index)", maxLength: maxLabelLength)
            guard !names.contains(name) else {
                throw DomainError.invalid("\(field).\(index)", message(name))
            }
            names.append(name)
        }
        return names
    }

    private static func scale(_ draft: Scale?, for kind: TaskKind) throws -> RatingScale? {
        guard kind.answerShape == .number else {
            guard draft == nil else {
                throw DomainError.invalid("scale", "A \(kind.rawValue) project has no scale; leave it out.")
            }
            return nil
        }
        guard let draft else { return .default }
        do {
            return try RatingScale(lowest: draft.lowest, highest: draft.highest)
        } catch {
            throw DomainError.invalid("scale", error.description)
        }
    }

    private static func policy(of draft: ProjectDraft, for kind: TaskKind) throws -> QuorumPolicy {
        let match = try match(draft.match, for: kind)
        try rejectIneffectiveSettings(of: draft, on: kind, match: match)
        let normalisation = try normalisation(draft.normalisation, match: match)
        do {
            return try QuorumPolicy(
                parsing: FieldRules.trimmed(draft.policy), match: match, normalisation: normalisation,
                tolerance: draft.tolerance ?? 0, overlap: draft.overlap ?? QuorumPolicy.defaultOverlap)
        } catch {
            throw DomainError.invalid(field(of: error), error.description)
        }
    }

    /// Rejects settings that would have no effect, or that would make all answers match.
    private static func rejectIneffectiveSettings(
        of draft: ProjectDraft, on kind: TaskKind, match: QuorumMatch
    ) throws {
        if let tolerance = draft.tolerance, tolerance > 0 {
            guard match == .median else {
                throw DomainError.invalid(
                    "tolerance", "Only ratings that match by \"median\" have a tolerance; leave it out.")
            }
            let points = (try scale(draft.scale, for: kind) ?? .default).points
            guard tolerance < points.count - 1 else {
                throw DomainError.invalid(
                    "tolerance",
                    "With a tolerance of \(tolerance) all ratings from \(points.lowerBound) to \(points.upperBound) "
                        + "match; use a smaller one.")
            }
        }
        if let overlap = draft.overlap, overlap != QuorumPolicy.defaultOverlap, match != .overlap {
            throw DomainError.invalid(
                "overlap", "Only spans that match by \"overlap\" have an overlap threshold; leave it out.")
        }
        if draft.normalisation != nil, kind.answerShape != .text {
            throw DomainError.invalid(
                "normalisation", "A \(kind.rawValue) project does not normalise its answers; leave it out.")
        }
    }

    private static func field(of error: QuorumPolicyError) -> String {
        switch error {
        case .negativeTolerance: "tolerance"
        case .overlapOutOfRange: "overlap"
        case .malformed, .agreeTooSmall, .maxTooLarge, .agreeExceedsMax: "policy"
        }
    }

    private static func match(_ input: String?, for kind: TaskKind) throws -> QuorumMatch {
        // The first method that the kind supports is its default.
        guard let input else { return kind.matches[0] }
        let match = try FieldRules.choice(input, field: "match", of: QuorumMatch.self)
        guard kind.matches.contains(match) else {
            throw DomainError.invalid(
                "match",
                "A \(kind.rawValue) project cannot match answers by \"\(match.rawValue)\"; use one of: "
                    + kind.matches.map(\.rawValue).joined(separator: ", ") + ".")
        }
        return match
    }

    private static func normalisation(_ input: [String]?, match: QuorumMatch) throws -> TextNormalisation {
        guard let input else { return match == .word ? .defaultForWords : .default }
        var normalisation: TextNormalisation = []
        for (index, name) in input.enumerated() {
            guard let rule = TextNormalisation.named[name] else {
                throw DomainError.invalid(
                    "normalisation.\(index)",
                    "\"\(name)\" is not a rule; use one of: \(TextNormalisation.all.names.joined(separator: ", ")).")
            }
            normalisation.insert(rule)
        }
        if match == .word, !normalisation.contains(.foldsWhiteSpace) {
            throw DomainError.invalid(
                "normalisation", "Words can be matched only if \"white_space\" is among the rules.")
        }
        return normalisation
    }

    private static func chunking(_ draft: Chunking?) throws -> ChunkingSettings {
        let defaults = ChunkingSettings.default
        do {
            return try ChunkingSettings(
                minimum: draft?.min ?? defaults.minimum, maximum: draft?.max ?? defaults.maximum,
                pause: draft?.pause ?? defaults.pause)
        } catch {
            throw DomainError.invalid("chunking", error.description)
        }
    }

    private static func adjudication(
        _ draft: Adjudication?, for kind: TaskKind
    ) throws -> AdjudicationPolicy {
        let experts = draft?.experts ?? 1
        guard AdjudicationPolicy.expertRange.contains(experts) else {
            throw DomainError.invalid(
                "adjudication.experts", "A contested task needs one or two experts, not \(experts).")
        }
        guard let input = draft?.errorKinds else {
            return AdjudicationPolicy(
                experts: experts, errorKinds: AdjudicationPolicy.defaultErrorKinds(for: kind))
        }
        guard input.count <= maxErrorKinds else {
            throw DomainError.invalid(
                "adjudication.error_kinds",
                "There are \(input.count) error kinds; list at most \(maxErrorKinds).")
        }
        let kinds = try distinctNames(input, field: "adjudication.error_kinds") {
            "The error kind \"\($0)\" is listed twice; remove one."
        }
        return AdjudicationPolicy(experts: experts, errorKinds: kinds)
    }

    private static func gold(_ draft: Gold?) throws -> GoldPolicy {
        let rate = try share(draft?.rate, field: "gold.rate")
        let minAccuracy = try share(draft?.minAccuracy, field: "gold.min_accuracy")
        let minAnswers = draft?.minAnswers ?? GoldPolicy.none.minAnswers
        guard minAnswers >= 1 else {
            throw DomainError.invalid(
                "gold.min_answers", "The minimum number of gold answers must be 1 or more, not \(minAnswers).")
        }
        return GoldPolicy(
            rate: rate ?? 0, givesFeedback: draft?.feedback ?? false, minAccuracy: minAccuracy, minAnswers: minAnswers)
    }

    private static func dispatch(_ draft: Dispatch?) throws -> DispatchPolicy {
        let order = try draft?.order.map {
            try FieldRules.choice($0, field: "dispatch.order", of: DispatchPolicy.Order.self)
        }
        var policy = DispatchPolicy(
            order: order ?? .sequential, seed: draft?.seed?.value ?? UInt64.random(in: 0...UInt64(UInt32.max)),
            servesOwnUploads: draft?.ownUploads ?? true, showsPredictions: draft?.prefill ?? false)
        policy.holdout = try share(draft?.holdout, field: "dispatch.holdout") ?? 0
        return policy
    }

    private static func share(_ value: Double?, field: String) throws -> Double? {
        guard let value, !(0...1).contains(value) else { return value }
        throw DomainError.invalid(field, "The share \(value) is out of range; give a number from 0 to 1.")
    }
}
