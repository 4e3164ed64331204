internal import QuorumCore
public import TableIO

/// Which columns of a dataset are its label, text, ID and so on.
public struct ColumnRoles: Equatable, Codable, Sendable {
    /// A column, and how it got its role.
    public struct Role: Equatable, Codable, Sendable {
        public enum Choice: String, Codable, Sendable {
            case given
            case byName = "by its name"
            case byValues = "by its values"
        }

        public let column: String
        public let choice: Choice

        public init(_ column: String, _ choice: Choice = .given) {
            self.column = column
            self.choice = choice
        }
    }

    public var label: Role?
    public var text: Role?
    /// The expected response to the text, in chat and instruction data.
    public var answer: Role?
    /// The columns that a model is given, those that it should give, and those that are only about the row. An empty
    /// list is detected. A name may also be several names, separated by commas.
    public var input: [String] = []
    public var target: [String] = []
    public var ignored: [String] = []
    /// The shape and the parts of the examples.
    package var schema = ExampleSchema(.table)
    /// The splits that have the label column, but withhold its values.
    package var unlabeledSplits: Set<String> = []
    /// Whether the data is a labeling tool's export in which an item has a row for each of its answers.
    package var rowsAreAnswers = false
    public var id: Role?
    /// Columns that identify rows besides `id`.
    public var otherIDs: [Role] = []
    /// The columns that were taken for identifiers only because their values are opaque codes.
    package var codeColumns: Set<String> = []
    /// Whether `input` holds the fields of a labeling tool's items, which the user has not named.
    package var isInputFromExport = false
    public var groups: [Role]
    /// When each row was created.
    public var time: Role?
    /// Protected attributes, such as sex, for fairness checks.
    public var protected: [Role]
    /// The prefix of the columns with a model's predicted probabilities. Each is named by this prefix and a label.
    public var probabilities: String?
    /// The column with the paths of recordings, or their bytes.
    public var audio: Role?
    /// The column that says which split a row is in.
    public var split: Role?
    /// Whether the text is the annotation, such as a transcript, instead of the input.
    public var textIsAnswer: Bool
    /// Roles that the user disabled by specifying `none`.
    package var disabled: Set<Kind> = []

    /// Specified columns that may be absent, because a rule reports that. Their roles then stay empty.
    package var mayBeAbsent: Set<String> = []

    /// Whether the dataset is one of several subsets, so that one list of input columns must serve them all.
    package private(set) var isOfSubset = false
    /// Whether splits may lack some columns of `input`. The splits are then compared by the others.
    private(set) var allowsPartialInput = false

    /// Returns the roles as they apply to a subset, or to files whose columns a description has changed.
    func adapted(toSubset subset: String, hasEdits: Bool) -> ColumnRoles {
        var roles = self
        roles.isOfSubset = !subset.isEmpty
        roles.allowsPartialInput = roles.isOfSubset || hasEdits
        return roles
    }

    /// The columns of `input` that no split of a subset has.
    package internal(set) var absentInput: [String] = []
    /// The columns of `input` that only some splits have.
    package internal(set) var partialInput: [String] = []

    /// A role whose detection can be disabled.
    package enum Kind: String, Codable, Sendable {
        case label, text, id
    }

    public init(
        label: Role? = nil, text: Role? = nil, id: Role? = nil, groups: [Role] = [], time: Role? = nil,
        protected: [Role] = [], probabilities: String? = nil, audio: Role? = nil, split: Role? = nil,
        textIsAnswer: Bool = false
    ) {
        self.label = label
        self.text = text
        self.id = id
        self.groups = groups
        self.time = time
        self.protected = protected
        self.probabilities = probabilities
        self.audio = audio
        self.split = split
        self.textIsAnswer = textIsAnswer
    }

    /// The columns that the user specified.
    package var specifiedColumns: [String] {
        ([label, text, id, time, audio, split].compactMap { $0 } + groups + protected).filter { $0.choice == .given }
            .map(\.column)
    }

    /// Whether the user named the columns that a model is given.
    package var isInputDeclared: Bool { !input.isEmpty && !isInputFromExport }

    /// The identifier that a copy of a row is most likely to keep. Row numbers are often assigned anew, but codes are not.
    package var recordIdentifier: String? {
        let identifiers = ([id].compactMap(\.self) + otherIDs).map(\.column)
        return identifiers.first(where: codeColumns.contains) ?? identifiers.first
    }

    /// The names in `input`, `target` and `ignored`, both whole and split at commas.
    var listedColumns: [String] {
        (input + target + ignored).flatMap { [$0] + $0.split(separator: ",").map(String.init) }
    }

    /// Whether a column holds predicted probabilities instead of features.
    package func isProbability(_ column: String) -> Bool { probabilities.map { column.hasPrefix($0) } ?? false }

    /// Whether the label is a field inside a column, as `meta.lang` is in `meta`.
    package func containsLabel(_ column: String) -> Bool { label?.column.hasPrefix(column + ".") ?? false }

    /// Checks that the specified columns exist and that the time column is valid.
    ///
    /// - Parameter path: the path to report in errors.
    public func check(_ table: Table, path: String) throws(DatasetError) {
        for name in specifiedColumns where table[name] == nil {
            let columns = table.columns.map(\.name).joined(separator: ", ")
            throw DatasetError(
                "unknown_column", path, "there is no column '\(name, as: .subject)'; the columns are: \(columns)")
        }
        let split = Dataset.Split(name: path, table: table)
        do {
            try checkTimes(in: PartitionedTables(whole: [split], hasReference: false))
        } catch {
            // Nothing else can be thrown, because a local job has no summary to wait for.
            throw error as! DatasetError
        }
    }
}
