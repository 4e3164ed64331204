import DatasetReader
import LabelStore
import QuorumCore
import SemanticSimilarity
import ServiceRecords
import TableIO
import TextSimilarity

extension VersionService {
    /// Stores a tie for the rewordings that `leakage.semantic` would find in the version, so later ones keep it too.
    func tieRewordings(in preview: SplitPreview, of project: ProjectID, by user: User) async throws {
        guard !preview.hasOnlyRecordings else {
            throw DomainError.invalid(
                "tie_rewordings", "These tasks have no texts to compare; freeze without keeping paraphrases together.")
        }
        let sets = try await blocking { try preview.rewordings() }
        guard !sets.isEmpty else { return }
        _ = try await store.versions.tie(sets, for: "freeze/leakage.semantic", in: project, by: user.id, at: .now)
    }
}

extension SplitPreview {
    /// With a form, the texts that its report compares.
    private var inputs: [String] {
        guard let all = formDataset else { return texts }
        let input = all.roles.schema.hasInputText ? all.roles.text.flatMap { all.splits[0].table[$0.column] } : nil
        return fields.indices.map { input?.text($0) ?? "" }
    }

    /// The pairs among all texts, and then those that stand out only between the resulting splits.
    fileprivate func rewordings() throws -> [Set<TaskID>] {
        let packed = [PackedTexts(strings: inputs)]
        let whole = RewordingSearch(texts: packed, vectors: nil, tables: [Array(texts.indices)], threads: 1)
        var sets = unconnected((whole.pairs(of: 0, in: 0) ?? []).map { $0.rows + $0.twins })
        for _ in 0..<RewordingSearch.maxRounds {
            let tables = splits(tying: sets)
            let search = RewordingSearch(texts: packed, vectors: nil, tables: tables, threads: 1)
            let leaks = tables.indices.flatMap { table in (0..<table).flatMap { search.pairs(of: table, in: $0) ?? [] }
            }
            if leaks.isEmpty { break }
            sets += leaks.map { $0.rows + $0.twins }
        }
        guard splits(tying: sets).count >= splits(tying: []).count else {
            throw DomainError.invalid(
                "tie_rewordings",
                "Keeping paraphrases together would leave a split empty; freeze without it, and read the report.")
        }
        return sets.map(tasks(of:))
    }
}
