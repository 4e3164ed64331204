import DatasetReader
import LabelStore
import QuorumCore

extension QuestionJSON {
    var isTree: Bool { match == QuorumMatch.path.rawValue }

    /// Validates the settings that a form's question shares with a project of one kind, and fills in the defaults.
    func settings(policy: String, isInForm: Bool) throws -> (question: QuestionSettings, policy: QuorumPolicy) {
        let kind = try FieldRules.choice(kind, field: "kind", from: isInForm ? Self.kinds : ProjectDraft.kinds)
        let (labels, scale) = try (validLabels(for: kind), Self.scale(scale, for: kind))
        var policy = try Self.policy(policy, of: self, for: kind, isInForm: isInForm)
        var question = QuestionSettings(kind: kind, labels: labels, scale: scale, matching: try matching(of: policy))
        policy.similarity = question.matching.similarity
        question.wording = try wording(for: kind, labels: labels, titleField: isInForm ? "title" : "question")
        return (question, policy)
    }

    private func validLabels(for kind: TaskKind) throws -> [String] {
        let input = labels ?? []
        let limits: LabelLimits = isTree ? .tree : .list
        // Without labels, segments have speakers, relations have no type, and the others take options from each task.
        let needsNone = [.segments, .relations, .ranking].contains(kind) || kind.isChoice && options != nil
        if input.isEmpty, needsNone || !kind.hasLabels { return [] }
        guard let counts = kind == .ranking ? kind.optionCounts : kind.hasLabels ? kind.minLabels...limits.count : nil
        else { throw DomainError.invalid("labels", "A \(kind.rawValue) project has no labels; leave them out.") }
        func counted(_ labels: [String]) throws -> [String] {
            guard !counts.contains(labels.count) else { return labels }
            throw DomainError.invalid(
                "labels",
                "A \(kind.rawValue) project needs \(counts.lowerBound) to \(counts.upperBound) labels to choose from; "
                    + "got \(labels.count).")
        }
        guard isTree else { return try ProjectDraft.validLabels(counted(input), limits: limits) }
        let labels = try ProjectDraft.validLabels(PathNotation.paths(counted(input)), limits: limits)
        let nodes = LabelPath.addingAncestors(to: labels, limit: limits.count)
        guard nodes.count <= limits.count else {
            throw DomainError.invalid(
                "labels", "With their parents, these are more than \(limits.count) labels; use a smaller tree.")
        }
        if let index = labels.firstIndex(where: { !LabelPath.isWellFormed($0) }) {
            throw DomainError.invalid(
                "labels.\(index)",
                "\"\(labels[index])\" is no path; join its levels with / alone, as in Fluency/Grammar.")
        }
        return nodes
    }

    private static func scale(_ draft: ProjectDraft.Scale?, for kind: TaskKind) throws -> RatingScale? {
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
            throw DomainError.invalid("scale", error.explanation)
        }
    }

    private static func policy(_ text: String, of draft: Self, for kind: TaskKind, isInForm: Bool) throws
        -> QuorumPolicy
    {
        let match = try match(draft.match, for: kind, mayBeTree: isInForm && draft.options == nil)
        try rejectIneffectiveSettings(of: draft, on: kind, match: match, isInForm: isInForm)
        let normalisation = try normalisation(draft.normalisation, of: kind, match: match)
        do {
            return try QuorumPolicy(
                parsing: FieldRules.trimmed(text), match: match, normalisation: normalisation,
                tolerance: draft.tolerance ?? 0, overlap: draft.overlap ?? QuorumPolicy.defaultOverlap)
        } catch {
            throw DomainError.invalid(field(of: error), error.explanation)
        }
    }

    /// Rejects settings that would have no effect, or that would make all answers match. A form may do that, to
    /// collect opinions.
    private static func rejectIneffectiveSettings(
        of draft: Self, on kind: TaskKind, match: QuorumMatch, isInForm: Bool
    ) throws {
        if let tolerance = draft.tolerance, tolerance > 0 {
            guard match == .median else {
                throw DomainError.invalid(
                    "tolerance", "Only ratings that match by \"median\" have a tolerance; leave it out.")
            }
            let points = (try scale(draft.scale, for: kind) ?? .default).points
            guard isInForm || tolerance < points.count - 1 else {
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

    private static func match(_ input: String?, for kind: TaskKind, mayBeTree: Bool) throws -> QuorumMatch {
        // The first method that the kind supports is its default.
        guard let input else { return kind.matches[0] }
        let match = try FieldRules.choice(input, field: "match", of: QuorumMatch.self)
        let matches = kind.matches + (mayBeTree && kind.isChoice ? [.path] : [])
        guard matches.contains(match) else {
            throw DomainError.invalid(
                "match",
                "A \(kind.rawValue) project cannot match answers by \"\(match.rawValue)\"; use one of: "
                    + "\(matches.map(\.rawValue).joined(separator: ", ")).")
        }
        return match
    }

    private static func normalisation(_ input: [String]?, of kind: TaskKind, match: QuorumMatch) throws
        -> TextNormalisation
    {
        // Case and punctuation are part of what a writer or editor says.
        if input == nil, kind == .text, match != .answer { return .foldsWhiteSpace }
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
}
