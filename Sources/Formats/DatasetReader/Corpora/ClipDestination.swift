package import QuorumCore
package import TableIO

/// An import that takes the clips of a corpus. The destination says what its project asks for, and fills its form.
///
/// Every layout can be read without a destination.
package protocol ClipDestination: AnyObject {
    /// The project's form, or nil in a preview before there is a project.
    var projectForm: Form? { get }
    /// Whether the project has a question about segments, or nil if there is no project.
    var asksForSegments: Bool? { get }
    var choices: ClipFields.Choices { get }

    /// Returns whether a value is an answer to the project's question, other than a transcript.
    func isLabel(_ value: String) -> Bool

    /// Returns whether the import reads a file as a timed transcript.
    func readsAsTimedTranscript(_ path: String) -> Bool

    /// Returns whether a table with a column of recordings holds new clips, and no answers about existing tasks.
    func takesAsClips(_ table: Table, of member: String) -> Bool

    /// Returns a function that gives a row's cells under the names of the form's fields and questions, or nil if no
    /// form shows a recording.
    func formCells(of table: Table, isFirstBatch: Bool) throws -> ((_ row: Int) -> CorpusReader.Record)?

    /// Adds the clips of a labeling tool's export, or returns false if the member is anything else.
    func readTasks(of member: String, into reader: CorpusReader) throws -> Bool

    /// Accounts for the roles of a record's fields. The reader calls this for each new set of field names.
    func report(_ fields: ClipFields, of record: CorpusReader.Record, in reader: CorpusReader)

    /// Fills the project's form from a record, or returns false if the roles of the fields are enough.
    ///
    /// - Parameter rest: The fields that have no other role.
    func fill(
        _ clip: inout Clip, from record: CorpusReader.Record, rest: CorpusReader.Record, _ roles: ClipFields,
        in reader: CorpusReader
    ) throws(CorpusError) -> Bool

    /// Checks the clips after the last one was added.
    func finish(_ reader: CorpusReader) throws
}
