import CommandSupport
import DataMeasures
import DatasetReader
import QuorumCore

extension MeasureCommand {
    /// Measures each subset by itself.
    func measureSubsets(of source: DataSource, _ run: Run) async throws {
        var source = source
        source.collection.account.markAsUsed(otherInputs(run.file))
        let settings = try checks.settings(memory: memory.bytes, file: try run.file?.settings(ofSubset: ""))
        var report = try await surveySubsets(of: source, settings: settings, status: run.status) { input, index in
            let own = try await self.settings(
                for: input, file: try source.settings(ofSubset: index), status: .silent, service: run.service)
            let subset = source.collection.subsets[index].subset
            let rowFolder = try run.rowFolder?.folder(ofSubset: subset).namingFiles(of: input)
            let report = try Measures.run(input, settings: own, writingRowsTo: rowFolder) { _, _, _ in }
            try rowFolder?.publish()
            return report
        }
        report.repairCommand = repairCommand(report.repairOptions, mayDivide: false)
        if Surface.current == .command {
            report.measureCommand = data.command(
                "measure", settings: described.settings, vectorColumn: embedding.column)
        }
        let update = try output.write(&report, gate: run.gate)
        try run.rowFolder?.publish()
        if !run.isSilent { output.printSummary(report, update: update, alsoWritten: rows) }
        try finish(report, run)
    }
}
