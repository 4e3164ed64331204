package import LabelStore
package import QuorumCore
package import ServiceRecords

/// A dataset from elsewhere that a user checks in the browser. `DataCheckFolders` keeps it.
package struct DataCheck: Codable, Sendable {
    package typealias ID = Identifier<DataCheck>

    package struct File: Codable, Sendable {
        /// The file's name.
        package let name: String
        /// Its size.
        package let bytes: Int64
        /// Its path in the archive that it came in.
        package let path: String?

        package init(name: String, bytes: Int64, path: String? = nil) {
            self.name = name
            self.bytes = bytes
            self.path = path
        }
    }

    /// What the step that unpacks an archive has found.
    package struct Unpacked: Codable, Sendable {
        /// Their names are their paths.
        package let members: [File]
        /// Whether some can be read as a dataset, even if they are not named like tables.
        package let hasData: Bool

        package init(members: [File], hasData: Bool) {
            self.members = members
            self.hasData = hasData
        }
    }

    /// How the files are read and cleaned.
    package struct Settings: Codable, Sendable {
        package struct Member: Codable, Sendable {
            /// The name of an uploaded file.
            package let name: String
            /// The split that it belongs to.
            package let split: Split
        }

        /// The files to check, each with its split. A single file is divided by its split column, if it has one.
        /// Without this list, all uploads are read as one folder, as `quorum measure` reads it.
        package let files: [Member]?
        /// The text of a settings file that describes that folder. It replaces the text of `settings_file`.
        package let description: String?
        /// The name of the only subset to check, or a glob for several.
        package let subset: String?
        /// The column of labels. It is detected if not given, and `none` uses no column.
        package let label: String?
        /// The only column to compare rows by, or `none`. Otherwise the input is detected.
        package let text: String?
        /// The columns that a model gets, in place of `text`.
        package let input: [String]?
        /// The columns that a model should produce, apart from the label.
        package let target: [String]?
        /// The column that identifies rows, or `none`. It is detected if not given.
        package let id: String?
        /// A column whose values must not cross splits. It is detected if not given.
        package let group: String?
        /// The columns that a model does not get.
        package let ignore: [String]?
        /// The name of an uploaded YAML file with rules and accepted findings. If it names splits, they replace `files`.
        package let settingsFile: String?
        /// Whether cleaning drops the rows that violate its rules, unless that is accepted.
        package let dropViolations: Bool?
        /// Whether cleaning leaves the test split unchanged.
        package let keepTest: Bool?
        /// Whether cleaning divides a single split into train, validation and test.
        package let divide: Bool?
        /// Whether cleaning also keeps rewordings and similar pictures in one split.
        package let joinSimilar: Bool?
        /// Whether cleaning may take more than half of a split's distinct rows.
        package let acceptLoss: Bool?
        /// Whether cleaning drops the rows whose only input is an empty text, unless that is accepted.
        package let dropEmpty: Bool?
        /// Whether cleaning gives each label its most common spelling, such as `billing` for `Billing`, unless the
        /// spellings are accepted.
        package let unifyLabels: Bool?
        /// The checks whose flagged rows cleaning drops, even those of accepted problems.
        package let drop: [String]?
        /// The checks whose flagged rows cleaning drops, except those of accepted problems.
        package let dropUnlessAccepted: [String]?
        /// Whether to check the cleaned files too.
        package let checkCleaned: Bool?
    }

    /// What the step that checks the files reads.
    package struct Run: Codable, Sendable {
        package let settings: Settings
        package let accepted: [AcceptedProblem]
        package let files: [File]

        package init(_ check: DataCheck, settings: Settings) {
            self.settings = settings
            accepted = check.accepted ?? []
            files = check.files
        }
    }

    /// A problem that the cleaned files have.
    package struct RemainingProblem: Codable, Sendable {
        /// Its id, as in a report.
        package let id: String
        /// `fail` or `warn` for a defect, and `minor` for an observation.
        package let severity: String
        /// The checks that found it.
        package let checks: [String]
        /// The splits that it is about.
        package let splits: [String]
        /// The number of rows that it harms, if it is about rows.
        package let rows: Int?
    }

    /// What cleaning has done about the findings of one check. Each change counts for one check only.
    package struct CleaningEffect: Codable, Sendable {
        /// The check's id, as in the `checks` of a problem. It may have found too little for a problem.
        package let check: String
        /// The split that the rows were in.
        package let split: String
        /// The number of rows that were removed.
        package let dropped: Int
        /// The number of rows that changed their split.
        package let moved: Int
        /// The number of rows in the cleaned files whose label was respelled.
        package let respelled: Int

        package init(check: String, split: String, dropped: Int = 0, moved: Int = 0, respelled: Int = 0) {
            self.check = check
            self.split = split
            self.dropped = dropped
            self.moved = moved
            self.respelled = respelled
        }
    }

    /// What the step that corrects the files reads.
    package struct Correction: Codable, Sendable {
        package let run: Run
        /// The settled labels by item ID.
        package let labels: [String: String]

        package init(_ run: Run, labels: [String: String]) {
            self.run = run
            self.labels = labels
        }
    }

    /// What a finished check has produced.
    package struct Outcome: Codable, Sendable {
        package struct Cleaned: Codable, Sendable {
            /// The paths of the results.
            package let files: [String]
            /// The number of rows in each split; empty if each of several subsets has its own folder.
            package let rows: [String: Int]
            /// The number of rows that were removed.
            package let dropped: Int
            /// The number of rows that changed their split.
            package let moved: Int
            /// The number of rows whose label was corrected or respelled first. `changed-labels.csv` lists them.
            package var relabeled: Int?
            /// Whether a table had to be written anew for that, so that its types may differ.
            package var converted: Bool?
            /// The number of rows in these files whose label people have corrected.
            package var corrected: Int?
            /// The changes by the check that they are for.
            package var effects: [CleaningEffect]?

            package init(files: [String], rows: [String: Int], dropped: Int, moved: Int) {
                self.files = files
                self.rows = rows
                self.dropped = dropped
                self.moved = moved
            }
        }

        /// The splits without duplicates and leaks.
        package var cleaned: Cleaned?
        /// Why there is no cleaned copy, such as `nothing_left`, `not_comparable`, `recordings`, `untested_rule`,
        /// `unread_data` or `unreadable_subset`. It is `unconfirmed_reading` while the report has `doubts`.
        package var notCleaned: String?
        /// The problems of the cleaned files, if `check_cleaned` was set and they could be read.
        package var remaining: [RemainingProblem]?
        /// The number of rows whose labels people can be asked about.
        package var doubtedRows = 0
        /// The number of tasks that they would become. Rows with the same input share one.
        package var doubtedTasks = 0
        /// The text of a settings file that says how the files were read. A run with it confirms that reading.
        package var description: String?

        package init() {}
    }

    /// The files with the labels that a project had settled at some time.
    package struct Corrected: Codable, Sendable {
        /// The paths of the results.
        package var files: [String] = []
        /// Those that had to be written anew, so that more than the labels may differ in their bytes.
        package var converted: [String] = []
        /// The number of tasks that were settled.
        package var settled = 0
        /// The number of rows whose label changed.
        package var changed = 0
        /// The splits with these labels, and without duplicates and leaks.
        package var cleaned: Outcome.Cleaned?
        /// Why there is no cleaned copy, as in the outcome.
        package var notCleaned: String?
        /// The problems of the cleaned files, as in the outcome.
        package var remaining: [RemainingProblem]?

        package init() {}
    }

    package enum State: String, Codable, Sendable, CaseIterable {
        case new, checking, correcting, done, failed
    }

    /// The folder in a check's own that has the members of archives which are not in `files`, under their paths.
    package static let otherFilesFolder = "others"

    package static func isSettings(_ name: String) -> Bool {
        [".yaml", ".yml"].contains(where: name.lowercased().hasSuffix)
    }

    /// How long a check without a project is kept after its last change.
    private static let lifetime = Duration.seconds(7 * 24 * 3600)

    package let id: ID
    package let owner: UserID
    package var changedAt: Timestamp
    package var state = State.new
    /// A message in its stored form.
    package var failure: String?
    package var files: [File] = []
    /// The members of uploaded archives that are neither tables nor settings.
    package var unread: [String]?
    package var settings: Settings?
    package var accepted: [AcceptedProblem]?
    package var outcome: Outcome?
    /// The project that decides the doubted rows.
    package var project: ProjectID?
    package var corrected: Corrected?

    package init(id: ID, owner: UserID, at: Timestamp) {
        self.id = id
        self.owner = owner
        changedAt = at
    }

    /// nil if it is kept as long as its project.
    package var expiresAt: Timestamp? { project == nil ? changedAt.advanced(by: Self.lifetime) : nil }
}
