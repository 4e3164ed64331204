import Consensus
import QuorumCore
import Testing

/// The laws of the quorum on forms, on seeded random forms and answers.
@Suite struct FormQuorumTests {
    private static let metadata = #"{"items":["one two","three four"]}"#

    private struct Draw {
        var dice: SplitMix64

        mutating func pick<Value>(_ values: [Value]) -> Value { values[Int.random(in: values.indices, using: &dice)] }

        mutating func policy(_ matching: Matching = Matching()) -> QuorumPolicy {
            let agree = pick([1, 2, 2, 3])
            return QuorumPolicy(clampingAgree: agree, max: agree + pick([0, 1, 2, 4]), matching: matching)
        }

        mutating func question(_ name: String) -> QuestionSettings {
            let kind: TaskKind = pick([
                .classification, .multilabel, .rating, .span, .text, .transcription, .segments, .ranking, .relations,
            ])
            var matching = Matching()
            matching.match = pick(kind.matches.filter { $0 != .unvoted } + (kind.isChoice ? [.path] : []))
            matching.similarity = matching.hasSimilarity ? pick([0, 0.7]) : 0
            matching.isTransitive = kind == .relations && pick([true, false])
            matching.tolerance = matching.match == .median ? pick([0, 1]) : 0
            var question = QuestionSettings(
                name: name, kind: kind,
                labels: kind == .segments ? [] : kind.hasLabels || kind == .ranking ? ["1", "2", "1/1"] : [],
                scale: kind == .rating ? .default : nil, matching: matching)
            question.on = kind == .span ? "text" : kind == .relations ? "items" : nil
            return question
        }

        mutating func form(maxAnswers: Int) -> Form {
            var form = Form(fields: [FormField("text", .text), FormField("items", .text, isList: true)], questions: [])
            for number in 0..<pick([2, 3, 5]) {
                var question = question("q\(number)")
                question.isOptional = pick([true, false, false])
                question.agree = pick([nil, nil, nil, 1, maxAnswers])
                let spans = form.questions.filter { $0.question is any RegionQuestion && $0.each == nil }.map(\.name)
                if question.kind == .relations {
                    question.on = spans.last ?? "items"
                } else if question.kind != .segments {
                    question.each = pick([nil, nil, "items"] + spans + spans)
                }
                let parents = form.questions.filter {
                    ($0.hasLabels || $0.scale != nil) && [nil, question.each].contains($0.each)
                }
                if let parent = pick([nil] + parents) { question.when[parent.name] = ["1"] }
                form.questions.append(question)
            }
            return form
        }

        mutating func value(for question: QuestionSettings, ends: Int) -> String {
            switch question.kind {
            case .multilabel: return CanonicalAnswer.text(labels: pick([["1"], ["1"], ["1", "2"], ["2"], []]))
            case .rating: return pick(["1", "1", "1", "2", "4"])
            case .ranking: return pick([#"[["1"],["2"],["1/1"]]"#, #"[["1"],["2","1/1"]]"#, #"[["2"],["1/1"],["1"]]"#])
            case .relations:
                return ends < 2 ? "[]" : pick(["[]"] + [1, ends - 1].map { #"[{"from":0,"label":"1","to":\#($0)}]"# })
            case .segments:
                let turns = [0, 1000, 2000].map {
                    #"{"end":\#($0 + pick([300, 1000, 1000, 2500])),"speaker":"\#(pick(["A", "A", "A", "B"]))","start":\#($0)}"#
                }
                return "[\(turns.suffix(pick([0, 2, 3, 3, 3])).joined(separator: ","))]"
            case .text, .transcription: return pick(["a b c", "a b c", "x b c", "a b y"])
            case .span:
                let spans = [0, 8].map {
                    LabeledSpan(start: $0, end: $0 + pick([2, 4, 6]), label: pick(["1", "1", "2"]))
                }
                return CanonicalAnswer.text(spans: Array(spans.suffix(pick([0, 1, 2, 2]))))
            default: return pick(["1", "1", "1", "2", "1/1"])
            }
        }

        mutating func answer(to form: Form) -> String {
            var answer = FormAnswer()
            for question in form.questions {
                let count = question.each.map { $0 == "items" ? 2 : answer.members[$0]?.elements?.count ?? 0 } ?? 1
                let ends = question.on.flatMap { answer.members[$0]?.elements?.count } ?? 2
                answer[question] = (0..<count).map {
                    let isSkipped = question.isOptional && pick([true, false, false])
                    return answer.asks(question, about: $0, of: form) && !isSkipped
                        ? value(for: question, ends: ends) : nil
                }
            }
            return answer.json
        }
    }

    @Test func aFormOfOneQuestionDecidesLikeThatQuestion() {
        for seed in 0..<500 as Range<UInt64> {
            var draw = Draw(dice: SplitMix64(seed: seed))
            let settings = draw.question("q")
            let policy = draw.policy(settings.matching)
            let bare = Form(asking: settings)
            let form = FormQuestion(Form(fields: bare.fields, questions: bare.questions), agree: policy.agree)
            let answers = (0..<draw.pick(Array(1...policy.max))).map { _ in draw.answer(to: form.form) }
            let values = answers.compactMap { FormAnswer($0)[settings, 0] }
            let whole = form.replay(answers.map { ($0, form.key(of: $0)) }, policy: policy, openPrefix: 0)
            let own = settings.question.replay(
                values.map { ($0, settings.question.key(of: $0)) }, policy: policy, openPrefix: 0)
            #expect(whole.votes == own.votes, "seed \(seed)")
            let expected = own.decision.label.map(settings.question.valueType.value)
            #expect(whole.decision.label.flatMap { FormAnswer($0).members["q"] } == expected, "seed \(seed)")
            if own.decision.label == nil { #expect(whole.decision.outcome == own.decision.outcome, "seed \(seed)") }
        }
    }

    @Test func noTaskSettlesInFewerAnswersThanItWantedAndLaterOnesChangeNothing() throws {
        var (settled, contested) = (0, 0)
        for seed in 0..<2000 as Range<UInt64> {
            var draw = Draw(dice: SplitMix64(seed: seed))
            let policy = draw.policy()
            let question = FormQuestion(draw.form(maxAnswers: policy.max), agree: policy.agree)
            #expect(Form(json: question.form.json) == question.form, "seed \(seed)")
            let context = AnswerContext(text: "some words to mark", metadata: Self.metadata)
            let answers = try (0..<policy.max).map { _ in
                let answer = try question.canonical(draw.answer(to: question.form), in: context)
                return (answer, question.key(of: answer))
            }
            let decisions = (0...policy.max).map { question.decide(Array(answers.prefix($0)), policy: policy) }
            let wanted = decisions.map { if case .open(let wanted) = $0.outcome { wanted } else { 0 } }
            let votes = try #require(wanted.firstIndex(of: 0), "seed \(seed)")
            #expect(decisions[votes...].allSatisfy { $0 == decisions[votes] }, "seed \(seed)")
            let limit = decisions[votes].label == nil ? policy.max : votes
            #expect((0..<votes).allSatisfy { $0 + wanted[$0] <= limit }, "seed \(seed)")
            if let label = decisions[votes].label {
                #expect(try question.canonical(label, in: context) == label, "seed \(seed)")
                settled += 1
            } else {
                contested += 1
            }
        }
        #expect(settled > 300 && contested > 300)
    }
}
