package import DatasetReader
internal import QuorumCore
internal import TableIO

/// Reads worker weights from a file with the columns `worker` and `weight`.
package enum WorkerWeights {
    /// Returns the weight of each worker in `votes`, by code.
    package static func read(_ path: String, for votes: VoteTable) throws(DatasetError) -> [Double] {
        let table = try DatasetFiles.read(path)
        let columns = RequiredColumns(table: table, path: path)
        let workers = try columns.require("worker").withWholeNumbers
        let weights = try columns.require("weight")
        var weightsByName: [String: Double] = [:]
        for row in 0..<table.rowCount {
            guard let text = weights.text(row), let weight = Double(text), weight.isFinite, weight >= 0 else {
                throw DatasetError(
                    "malformed", path,
                    "row \(row + 1): the weight '\(weights.text(row) ?? "")' must be a number of 0 or more")
            }
            weightsByName[workers.text(row)!] = weight
        }
        var found: [Double] = []
        for code in 0..<Int32(votes.workers.count) {
            guard let weight = weightsByName[votes.worker(code)] else {
                throw DatasetError(
                    "missing_value", path, "worker '\(votes.worker(code))' of \(votes.path) has no weight; add a row")
            }
            found.append(weight)
        }
        return found
    }
}
