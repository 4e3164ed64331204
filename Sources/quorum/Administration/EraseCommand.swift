import ArgumentParser
import CommandSupport
import Foundation
import Importer
import LabelServices
import LabelStore
import LabelWorker
import MediaStorage
import QuorumCore
import ServiceRecords

/// `quorum erase`: erases a user's identity, a speaker's data or a source file.
struct EraseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "erase",
        abstract: "Permanently erase a user's identity, a speaker's data or a source file.",
        discussion: """
            Erasing a user keeps their answers under a numeric id, because labels depend on them. Their notes are \
            deleted, and files that are named after them are renamed. Erasing a speaker or source deletes its files, \
            chunks, answers and examples in frozen versions, the captions that may be of it, and the models that have \
            learned from it; only counts remain.

            This cannot be undone. Existing backups still contain the data; restoring one erases it again.
            """)

    @OptionGroup var location: DataFolderOptions

    @Option(help: ArgumentHelp("The user's name.", valueName: "name"))
    var user: String?

    @Option(help: ArgumentHelp("The speaker or author: the group set on their uploads.", valueName: "name"))
    var speaker: String?

    @Option(help: ArgumentHelp("The id of a source file.", valueName: "number"))
    var source: Int64?

    @Option(help: ArgumentHelp("The project of the speaker or source, by name or id.", valueName: "project"))
    var project: String?

    @Flag(help: "Erase the data. Without this flag, only show what would be erased.")
    var yes = false

    @Flag(help: "Print the result, or the error, as JSON.")
    var json = false

    func validate() throws {
        guard [user != nil, speaker != nil, source != nil].filter({ $0 }).count == 1 else {
            throw ValidationError("specify exactly one of --user, --speaker or --source.")
        }
        guard (user == nil) == (project != nil) else {
            throw ValidationError(
                user == nil ? "specify the project with --project." : "--project requires --speaker or --source.")
        }
    }

    func run() async throws {
        try await location.withStoreAndMedia(json: json, isDryRun: !yes) { store, media in
            if let user {
                guard yes else { return try show(await store.erasure.previewErasure(ofUser: user), of: user) }
                let erasure = try await store.erasure.erase(userNamed: user, at: .now)
                // Storage that is out of reach must not keep a user from being erased. A worker then cleans it.
                var isOwnStorage = false
                do { isOwnStorage = try await refusal(of: store, media) == nil } catch is MediaError {}
                try await removeRemains(in: store, isOwnStorage ? media : nil)
                try show(erasure, of: user)
            } else if let project, let subject {
                try await erase(subject, in: store.project(idOrName: project).id, of: store, media)
            }
        }
    }

    private var subject: ErasureSubject? { speaker.map { .speaker($0) } ?? source.map { .source(SourceID($0)) } }

    private func erase(
        _ subject: ErasureSubject, in project: ProjectID, of store: LabelStore, _ media: any MediaStore
    ) async throws {
        if speaker != nil, case let unread = try await store.erasure.unreadUploads(in: project), unread > 0 {
            let warning =
                "warning: \(unread) of the uploads have not been read yet; erase again once a worker has read them\n"
            FileHandle.standardError.write(Data(warning.utf8))
        }
        guard yes else { return try show(await store.erasure.previewErasure(of: subject, in: project, at: .now)) }
        if let refusal = try await refusal(of: store, media) { throw refusal }
        let erasure = try await store.erasure.erase(subject, in: project, by: nil, at: .now)
        try await removeRemains(in: store, media)
        try show(erasure)
    }

    /// Why no file may be deleted, if the storage belongs to another deployment.
    private func refusal(of store: LabelStore, _ media: any MediaStore) async throws -> (any Error)? {
        try await location.owner(store, media).inspect().ownershipError(at: media.name)
    }

    /// Does at once what a server's maintenance would do, because none may be running.
    private func removeRemains(in store: LabelStore, _ media: (any MediaStore)?) async throws {
        if let media { try await ErasedFileSweep(location.blobs(store, media)).run() }
        try await store.erasure.scrub()
    }

    private func show(_ erasure: DataErasure) throws {
        if json {
            print(try CommandOutput.json(ErasureJSON(erasure)))
        } else {
            let summary =
                "\(counted(erasure.sources, "source")), \(counted(erasure.chunks, "chunk")), "
                + "\(counted(erasure.answers, "answer")), \(counted(erasure.predictions, "prediction")) and "
                + "\(counted(erasure.examples, "example")) of frozen versions"
                + Self.furtherLosses(captions: erasure.captions, models: erasure.models)
            print(erasure.id == nil ? "This affects \(summary). Pass --yes to erase them." : "Erased: \(summary).")
        }
    }

    private static func furtherLosses(captions: Int, models: Int) -> String {
        let losses = [
            captions > 0 ? "the captions of \(counted(captions, "file"))" : nil,
            models > 0 ? counted(models, "trained model") : nil,
        ].compactMap(\.self)
        return losses.isEmpty ? "" : ", and also " + losses.joined(separator: " and ")
    }

    private func show(_ erasure: UserErasure, of user: String) throws {
        if json {
            print(try CommandOutput.json(UserOutcome(erasure, wasErased: yes)))
        } else if yes {
            print("User \(erasure.user) is erased; \(erasure.answers) answers stay under that number.")
            if erasure.captions > 0 { print("The captions of \(counted(erasure.captions, "file")) are deleted.") }
        } else {
            print(
                "\"\(user)\" is user \(erasure.user) with \(erasure.answers) answers, which would stay "
                    + "under that number. Pass --yes to erase the person.")
            if erasure.captions > 0 { print("The captions of \(counted(erasure.captions, "file")) would be deleted.") }
        }
    }

    private struct UserOutcome: Encodable {
        let user: Int64
        let answers: Int
        let events: Int
        let captions: Int?
        let erased: Bool

        init(_ erasure: UserErasure, wasErased: Bool) {
            user = erasure.user.value
            answers = erasure.answers
            events = erasure.events
            captions = erasure.captions > 0 ? erasure.captions : nil
            erased = wasErased
        }
    }
}
