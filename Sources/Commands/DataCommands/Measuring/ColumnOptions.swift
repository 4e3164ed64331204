import ArgumentParser
import DataMeasures
import DatasetReader

/// Options that assign roles to columns and select reference data.
struct ColumnOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Reference data: texts that must not occur in the dataset, such as a benchmark, or columns whose "
                + "distribution it should match, such as last month's data. May be repeated.",
            valueName: "file"))
    var reference: [String] = []

    @Option(
        help: ArgumentHelp(
            "The columns that a model is given, separated by commas. Other columns are then not compared.",
            valueName: "columns"))
    var input: [String] = []

    @Option(help: ArgumentHelp("The columns that a model should give, separated by commas.", valueName: "columns"))
    var target: [String] = []

    @Option(
        help: ArgumentHelp(
            "Metadata columns, separated by commas. They are neither compared nor used as features.",
            valueName: "columns"))
    var ignore: [String] = []

    @Option(
        help: ArgumentHelp(
            "The column with each row's split, if all splits are in one file.", valueName: "column"))
    var split: String?

    @Option(help: ArgumentHelp("The label column.", valueName: "column"))
    var label: String?

    @Option(help: ArgumentHelp("The text column; rows are then compared only by this column.", valueName: "column"))
    var text: String?

    @Option(help: ArgumentHelp("The column that identifies rows; it is not compared.", valueName: "column"))
    var id: String?

    @Option(
        help: ArgumentHelp(
            "A column that must not cross splits, such as the speaker; may be repeated.",
            valueName: "column"))
    var group: [String] = []

    @Option(
        help: ArgumentHelp(
            "The timestamp column; training rows must not be later than those of other splits.",
            valueName: "column"))
    var time: String?

    @Option(
        help: ArgumentHelp(
            "A column with a protected attribute, such as sex; may be repeated.",
            valueName: "column"))
    var protected: [String] = []

    @Option(
        help: ArgumentHelp(
            "The column with recordings, or with their paths relative to the data file.",
            valueName: "column"))
    var audio: String?

    @Option(
        help: ArgumentHelp(
            "The prefix of the columns with a model's class probabilities, each named PREFIX plus a label.",
            valueName: "prefix"))
    var probabilities: String?

    /// Only a settings file gives these.
    @Option(help: .private)
    var mayBeAbsent: [String] = []

    var roles: ColumnRoles {
        var roles = ColumnRoles(
            label: label.map { ColumnRoles.Role($0) }, text: text.map { ColumnRoles.Role($0) },
            id: id.map { ColumnRoles.Role($0) }, groups: group.map { ColumnRoles.Role($0) },
            time: time.map { ColumnRoles.Role($0) }, protected: protected.map { ColumnRoles.Role($0) },
            probabilities: probabilities, audio: audio.map { ColumnRoles.Role($0) },
            split: split.map { ColumnRoles.Role($0) })
        (roles.input, roles.target, roles.ignored) = (input, target, ignore)
        roles.mayBeAbsent = Set(mayBeAbsent)
        return roles
    }
}
