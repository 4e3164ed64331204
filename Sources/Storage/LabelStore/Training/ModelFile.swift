internal import MediaStorage
internal import QuorumCore
package import ServiceRecords

/// A file of a trained model, as it was stored.
package struct ModelFile: Sendable, Hashable {
    /// The file that is stored last, so that it marks a model as complete.
    package static let lastName = "config.json"

    package let name: String
    package let bytes: Int64
    package let sha256: String

    package init(name: String, bytes: Int64, sha256: String) {
        self.name = name
        self.bytes = bytes
        self.sha256 = sha256
    }
}

extension ModelFile: RowRecord {
    /// Columns of `model_file`.
    static let columns: ColumnList = "name, bytes, sha256"

    init(row: inout Row) throws(StoreError) {
        try self.init(name: row.next(), bytes: row.next(), sha256: row.next())
    }
}

extension TrainingStore {
    /// The files of a model by name. A model from a release that did not record them has none.
    package func files(of job: JobID) async throws(StoreError) -> [ModelFile] {
        try await read { (db) throws(StoreError) in try db.modelFiles(of: job) }
    }

    /// The trainings of all projects whose models have no recorded files.
    package func withUnrecordedFiles() async throws(StoreError) -> [Training] {
        try await readAll(
            "\(Training.select) WHERE \(Training.hasModel) AND j.id NOT IN (SELECT job FROM model_file) ORDER BY j.id")
    }

    /// Records the files of such a model as they are now.
    package func record(_ files: [ModelFile], of job: JobID) async throws(StoreError) {
        try await write { (db) throws(StoreError) in try db.record(files, of: job) }
    }
}

extension Connection {
    func record(_ files: [ModelFile], of job: JobID) throws(StoreError) {
        for file in files {
            try run(
                "INSERT INTO model_file (job, \(ModelFile.columns)) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING",
                job, file.name, file.bytes, file.sha256)
        }
    }

    /// The folders of the models that exist, and of those that may be being stored.
    func modelFolders() throws(StoreError) -> [String] {
        try all("\(Training.select) WHERE j.state IN ('running', 'done') AND n.removed IS NULL")
            .decodeAll(Training.self).map { MediaKey.model(of: $0.job) + "/" }
    }

    func recordedModelFiles() throws(StoreError) -> [RecordedFile] {
        var recorded: [RecordedFile] = []
        for training in try all("\(Training.select) WHERE \(Training.hasModel) ORDER BY j.id").decodeAll(Training.self)
        {
            let folder = MediaKey.model(of: training.job)
            recorded += try modelFiles(of: training.job.id).map {
                RecordedFile(key: "\(folder)/\($0.name)", sha256: $0.sha256, bytes: $0.bytes)
            }
        }
        return recorded
    }

    fileprivate func modelFiles(of job: JobID) throws(StoreError) -> [ModelFile] {
        try all("SELECT \(ModelFile.columns) FROM model_file WHERE job = $1", job).decodeAll(ModelFile.self)
            .sorted { $0.name < $1.name }
    }
}
