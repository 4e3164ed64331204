import LabelStore
import QuorumCore
import Testing

/// Applies random actions to a store, and the same actions to a `HistoryModel`.
struct RandomHistory {
    typealias Assignment = (person: UserID, task: TaskID, assignment: AssignmentID)

    static let labels = ["x", "y", "z"]
    static let tasksPerFile = 3

    let location: StoreLocation
    /// Holds recordings, exports and the backup.
    let folder: String
    let world: World
    let expertUsers: [User]
    /// Reopened by every restore.
    var store: LabelStore
    var random: SplitMix64
    var model: HistoryModel
    var now = World.now
    var assignments: [Assignment] = []
    var groupActions: [GroupActionID] = []
    var files = 0
    var versions: [FrozenVersion] = []
    var backup: Backup?

    init(seed: UInt64, location: StoreLocation, folder: String) async throws {
        self.location = location
        self.folder = folder
        store = try await LabelStore.open(location)
        random = SplitMix64(seed: seed)
        world = try await World.make(
            in: store, policy: "2/3", kind: .classification, labels: Self.labels, people: 6, sources: 0)
        for person in world.people {
            _ = try await store.accounts.addMember(
                named: person.name, to: world.project.id, as: .annotator, by: world.admin.id, at: now)
        }
        var experts = [world.admin]
        for name in ["Bea", "Cleo"] {
            experts.append(
                try await store.accounts.createUser(
                    name: name, passwordHash: "hash", role: .admin, by: world.admin.id, at: now))
        }
        expertUsers = experts
        try await store.sources.changeStorageRules(
            from: .none, to: StorageRules(retention: RetentionRules(mediaDays: 30)), of: world.project.id,
            by: world.admin.id, at: now)
        model = HistoryModel(agree: 2, maxAnswers: 3, experts: 1)
        try writeRecordings()
    }

    /// - Returns: A description of the action, for failure messages.
    mutating func step() async throws -> String {
        if model.tasks.count(where: { !$0.isDecided }) < 6 { return try await addFile() }
        now = now.advanced(by: .seconds(Int.random(in: 0...20, using: &random)))
        do {
            switch Int.random(in: 0..<1000, using: &random) {
            case 0..<270: return try await serve()
            case 270..<560: return try await submit()
            case 560..<570: return try await skip()
            case 570..<580: return try await viewAnswers()
            case 580..<620: return try await importAnswer()
            case 620..<660: return try await pauseOrResume()
            case 660..<760: return try await adjudicate()
            case 760..<820: return try await undoOpinion()
            case 820..<870: return try await settleGroup()
            case 870..<910: return try await undoGroup()
            case 910..<925: return try await changeSettings()
            case 925..<935: return try await freeze()
            case 935..<945: return try await accept()
            case 945..<965: return try await undoAcceptance()
            case 965..<970: return try await makeGold()
            case 970..<980: return try await retain()
            case 980..<984: return try await backUp()
            case 984..<988: return try await restore()
            default: return try await erase()
            }
        } catch let error as StoreError {
            // A request may be refused. A violated constraint, which the server reports as 500, fails the test.
            guard error.isClientError else { throw error }
            return "refused: \(error.message)"
        }
    }

    /// Whether the store and the model agree on every task.
    func matchesModel() async throws -> Bool {
        let details = try await store.review.tasks(in: world.project.id, state: nil, after: nil, limit: 10_000)
        #expect(details.map(\.task.id) == model.tasks.map(\.id))
        for (detail, task) in zip(details, model.tasks) {
            let answers = detail.annotations.map { "\($0.annotator) \($0.answer) \($0.isSetAside)" }
            let expected = task.answers.map { "\($0.person) \($0.answer) \($0.isAside)" }
            let maximum = task.isDecided ? detail.task.maxAnswers : model.allowed(task)
            let isSame =
                detail.task.state == model.state(task) && answers == expected
                && detail.consensus.map(Self.describe) == Self.describe(task.label) && detail.task.maxAnswers == maximum
            guard isSame else {
                Issue.record(
                    """
                    task \(task.id) is \(detail.task.state), \(detail.consensus.map(Self.describe) ?? "no label"), \
                    \(answers), at most \(detail.task.maxAnswers); it should be \(model.state(task)), \(task), at most \
                    \(maximum), by \(model.agree)/\(model.maxAnswers) with \(model.experts) experts
                    """)
                return false
            }
        }
        return true
    }

    static func describe(_ label: ConsensusLabel) -> String { "\(label.method) \(label.label)" }

    static func describe(_ label: HistoryModel.Label?) -> String? {
        switch label {
        case nil: nil
        case .people(let label): "quorum \(label)"
        case .experts(let label): "adjudicated \(label)"
        case .model: "prediction x"
        case .gold(let label): "gold \(label)"
        }
    }
}
