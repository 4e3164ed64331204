package import QuorumCore
package import ServiceRecords

/// The version of a judge that a set of instructions belongs to.
package enum JudgeName: Sendable, Hashable {
    case used(JudgeVersion)
    /// No run has used the instructions yet. The next run creates this version.
    case new(number: Int, model: String)
}

extension ModelStore {
    /// Returns the version that a run would use for these instructions now.
    ///
    /// - Parameter judge: The connected model's `predictionName`.
    package func name(
        of judge: String, given instructions: JudgeInstructions, in project: ProjectID
    ) async throws(StoreError) -> JudgeName {
        try await read { (db) throws(StoreError) in try db.name(of: judge, given: instructions, in: project) }
    }

    /// Returns the name for the predictions that a run makes with these instructions. New instructions become a version.
    ///
    /// - Throws: `.stale` if the claim is no longer valid.
    package func useJudge(
        _ judge: String, given instructions: JudgeInstructions, under claim: ModelRunClaim, at: Timestamp
    ) async throws(StoreError) -> String {
        try await write { (db) throws(StoreError) in
            guard try db.isValid(claim) else { throw claim.stopped }
            let project = claim.run.project
            try db.lockProject(project)
            switch try db.name(of: judge, given: instructions, in: project) {
            case .used(let version): return version.model
            case .new(let number, let model):
                try db.run(
                    """
                    INSERT INTO judge_version (project, judge, number, model, prompt, guidelines, instructions, fields,
                        created_at)
                    VALUES (\(placeholders(9)))
                    """, project, judge, number, model, instructions.prompt, instructions.guidelines,
                    instructions.systemMessage, instructions.fields, at)
                return model
            }
        }
    }
}

extension ModelStore.Transaction {
    /// A new version passes over a name that already has predictions, because their instructions are unknown. They were
    /// imported, or made before judges had versions.
    fileprivate func name(
        of judge: String, given instructions: JudgeInstructions, in project: ProjectID
    ) throws(StoreError) -> JudgeName {
        let versions = try judgeVersions(of: project)
        if let version = versions.version(of: judge, given: instructions) { return .used(version) }
        var number = versions.first { $0.judge == judge }?.number ?? 0
        while true {
            number += 1
            let model = number == 1 ? judge : "\(judge)#\(number)"
            guard !versions.contains(where: { $0.model == model }),
                try !exists("SELECT 1 FROM model_debut WHERE project = $1 AND name = $2", project, model)
            else { continue }
            return .new(number: number, model: model)
        }
    }
}

extension [JudgeVersion] {
    /// Returns the version of a judge that was told exactly this.
    package func version(of judge: String, given instructions: JudgeInstructions) -> JudgeVersion? {
        first { $0.judge == judge && $0.instructions.asksSame(as: instructions) }
    }
}

extension JudgeInstructions {
    /// Whether a model gets the same request under both instructions.
    func asksSame(as other: JudgeInstructions) -> Bool {
        systemMessage == other.systemMessage && fields == other.fields
    }
}
