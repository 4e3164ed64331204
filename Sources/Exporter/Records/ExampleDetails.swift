package import LabelStore
package import QuorumCore
package import ServiceRecords

/// What evaluating needs to know of an example, beyond its row in a `VersionTable`.
package struct ExampleDetails: Sendable {
    package let key: String
    package let task: TaskID
    /// The ID that it was imported with.
    package let item: String?
    /// A JSON object with its imported fields, its speaker and its language.
    package let fields: String
    /// Whether its label is a model's prediction that was accepted without votes.
    package let isAccepted: Bool

    package static func load(_ version: DatasetVersion, of project: Project, from store: LabelStore)
        async throws(ExportError) -> [Self]
    {
        var details: [Self] = []
        try await ExamplePages(of: version, in: store, view: FormView(project)).read {
            (page) throws(ExportError) in
            details += page.map { Self($0) }
        }
        return details
    }

    private init(_ example: Example) {
        let imported = ImportedFields(json: example.task.storedMetadata)
        var fields = Dictionary(uniqueKeysWithValues: imported.names.map { ($0, imported[$0]) })
        let hasOwnSpeaker = example.audio?.speaker != nil || example.source.cutting.splitsChannels
        fields["speaker"] = hasOwnSpeaker ? .string(example.speaker) : fields["speaker"] ?? .string(example.group)
        if let language = example.language { fields["language"] = .string(language) }
        self.fields = JSONTree.object(fields).json
        (key, task, item) = (example.key, example.label.task, example.item)
        isAccepted = example.label.method == ConsensusLabel.predicted
    }
}
