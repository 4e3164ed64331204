internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

extension DatasetCard {
    /// The paragraphs on how the labels were decided.
    var labeling: [String] {
        var paragraphs = [decisions] + export.accepted.map(promise) + verdicts
        if let warning = export.version.testOrigin?.warning { paragraphs.append(warning.text) }
        if export.version.testOrigin == .sample {
            paragraphs.append(
                "Validation and test are a random sample of the tasks, which people labeled without a model.")
            if export.view.questions.contains(where: { $0.earlierTasks == .blank }) {
                paragraphs.append(
                    "For a question that is blank in earlier tasks, the rows that have a value are no random sample.")
            }
        }
        if export.omittedModelLabels > 0 {
            paragraphs.append(
                "The version leaves out \(counted(export.omittedModelLabels, "task")) that would have brought a "
                    + "model's label into validation or test.")
        }
        if survey.deciders[.people] != nil {
            paragraphs.append(
                "Each task received up to \(counted(project.policy.max, "answer")) (quorum policy \(project.policy)). "
                    + (export.view.namesQuestions
                        ? "Each question was voted on separately."
                        : settlementRule(of: project.questions[0], under: project.policy)))
        }
        if export.view.namesQuestions { paragraphs += questions(of: export.view) + parts(of: export.view) }
        if export.answers.count > 0, survey.answered > 0 {
            paragraphs += [annotators, agreement]
            if export.measures.omitsAgreement {
                paragraphs.append(
                    "This card gives no agreement coefficient, such as Krippendorff's alpha, because it would mislead "
                        + "on rows that were chosen by their labels. The version's report measures agreement on all rows."
                )
            }
        }
        if export.measures.countsUnsettledTasks {
            paragraphs.append(
                "The version leaves out the tasks that were not settled. The agreement coefficients include their answers."
            )
        } else if export.version.contestedCount > 0 {
            paragraphs.append(
                "The version leaves out \(counted(export.version.contestedCount, "contested task")), so agreement "
                    + "among all tasks is lower than this card says.")
        }
        if !project.guidelines.allSatisfy(\.isWhitespace) {
            paragraphs += ["The annotation guidelines were:", Markdown.blockQuote(project.guidelines)]
        }
        return paragraphs
    }

    private func parts(of view: FormView) -> [String] {
        if view.splitsRanking { return ["Each example is a pair from a ranking, with the votes on that pair."] }
        var notes = view.question?.each == nil ? [] : ["Each example is one segment, which others may overlap."]
        if view.describedQuestions.contains(where: { $0.kind == .segments && !$0.hasLabels }) {
            notes.append(
                "Speakers were told apart only within each task, so one person may have several names, "
                    + "and may be heard in several splits.")
        }
        return notes
    }

    private func questions(of view: FormView) -> [String] {
        let rows = view.describedQuestions.map { question -> [String] in
            let conditions = question.when.sorted { $0.key < $1.key }.map {
                "if \(Markdown.code($0.key)) is one of \(Markdown.codeList($0.value))"
            }
            return [
                Markdown.code(question.name), Markdown.escaped(question.wording.question),
                (conditions.isEmpty ? "always" : listed(conditions)) + (question.isOptional ? "; optional" : "")
                    + (question.earlierTasks == .blank ? "; added later, and blank in earlier tasks" : "")
                    + (question.isRetired ? "; retired, and blank in later tasks" : ""),
                question.isVoted ? settlementRule(of: question, under: view.whole.policy) : "Nobody voted on it.",
            ]
        }
        let table = Markdown.table(["question", "wording", "asked", "rule"], rows)
        let verified = view.form.questions.filter { $0.matching.match == .verify }.map { Markdown.code($0.name) }
        guard !verified.isEmpty else { return [table] }
        return [
            table,
            "The texts of \(listed(verified)) were not written blind: annotators saw the earlier texts, and accepted "
                + "one or wrote their own. Their support counts approvals, and not independent answers.",
        ]
    }

    private func promise(_ labels: AcceptedLabels) -> String {
        let origin =
            "The model \(Markdown.code(labels.model)) gave \(counted(labels.count, "label")) of this version, with scores "
            + "from \(rounded(labels.threshold, places: 4))."
        guard let terms = labels.terms else { return origin + " No error rate is promised for them." }
        return origin
            + " With 95% confidence, at most \(min(terms.maxErrors, labels.count)) of them differ from what people would "
            + "decide. The error budget was \(percent(terms.budget)) of the project's \(counted(terms.projectTasks, "task")), "
            + "and the bound rests on a random sample of \(counted(terms.sampleSize, "task"))"
            + (terms.isDeclared ? ", from which a manager stated that the model had not learned." : ".")
    }

    private var decisions: String {
        let origins = [
            export.judge == nil || !export.accepted.isEmpty ? "an accepted model prediction" : nil,
            export.judge == nil ? nil : "a judge's verdict",
        ]
        let names: [(LabelSource, String)] = [
            (.people, "annotator consensus"), (.expert, "a reviewer's decision"),
            (.model, origins.compactMap { $0 }.joined(separator: ", or ")), (.gold, "the known answer of a gold task"),
        ]
        let rows = names.compactMap { decider, name -> [String]? in
            survey.deciders[decider].map { [name, "\($0)", percent(Double($0) / Double(survey.rows))] }
        }
        return Markdown.table(["label source", "examples", "share"], rows, numeric: 1..<3)
    }

    private var annotators: String {
        let answers = export.answers
        let exception = export.view.form.showsDrafts ? ", except for those texts" : ""
        let independence =
            answers.blind == answers.count
            ? "They did not see each other's answers\(exception)."
            : "For \(answers.count - answers.blind) of these, the annotator may have seen other answers first."
        return "\(counted(answers.annotators, "annotator")) gave \(counted(answers.count, "answer")). \(independence)"
    }

    private var agreement: String {
        let target =
            switch project.policy.match {
            case .word: "its least supported word"
            case .label: "its least supported label"
            case .median: "its rating"
            case .overlap: "its least supported span"
            default: export.view.question == nil ? "its least supported question" : "its label"
            }
        let unanimous = percent(Double(survey.unanimous) / Double(survey.answered))
        let examples = survey.answered == survey.rows ? "the examples" : "the examples that have answers"
        return "On average, \(percent(survey.meanAgreement)) of an example's answers agree with \(target). "
            + "Agreement is unanimous for \(unanimous) of \(examples)."
    }

    private func settlementRule(of question: QuestionSettings, under whole: QuorumPolicy) -> String {
        let matching = question.matching
        let normalisation = normalisation(of: question)
        let policy = QuorumPolicy(clampingAgree: question.agree ?? whole.agree, max: whole.max, matching: matching)
        let votes = counted(policy.agree, "vote")
        let resemblance =
            matching.similarity > 0
            ? " The result also needed a similarity (F1) of \(matching.similarity) to \(counted(policy.agree, "answer"))."
            : ""
        return switch policy.match {
        case .frame:
            (question.labels.isEmpty ? "Speakers were matched between answers. " : "")
                + "It was settled once every 10 ms of every track had \(votes) for or against it, except for up to "
                + "\(matching.collar) ms at an edge.\(resemblance)"
        case .pair:
            "Every preference between options of different tiers had \(votes). "
                + (matching.allowsTies
                    ? "Within a tier, options were tied or found no order." : "Ties were not allowed.")
        case .link: "It was settled once every link had \(votes) for or against it.\(resemblance)"
        case .path: "It was settled on the deepest labels with \(votes). An answer also voted for their ancestors."
        case .word: "It was settled once every word had \(votes).\(normalisation)"
        case .label: "It was settled once every label had \(votes) for or against it."
        case .median:
            "It was settled at the median of \(counted(policy.agree, "rating")) at most "
                + "\(counted(policy.tolerance, "point")) apart."
        case .overlap:
            "It was settled once every span had \(votes) for or against it. Spans match if they have the same label "
                + "and an intersection over union of at least \(policy.overlap).\(resemblance)"
        default: "It was settled once one answer had \(votes).\(normalisation)"
        }
    }

    /// A sentence with a leading space; empty unless answers are transcripts.
    private func normalisation(of question: QuestionSettings) -> String {
        guard question.hasWords else { return "" }
        let rules: [(TextNormalisation, String)] = [
            (.ignoresCase, "case"), (.ignoresPunctuation, "punctuation"), (.foldsWhiteSpace, "white space"),
            (.foldsSpelling, "spelling variants"), (.foldsCompatibility, "Unicode compatibility forms"),
            (.foldsHomoglyphs, "homoglyphs"), (.spellsNumerals, "how numbers are written"),
            (.ignoresFillers, "filler words"),
        ]
        let ignored = rules.filter { question.matching.normalisation.contains($0.0) }.map(\.1)
        let noun = question.kind == .transcription ? "Transcripts" : "Texts"
        return " \(noun) were compared \(ignored.isEmpty ? "exactly" : "ignoring \(listed(ignored))")."
    }
}

extension FormView {
    /// The questions, with the segments that they are about or the words of those.
    fileprivate var describedQuestions: [QuestionSettings] {
        question.map { [form.segments(of: $0), $0, words].compactMap { $0 } } ?? form.questions
    }
}
