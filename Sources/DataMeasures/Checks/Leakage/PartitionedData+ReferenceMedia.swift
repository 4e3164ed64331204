internal import DatasetReader
internal import TableIO

extension PartitionedData {
    /// The number of rows of the reference that show what its columns hold.
    private static let inspectedRows = 20

    /// The gap that arises if both the data and the reference have images or recordings, which are not compared.
    var gapInMediaOfReference: SearchGap? {
        get throws {
            let hasImages =
                try !outline.pictureParts.isEmpty
                && referenceHas(
                    outline.pictureParts.filter { $0.reading == .pictures }.map(\.source), orCell: Self.holdsImage)
            let hasRecordings =
                try outline.hasRecordings
                && referenceHas(
                    [roles.audio?.column].compactMap(\.self), orCell: Self.namesRecording)
            let media = (hasImages ? ["images"] : []) + (hasRecordings ? ["recordings"] : [])
            guard !media.isEmpty else { return nil }
            return SearchGap(
                subject: "copies of the reference's " + media.joined(separator: " and "), cause: .reference)
        }
    }

    /// Returns whether the reference has one of the columns, or a matching cell among its first rows.
    ///
    /// A distributed job goes by the columns alone.
    private func referenceHas(_ columns: [String], orCell matches: ([UInt8]) -> Bool) throws -> Bool {
        if columns.contains(where: { outline.reference?.columnNames.contains($0) == true }) { return true }
        guard let reference = try inMemory?.input.reference else { return false }
        let rows = Array(0..<min(reference.rowCount, Self.inspectedRows))
        return reference.taking(rows, name: reference.name).table.columns.contains { column in
            let cells = column.asText()
            return rows.contains { matches(Array(cells.cell($0))) }
        }
    }

    private static func holdsImage(_ cell: [UInt8]) -> Bool {
        let text = String(decoding: cell, as: UTF8.self)
        return PictureSource.bytes(cell).looksLikeImage || MediaPath.isPicture(text) || text.contains("data:image/")
            || text.contains("\"image_url\"")
    }

    private static func namesRecording(_ cell: [UInt8]) -> Bool {
        Recording.isRecording(String(decoding: cell, as: UTF8.self))
    }
}
