import ArgumentParser
import CommandSupport
import Foundation
import LabelServices
import Publishing
import QuorumCore

/// The options that push an export to the Hugging Face Hub and describe it to other tools.
struct PublishOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Push to this dataset repository on the Hugging Face Hub, with the token in HF_TOKEN.",
            valueName: "owner/name"))
    var push: String?

    @Flag(name: .customLong("public"), help: "Make a new repository public, or allow an existing public one.")
    var allowsPublic = false

    @Option(
        help: ArgumentHelp("Write the export's name, hash and address as an MLflow dataset.", valueName: "file.json"))
    var mlflow: String?

    @Option(help: ArgumentHelp("Write a DVC file that tracks the export.", valueName: "file.dvc"))
    var dvc: String?

    func validate() throws {
        guard push != nil || !allowsPublic else { throw ValidationError("--public needs --push OWNER/NAME") }
        if let dvc, URL(fileURLWithPath: dvc).pathExtension != "dvc" {
            throw ValidationError("--dvc: give a name that ends in .dvc, such as words.dvc")
        }
    }

    func plan(out: String?) throws -> PublishPlan {
        var plan = try PublishPlan(out: out, repository: push, environment: ProcessInfo.processInfo.environment)
        plan.allowsPublic = allowsPublic
        plan.mlflowFile = mlflow
        plan.dvcFile = dvc
        return plan
    }

    /// Prints where the export went.
    func show(_ publication: Publication) {
        for location in publication.locations {
            switch location {
            case .folder(let path), .archive(let path), .s3(let path): print("Wrote \(path)")
            case .hub(let revision):
                print("Pushed to \(revision.url) (\(revision.isPrivate ? "private" : "public"))")
                print("Commit: \(revision.commit)\nTag: \(revision.tag)")
            }
        }
        for path in [mlflow, dvc].compactMap({ $0 }) { print("Wrote \(path)") }
    }
}

extension Publisher {
    /// Calls `body` with a publisher that reports on standard error. SIGINT and SIGTERM cancel it.
    static func runCommand(
        _ plan: PublishPlan, showsProgress: Bool, _ body: @escaping @Sendable (Publisher) async throws -> Publication
    ) async throws -> Publication {
        let line = TransferProgressLine(isShown: showsProgress)
        defer { line.clear() }
        let publisher = Publisher(
            plan, lineage: OpenLineageSettings(environment: ProcessInfo.processInfo.environment), now: { .now },
            progress: line.show, warn: line.warn)
        let work = Task { try await body(publisher) }
        let signals = SignalWatch([SIGINT, SIGTERM]) { work.cancel() }
        defer { signals.stop() }
        do {
            return try await work.value
        } catch {
            guard let failure = CommandFailure(error) else { throw error }
            throw failure.stopped(by: signals.received)
        }
    }
}
