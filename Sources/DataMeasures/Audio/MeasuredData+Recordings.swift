internal import DatasetReader

extension MeasuredData {
    /// Returns the outcome of a check that has no decoded recording to look at.
    ///
    /// The outcome has a gap if the rows name recordings.
    func outcomeWithoutRecordings(of check: some Check) -> CheckOutcome {
        let isUndecoded = outline.hasRecordings ? recordings?.failures.isEmpty != true : input.recordingsNote != nil
        guard isUndecoded, check.needs.allSatisfy({ $0 == .recordings || !lacks($0) }) else {
            let isMissing = !outline.hasRecordings && input.recordingsNote == nil
            return isMissing ? .missingInput(.recordings) : .skipped(reasonForNoRecordings)
        }
        let subject = check.likeness == nil ? check.problemTitle.lowercased() : RecordingGroups.subject
        return .omitted(reasonForNoRecordings, SearchGap(subject: subject, cause: .notDecoded))
    }
}
