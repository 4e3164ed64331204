extension DatasetCard {
    /// The paragraphs on the examples that have a judge's verdict.
    var verdicts: [String] {
        guard let judge = export.judge else { return [] }
        var origin = [
            "The judge \(Markdown.code(judge.model)) labeled \(counted(judge.rows, "example")) of this export, which "
                + "no person had answered. None of them is in validation or test."
        ]
        if !judge.unanswered.isEmpty {
            origin.append(
                "The judge did not answer \(listed(judge.unanswered.map(Markdown.code))), so its examples have no "
                    + "value there.")
        }
        if export.view.subject.pairsTasks {
            origin.append(
                "The figures on the judge count only `chosen`. The judge may also be wrong about `rejected`, and no "
                    + "bound covers that.")
        }
        guard judge.rows + judge.leftOut > 0 else { return [origin.joined(separator: " ")] }
        return [origin, errors(of: judge)].map { $0.joined(separator: " ") }
    }

    private func errors(of judge: JudgedRows) -> [String] {
        var sentences = [judge.warning.map { "**\($0)**" }].compactMap { $0 }
        guard let bad = judge.bad, let sample = judge.sample else { return sentences }
        let keep = judge.keep
        let meaning =
            keep.isEmpty
            ? "their label differs from what people would decide"
            : "people's label would not meet \(listed(keep.map(Markdown.code)))"
        let estimate = "An estimated \(bad) of the judge's examples are bad: \(meaning)."
        if let maxBad = judge.maxBad {
            sentences += [estimate, "With 95% confidence, at most \(maxBad) are bad."]
        } else {
            sentences += [estimate, "That estimate flatters the judge."]
        }
        if let good = judge.goodLeftOut, judge.leftOut > 0 {
            sentences.append(
                "The judge rejected \(counted(judge.leftOut, "example")), of which people would keep about \(good).")
        }
        sentences.append("These figures rest on a random sample of \(counted(sample.labeled, "labeled task")).")
        if case let missing = sample.unlabeled + sample.erased, missing > 0, judge.maxBad != nil {
            sentences.append(
                "The bound counts \(counted(missing, "more task")) of the sample against the judge, for lack of a label."
            )
        }
        if judge.mayKnowLabels {
            sentences.append(
                "The judge is newer than some of the sample's labels, so the figures hold only if it was not tuned on "
                    + "those labels.")
        }
        return sentences
    }
}
