// Prints the default report on a dataset. `make demo` runs this program first, because it needs only the modules that
// check data, which compile in under half the time of `quorum`.
import DataMeasures
import Foundation

guard CommandLine.arguments.count == 2 else {
    FileHandle.standardError.write(Data("usage: FirstReport FILE\n".utf8))
    exit(2)
}

do {
    let dataset = try DatasetFiles.load(CommandLine.arguments[1])
    let style = TerminalStyle(descriptor: STDOUT_FILENO, environment: ProcessInfo.processInfo.environment)
    print(Measures.run(dataset, settings: MeasureSettings()).text(style), terminator: "")
} catch {
    FileHandle.standardError.write(Data("error: \(error)\n".utf8))
    exit(2)
}
