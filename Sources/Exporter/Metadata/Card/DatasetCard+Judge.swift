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
        guard judge.rows + judge.leftOut > 0 else { return [origin.joined(separator: " ")] }
        return [origin, errors(of: judge)].map { $0.joined(separator: " ") }
    }

    private func errors(of judge: JudgedRows) -> [String] {
        var sentences = [judge.warning.map { "**\($0)**" }].compactMap { $0 }
        sentences += judge.badRows(failing: listed(judge.keep.map(Markdown.code)))
        guard judge.problem == nil, let sample = judge.sample else { return sentences }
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
