internal import DatasetReader
internal import QuorumCore

extension CleanRules {
    /// Refuses to divide a file whose rows seem torn, unless the settings accept that reading.
    ///
    /// Dividing would scatter the pieces of each row over the splits, where nobody could join them again.
    static func requireWholeRows(_ data: PartitionedData) throws(DatasetError) {
        guard let torn = data.outline.account.tornRows.first else { return }
        let check = ReadingCheck.choices
        let result = [check.result(of: check.outcome(data))].accepting(data.settings.acceptances)[0]
        guard result.findings.contains(where: { $0.kind == ReadingCheck.alternativesKind && $0.isOpen }) else { return }
        throw DatasetError(
            "torn_rows", torn.path,
            "dividing it could scatter the pieces of a row: \(torn.message); if the rows are whole, add their missing "
                + "separators, accept \(check.id) in a settings file, or use \(option: .noSplit)")
    }
}
