internal import QuorumCore
package import TableIO

extension DetectedVotes {
    /// The labels with variant spellings merged and integers normalised (`1.0` and `1,0` become `1`), plus notes on the
    /// changes.
    package func labels() -> (column: Column, notes: [String]) {
        let original = table[columns.label]!
        var labelTable = Table(columns: [original])
        labelTable.separator = table.separator
        let values = NormalisedValues([labelTable], threads: 1)
        // An empty answer is kept among text labels, but is missing among numbers.
        let numbers = values.columns[0][original.name].flatMap { column in
            column.isNumeric || NumberColumn(column) != nil ? column : nil
        }
        let column = (numbers ?? original).withWholeNumbers
        let spellings = LabelSpellings([column])
        var notes = spellings.merged.isEmpty ? [] : [spellings.note(column: column.name)]
        if numbers != nil, let note = Self.noteOnLostZeros(from: original, in: column) { notes.append(note) }
        return (spellings.applied(to: [column])[0], values.notes + notes)
    }

    /// `3.10` may be a version or a section, which is another class than `3.1`.
    private static func noteOnLostZeros(from original: Column, in numbers: Column) -> String? {
        for row in 0..<original.count {
            guard let cell = original.text(row), cell.utf8.last == UInt8(ascii: "0"), let value = Double(cell),
                value != value.rounded(), let number = numbers.text(row), number != cell
            else { continue }
            return "labels in '\(original.name)' were read as numbers, such as '\(cell)' as '\(number)'; "
                + "\(option: .exactLabels) keeps them as they are"
        }
        return nil
    }
}
