import Consensus
import DatasetReader
import QuorumCore
import ServiceRecords

extension LabelConfig {
    /// Converts the predictions for one item. Of several, the usable one with the highest score counts.
    func outcome(of predictions: [JSONTree], for item: ModelItem) -> ModelOutcome {
        var best: (answer: ModelAnswer, score: Double)?
        var problem: ModelProblem?
        for prediction in predictions {
            do {
                guard let label = try answer(in: prediction, about: item) else { continue }
                let score = (prediction["score"]?.numeral ?? prediction["score"]?.text).flatMap(Double.init)
                // Scores can use any scale, but only probabilities are comparable.
                let answer = ModelAnswer(label: label, score: score.flatMap { (0...1).contains($0) ? $0 : nil })
                let rank = score ?? -.infinity
                if best.map({ rank > $0.score }) ?? true { best = (answer, rank) }
            } catch {
                problem = problem ?? error.problem
            }
        }
        return best.map { .answer($0.answer) } ?? problem.map(ModelOutcome.failed) ?? .empty
    }

    /// - Returns: The answer in its stored form, or nil if the prediction suggests nothing.
    private func answer(in prediction: JSONTree, about item: ModelItem) throws(ModelError) -> String? {
        guard let all = prediction["result"]?.elements else { throw unusable("it has no list \"result\"") }
        if let draft = SegmentDraft.all(of: form).first, let chunk = item.audio {
            return try draft.answer(of: segments(in: all), for: chunk)
        }
        let regions = all.filter { !otherControls.contains($0["from_name"]?.text ?? "") }
        let fields = item.fields(of: form)
        let owners = try owners(of: regions, about: fields)
        let renamed = regions.compactMap { region in
            region["type"]?.text == "relation" ? region : owners[Self.name(of: region)]?.inTermsOfQuestion(region)
        }
        var values: FormAnswer
        do {
            values = try FormResponse(regions: renamed, to: form, about: fields).answer
        } catch {
            throw unusable(error.message.text)
        }
        // To have found nothing is an answer only if answers are lists.
        if controls.count == 1, values.members.isEmpty, case .list = controls[0].question.question.valueType {
            values[controls[0].question] = ["[]"]
        }
        // A backend knows nothing of conditions.
        for question in form.questions {
            values[question] = values[question].enumerated().map {
                values.asks(question, about: $0, of: form, isPartial: true) ? $1 : nil
            }
        }
        guard !values.members.isEmpty else { return nil }
        do {
            let context = AnswerContext(
                text: item.text?.text, metadata: item.content.metadata, pair: item.text?.pair, purpose: .prediction)
            return try form.question(agree: 1).canonical(form.answer(of: values), in: context)
        } catch {
            throw unusable(error.message)
        }
    }

    private static func name(of region: JSONTree) -> String { region["from_name"]?.text ?? region["type"]?.text ?? "" }

    /// The control for each name in the regions. Many backends ignore the configuration and write a fixed name, so that
    /// counts too if only one unanswered control fits.
    private func owners(of regions: [JSONTree], about fields: TaskFields) throws(ModelError) -> [String: Control] {
        let names = Set(regions.map(Self.name))
        var owners = Dictionary(controls.filter { names.contains($0.name) }.map { ($0.name, $0) }) { first, _ in first }
        let strays = regions.filter { owners[Self.name(of: $0)] == nil && $0["type"]?.text != "relation" }
        let open = controls.filter {
            owners[$0.name] == nil && $0.question.each == nil && $0.question.kind != .relations
        }
        var unfit: (answer: ExportedAnswer, kind: TaskKind)?
        for control in open
        where !strays.isEmpty && open.count(where: { $0.question.kind == control.question.kind }) == 1 {
            let kind = control.question.kind
            let text = kind == .span ? TaskFields.text(of: control.question.on.flatMap { fields.values[$0] }) : nil
            let result = LabelStudioResult(strays, of: text.map(SpanLocator.init))
            guard result.misplaced == 0 else { throw unusable("a span does not match the text") }
            let fitting = result.answers.filter {
                owners[$0] == nil && ($1.answer(of: kind) != nil || $1 == .labels([]))
            }.keys
            guard fitting.count < 2 else {
                throw unusable("it answers \(fitting.sorted().joined(separator: " and ")), but not \(control.name)")
            }
            if let name = fitting.first { owners[name] = control }
            unfit = unfit ?? result.answers.min { $0.key < $1.key }.map { ($0.value, kind) }
        }
        guard owners.isEmpty, let first = regions.first else { return owners }
        throw unusable(
            unfit.map { "\($0.answer.vote) does not answer a \($0.kind.rawValue) question" }
                ?? "it has no answer for \(controls.map(\.name).joined(separator: " or ")), but \(first.json)")
    }

    func unusable(_ reason: String) -> ModelError { ModelError(.invalidResponse, detail: reason) }
}

extension LabelConfig.Control {
    /// A region with the name, labels and scale of the question. Nil for a blank text, or a rating without a star.
    fileprivate func inTermsOfQuestion(_ region: JSONTree) -> JSONTree? {
        var (members, value) = (region.members ?? [:], region["value"]?.members ?? [:])
        for key in ["choices", "taxonomy", "labels"] {
            guard let names = LabelStudioResult.names(value[key]) else { continue }
            value[key] = .array(
                names.map {
                    .string(labels[$0] ?? (question.matching.match == .path ? $0.replacing(" / ", with: "/") : $0))
                })
        }
        for key in ["rating", "number"] {
            // A regression model gives fractions.
            guard let number = value[key]?.numeral.flatMap(Double.init).flatMap({ Int32(exactly: $0.rounded()) }) else {
                continue
            }
            let point = Int(number) + (key == "rating" ? starOffset : 0)
            if key == "rating", number == 0, question.scale?.points.contains(point) != true { return nil }
            value[key] = JSONTree(integer: point)
        }
        if region["type"]?.text == "textarea", let texts = LabelStudioResult.names(value["text"]) {
            let words = texts.flatMap { $0.split { $0.isWhitespace || $0 == "\0" } }
            if words.isEmpty { return nil }
            if question.kind == .transcription { value["text"] = .string(words.joined(separator: " ")) }
        }
        (members["from_name"], members["value"]) = (.string(question.name), .object(value))
        return .object(members)
    }
}
