import ArgumentParser
import CommandSupport
import DataMeasures
import DatasetReader
import TableIO

/// The option that names a settings file. The file is never looked for, so that data cannot bring its own gate.
struct SettingsOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "A YAML file with the dataset's splits, roles, rules and accepted findings, as quorum init writes it. "
                + "Options override it.", valueName: "file"))
    var settings: String?

    /// For programs that write the file to a temporary folder.
    @Option(help: .private)
    var settingsFolder: String?

    func read() throws -> SettingsFile? {
        try settings.map { try SettingsFile(contentsOf: $0, folder: settingsFolder) }
    }
}

// Each group of options takes from the file what the command line has left open.

extension DataOptions {
    mutating func fill(from settings: SettingsFile, hasSplits: Bool) {
        if !frozen.isSpecified { columns.fill(from: settings, hasSplits: hasSplits) }
        files.fill(from: settings)
        exactLabels = exactLabels || settings.reading.exactLabels
        audioRoot = audioRoot ?? settings.reading.audioRoot
    }
}

extension ColumnOptions {
    /// - Parameter hasSplits: Whether files define the splits, so that no column can.
    mutating func fill(from settings: SettingsFile, hasSplits: Bool) {
        let roles = settings.roles.overridden(by: roles, hasSplits: hasSplits)
        label = roles.label?.column
        text = roles.text?.column
        id = roles.id?.column
        time = roles.time?.column
        audio = roles.audio?.column
        split = roles.split?.column
        probabilities = roles.probabilities
        group = roles.groups.map(\.column)
        protected = roles.protected.map(\.column)
        input = roles.input
        target = roles.target
        ignore = roles.ignored
        mayBeAbsent = roles.mayBeAbsent.sorted()
        if reference.isEmpty { reference = settings.references }
    }
}

extension FileOptions {
    mutating func fill(from settings: SettingsFile) {
        let tables = settings.reading.tables
        header = header ?? tables.hasHeader
        separator = separator ?? tables.separator
        encoding = encoding ?? tables.encoding
        sheet = sheet ?? tables.sheet
    }
}
