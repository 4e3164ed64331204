import ArgumentParser
import CommandSupport
import Publishing
import QuorumCore

/// `quorum export publish`: copies an existing export to an archive, S3 or the Hugging Face Hub.
struct ExportPublishCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "publish",
        abstract: "Copy an export folder to an archive, S3 or the Hugging Face Hub.",
        discussion: """
            Every hash is checked first, and files that are not part of the export are left out. No database is \
            needed. After an interruption, run the same command again.
            """)

    @Argument(help: ArgumentHelp("The export's folder.", valueName: "dir"))
    var folder: String

    @Option(help: ArgumentHelp("FILE.zip, FILE.tar or s3://BUCKET/PREFIX.", valueName: "destination"))
    var out: String?

    @OptionGroup var publishing: PublishOptions
    @OptionGroup var threads: ThreadOptions

    @Flag(help: "Print the addresses of the copies, or the error, as JSON.")
    var json = false

    func validate() throws {
        guard [out, publishing.push, publishing.mlflow, publishing.dvc].allSatisfy({ $0 == nil }) else { return }
        throw ValidationError("Give --out, --push, --mlflow or --dvc.")
    }

    func run() async throws {
        do {
            let publication = try await Publisher.runCommand(publishing.plan(out: out), showsProgress: !json) {
                [folder, threads = threads.count] in try await $0.publish(folder: folder, threads: threads)
            }
            guard json else { return publishing.show(publication) }
            print(try CommandOutput.json(["addresses": publication.locations.map(\.address)]))
        } catch {
            guard let failure = CommandFailure(error) else { throw error }
            try failure.report(json: json)
        }
    }
}
