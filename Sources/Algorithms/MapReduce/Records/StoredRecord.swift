internal import FoundationEssentials

/// A record in a file. Its content is read only when it is decoded.
struct StoredRecord {
    let record: Record
    let path: String
    private let frame: Frame

    /// Finds records in files, and in the files of folders, and sorts them by task.
    ///
    /// - Throws: If a file holds anything but records of the plan's job, or of the jobs that it follows.
    static func all(in paths: [String], of plan: Plan, where isWanted: (Record) -> Bool) throws -> [StoredRecord] {
        var found: [StoredRecord] = []
        for path in paths.flatMap(files) {
            let file = try FramedFile(path)
            var offset = 0
            while let frame = try file.frame(at: offset) {
                guard let record = Record(header: frame.header), plan.isInSeries(with: record.job) else {
                    throw MapReduceError(
                        .badRecords, path: path,
                        "these are not records of this job; keep each job's records in a folder of their own")
                }
                if record.job == plan.job, isWanted(record) {
                    found.append(StoredRecord(record: record, path: path, frame: frame))
                }
                offset = frame.content.upperBound
            }
        }
        return found.sorted { $0.record.task < $1.record.task }
    }

    func decode<Value: Decodable>(_ type: Value.Type) throws -> Value { try FramedFile(path).decode(type, in: frame) }

    /// Hidden files are skipped, because other tasks may still be writing them.
    private static func files(_ path: String) -> [String] {
        guard let names = try? FileManager.default.contentsOfDirectory(atPath: path) else { return [path] }
        return names.filter { !$0.hasPrefix(".") }.sorted().map { path + "/" + $0 }
    }
}
