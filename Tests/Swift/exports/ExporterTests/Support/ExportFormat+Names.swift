@testable import Exporter

extension ExportFormat {
    static let parquet = ExportFormat(ParquetFormat.self)
    static let webdataset = ExportFormat(WebDatasetFormat.self)
    static let jsonl = ExportFormat(JSONLinesFormat.self)
}
