package import LabelStore
import QuorumCore
import ServiceRecords

extension ProjectDraft {
    private static let maxNameLength = 100
    private static let maxGuidelinesLength = 100_000
    private static let maxErrorKinds = 50

    /// Validates the settings and fills in the defaults.
    ///
    /// - Throws: `DomainError` that names the invalid field.
    package func validated() throws -> NewProject {
        let name = try Self.validName(name)
        let (question, policy, form) = try questions()
        return NewProject(
            name: name,
            kind: question.kind,
            guidelines: try FieldRules.text(guidelines ?? "", field: "guidelines", maxLength: Self.maxGuidelinesLength),
            labels: question.labels,
            scale: question.scale,
            policy: policy,
            chunking: try Self.chunking(chunking, for: form),
            dispatch: try Self.dispatch(dispatch, prefills: form?.questions.contains { $0.kind == .segments } == true),
            adjudication: try Self.adjudication(adjudication, for: question.kind),
            gold: try Self.gold(gold),
            wording: question.wording,
            form: form)
    }

    /// Without a `kind`, a form that equals one of the kinds becomes a project of that kind.
    func questions() throws -> (question: QuestionSettings, policy: QuorumPolicy, form: Form?) {
        let flat = QuestionJSON(
            name: "", kind: kind ?? TaskKind.form.rawValue, title: question, labels: labels,
            labelDescriptions: labelDescriptions, scale: scale, scaleEnds: scaleEnds, match: match,
            tolerance: tolerance,
            overlap: overlap, similarity: similarity, normalisation: normalisation)
        if form == nil, flat.kind == TaskKind.form.rawValue {
            let field = kind == nil ? "kind" : "form"
            throw DomainError.invalid(field, "The field \"\(field)\" is missing; send it.")
        }
        let (question, policy) = try flat.settings(policy: policy, isInForm: false)
        guard let draft = form else { return (question, policy, nil) }
        let form = try draft.validated(policy: policy)
        let sole = draft.questions.first.flatMap { try? $0.settings(policy: self.policy, isInForm: false) }
            .flatMap { sole in
                let bare = Form(asking: sole.question)
                return Form(fields: bare.fields, questions: bare.questions) == form ? sole : nil
            }
        if let sole, kind == nil { return (sole.question, sole.policy, nil) }
        // A client may send back a project as it got it, with the form that its kind implies.
        if sole?.question.kind == question.kind { return (question, policy, nil) }
        guard question.kind == .form else {
            throw DomainError.invalid("form", "A project has either a kind or a form; leave one out.")
        }
        return (question, policy, form)
    }

    package static func validName(_ name: String) throws -> String {
        try FieldRules.name(name, field: "name", maxLength: maxNameLength)
    }

    /// Validates the names of labels, which must be distinct.
    package static func validLabels(_ input: [String], limits: LabelLimits) throws -> [String] {
        try distinctNames(input, field: "labels", limits: limits) {
            Message("The label \"\($0)\" is listed twice; remove one.")
        }
    }

    private static func distinctNames(
        _ input: [String], field: String, limits: LabelLimits = .list, ifRepeated message: (String) -> Message
    ) throws
        -> [String]
    {
        var (names, seen) = ([String](), Set<String>())
        for (index, text) in input.enumerated() {
            let name = try FieldRules.name(text, field: "\(field).\(index)", maxLength: limits.length)
            guard seen.insert(name).inserted else {
                throw DomainError.invalid("\(field).\(index)", message(name))
            }
            names.append(name)
        }
        return names
    }

    private static func chunking(_ draft: Chunking?, for form: Form?) throws -> ChunkingSettings {
        let defaults = ChunkingSettings.default
        // Speakers are told apart within a task. With the widest limits, a recording of under an hour cannot be cut.
        let marksSpeakers = form?.questions.contains { $0.kind == .segments && !$0.hasLabels } == true
        let (min, max) =
            marksSpeakers && draft?.min == nil && draft?.max == nil
            ? (1800, 3600) : (draft?.min ?? defaults.minimum, draft?.max ?? defaults.maximum)
        do {
            return try ChunkingSettings(minimum: min, maximum: max, pause: draft?.pause ?? defaults.pause)
        } catch {
            throw DomainError.invalid("chunking", error.explanation)
        }
    }

    private static func adjudication(
        _ draft: Adjudication?, for kind: TaskKind
    ) throws -> AdjudicationPolicy {
        let experts = draft?.experts ?? 1
        guard AdjudicationPolicy.expertRange.contains(experts) else {
            throw DomainError.invalid(
                "adjudication.experts", "A contested task needs one or two reviewers, not \(experts).")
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
            Message("The error kind \"\($0)\" is listed twice; remove one.")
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

    private static func dispatch(_ draft: Dispatch?, prefills: Bool) throws -> DispatchPolicy {
        let order = try draft?.order.map {
            try FieldRules.choice($0, field: "dispatch.order", of: DispatchPolicy.Order.self)
        }
        var policy = DispatchPolicy(
            order: order ?? .sequential, seed: draft?.seed?.value ?? UInt64.random(in: 0...UInt64(UInt32.max)),
            servesOwnUploads: draft?.ownUploads ?? true, showsPredictions: draft?.prefill ?? prefills)
        policy.holdout = try share(draft?.holdout, field: "dispatch.holdout") ?? 0
        return policy
    }

    private static func share(_ value: Double?, field: String) throws -> Double? {
        guard let value, !(0...1).contains(value) else { return value }
        throw DomainError.invalid(field, "The share \(value) is out of range; give a number from 0 to 1.")
    }
}
