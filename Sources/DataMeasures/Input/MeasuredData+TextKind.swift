internal import DatasetReader

extension MeasuredData {
    func computeTextIsProse() -> Bool {
        guard let text = roles.text, hasColumn(text.column) else { return false }
        return text.choice == .given || textSample([trainingSplit], maxTexts: TextSample.sizeForProse).isProse
    }

    /// The reason to skip a check that needs prose, or nil if the dataset has prose.
    var reasonForNoProse: String? { reasonForNoProse { textIsProse } }
}
