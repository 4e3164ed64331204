extension MeasureCommand {
    /// What `quorum measure -h` prints. It fits a terminal of 80 columns and 24 lines.
    static let shortHelp = """
        Check a dataset for duplicates, leakage, contamination and label errors.

        EXAMPLES:
          quorum measure data.csv --label y
          quorum measure --train train.parquet --test test.parquet --html report.html
          quorum measure data/ --compare baseline.json --fail-on new

        COMMON OPTIONS:
          --train, --test <files>  The files of a split; also --validation.
          --label <column>         The label column (default: inferred).
          --text <column>          Compare rows only by this column.
          --group <column>         A column that must not cross splits, such as a user.
          --settings <file>        Files, roles and rules, as quorum init writes them.
          --subset <glob>          Measure only these subsets of a folder.
          --checks <list>          Run only these checks or families, such as leakage.
          --html, --json <file>    Write the report to a file.
          --rows <dir>             List all flagged rows as CSV files.
          --write-baseline <file>  Write a baseline for --compare.
          --compare <file>         Show what changed since a baseline or report.
          --fail-on <list>         When to exit with 1: fail, warn, new or checks.

        Exits with 0 if nothing failed, 1 if the data fails, and 2 after an error.
        See 'quorum measure --help' for all options, and 'quorum clean' to repair data.
        """

    /// ArgumentParser treats `-h` and `--help` alike.
    static func asksForShortHelp(_ arguments: [String]) -> Bool {
        guard arguments.first == "measure" else { return false }
        let options = arguments.prefix { $0 != "--" }
        return options.contains("-h") && !options.contains("--help")
    }
}
