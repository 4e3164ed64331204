internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

extension PartitionedData {
    /// Cleans the data, and writes the rows that are dropped or moved to the channel `changes`, as CSV.
    func writeChanges(_ options: CleanOptions, keeping accepted: AcceptedFindings, listingAllRows: Bool) throws {
        let rules = try CleanRules(self, options: options, accepted: accepted)
        let cleaning = Cleaning(data: self, rules: rules)
        let outcomes = try cleaning.run()
        let names = splits.map(\.name)
        func csv(_ outcomes: Cleaning.Outcomes) -> [UInt8]? {
            var lines: [UInt8] = []
            outcomes.forEachRow { row, outcome in
                guard listingAllRows || outcome.cause != nil else { return }
                lines.appendDecimal(Int64(row.part))
                lines.append(UInt8(ascii: ","))
                lines.appendDecimal(Int64(row.inputRow))
                lines.appendNextField(names[row.address.table])
                lines.appendNextField(outcome.to.map { rules.outputs[$0] })
                lines.appendNextField(outcome.cause?.explanation)
                lines.append(UInt8(ascii: "\n"))
            }
            return lines.isEmpty ? nil : Array("part,row,split,to,reason\n".utf8) + lines
        }
        _ = try together({ try cleaning.limitLoss(outcomes) }, { try outcomes.write(channel: "changes", csv) })
    }
}

extension [UInt8] {
    fileprivate mutating func appendNextField(_ field: String?) {
        append(UInt8(ascii: ","))
        guard var field else { return }
        field.withUTF8 { appendCSVField(UnsafeRawBufferPointer($0)) }
    }
}
