internal import DatasetReader

/// What a report shows of a row.
struct RowDescription: Codable {
    /// The fields that locate and identify the row in an example. Empty for a row of the reference.
    let example: [ReportValue.Member]
    /// The location as one value: a number, or an object if the split has several files.
    let location: ReportValue

    /// The excerpt that the example shows.
    var text: String { ReportValue.object(example)["text"]?.stringValue ?? "" }

    init(_ data: MeasuredData, table: Int, row: Int) {
        example = table < data.splits.count ? data.example(split: table, row: row) : []
        location = data.input[table: table].reportedLocation(of: row)
    }
}
