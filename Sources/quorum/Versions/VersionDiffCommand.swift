import ArgumentParser
import CommandSupport
import Exporter
import Foundation
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

struct VersionDiffCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff", abstract: "Show which examples were added, removed, relabeled or moved between splits.")

    /// Longer texts are cut. Labels never are, because they may differ only at the end.
    private static let maxTextLength = 100

    @Argument(help: "The old and the new version, or one version to compare with its parent.")
    var versions: [String]

    @Option(help: ArgumentHelp("The maximum number of examples to list for each kind of change.", valueName: "n"))
    var limit = 10

    @OptionGroup var subject: VersionOptions

    func validate() throws {
        guard versions.count <= 2 else { throw ValidationError("Name one or two versions, such as v1 v2.") }
        guard limit >= 0 else { throw ValidationError("--limit must be 0 or more.") }
    }

    func run() async throws {
        try await subject.options.withStore { store in
            let (base, version) = try await comparedVersions(in: store)
            let diff = try await store.versions.diff(from: base, to: version, maxExamples: limit, for: nil)
            guard subject.options.json else { return show(diff) }
            print(try CommandOutput.json(VersionDiffJSON(diff), keys: .convertToSnakeCase))
        }
    }

    private func comparedVersions(in store: LabelStore) async throws -> (DatasetVersion, DatasetVersion) {
        let first = try await store.version(versions[0], ofProject: subject.project)
        if versions.count == 2 { return (first, try await store.version(versions[1], ofProject: subject.project)) }
        guard let parent = first.parent else {
            throw CommandFailure("refused", "\(first.name) has no parent; name a second version to compare it with.")
        }
        return (try await store.versions.version(parent), first)
    }

    private func show(_ diff: VersionDiff) {
        let counts = VersionDiff.Kind.allCases.map { "\(diff.counts[$0] ?? 0) \($0.rawValue)" }.joined(separator: ", ")
        print("\(diff.base.name) -> \(diff.version.name): \(counts), \(diff.unchanged) unchanged")
        for (move, count) in diff.moves.sorted(by: { $0.key < $1.key }) {
            print("  \(move.from.rawValue) -> \(move.to.rawValue): \(count)")
        }
        for version in [diff.base, diff.version] where version.erasedCount > 0 {
            print("  erased from \(version.name): \(version.erasedCount)")
        }
        for kind in VersionDiff.Kind.allCases {
            guard let examples = diff.examples[kind], let count = diff.counts[kind] else { continue }
            print("\n\(kind.rawValue)" + (examples.count < count ? " (first \(examples.count) of \(count)):" : ":"))
            for example in examples { show(example) }
        }
    }

    private func show(_ example: VersionDiff.Example) {
        func change(_ describe: (VersionDiff.State) -> String) -> String {
            let values = [example.before, example.after].compactMap { $0 }.map(describe)
            return values.first == values.last ? values[0] : values.joined(separator: " -> ")
        }
        let split = change { $0.split.rawValue }
        let label = change { "\"\($0.label.escapingControlCharacters)\"" + ($0.isFromModel ? " (model)" : "") }
        print("  \(ExampleKey(in: example.source).key(of: example.chunk))  \(split)  \(label)")
        guard let text = example.text else { return }
        let excerpt = String(text.prefix(Self.maxTextLength))
        print("      " + excerpt.escapingControlCharacters + (excerpt == text ? "" : "…"))
    }
}
