internal import DatasetReader

extension MeasuredData {
    func computeTextIsProse() -> Bool {
        guard let text = roles.text, hasColumn(text.column) else { return false }
        return text.choice == .given || textSample([trainingSplit], maxTexts: TextSample.sizeForProse).isProse
    }

    var outcomeWithoutProse: CheckOutcome? { outcomeWithoutProse { textIsProse } }
}
