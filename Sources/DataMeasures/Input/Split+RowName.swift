internal import DatasetReader
internal import QuorumCore

extension Dataset.Split {
    /// Returns a row's location for a finding's statement, such as `test row 17`, counted from 1.
    func rowName(_ row: Int) -> Message { "\(file(row) ?? name) row \(fileRow(row) + 1)" }
}
