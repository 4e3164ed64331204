import ArgumentParser
import CommandSupport
import Foundation
import LabelServices
import LabelStore
import LabelWorker
import MediaStorage
import QuorumCore

/// `quorum media claim`: takes ownership of a media store.
struct MediaClaimCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "claim",
        abstract: "Mark the stored files as belonging to this service.",
        discussion: """
            Use this when a restored service replaces the original, which must be shut down permanently; when the \
            location has no ownership marker and holds files that this database does not reference; or when the marker \
            is unreadable. Workers then remove the orphaned files, after a day at the earliest.
            """)

    @OptionGroup var options: MediaCommand.Options

    @Flag(help: "Claim the files. Without this flag, only show their owner.")
    var yes = false

    func run() async throws {
        try await options.location.withStoreAndMedia(json: options.json, isDryRun: !yes) { store, media in
            // A service that is restored on a new machine has only its stored files so far.
            let data = DataDirectory(path: options.location.folder.absolutePath)
            let hasFiles = media.isRemote || FileManager.default.fileExists(atPath: "\(data.path)/\(MediaKey.blobs)")
            if hasFiles, !data.isInitialised { try data.prepare() }
            let log = try await RevocationFiles(media, data).entries()
            if log == nil {
                let warning = "warning: \(media.name) has no revocation log. \(RevocationFiles.riskOfLoss)\n"
                FileHandle.standardError.write(Data(warning.utf8))
            }
            let owner = try await options.location.owner(store, media)
            let ownership = try await owner.inspect()
            let strays = try await MediaSurvey(store, media).orphans.count
            let isDone = yes && ownership != .own
            if isDone { try await owner.forceClaim() }
            // A server does this when it starts, but an export may come before that.
            if yes, let log, let applied = try await store.erasure.apply(log, at: .now) {
                FileHandle.standardError.write(Data("note: erased or revoked again: \(applied)\n".utf8))
            }
            let outcome = Outcome(ownership, media: media.name, strays: strays, isDone: isDone)
            print(options.json ? try CommandOutput.json(outcome) : outcome.text)
        }
    }

    private struct Outcome: Encodable {
        let media: String
        /// The owner before the claim.
        let owner: String
        let deployment: String?
        /// When the other service's ownership marker was written.
        let at: String?
        /// The number of orphaned files.
        let strays: Int
        let claimed: Bool

        init(_ ownership: MediaOwner.Ownership, media: String, strays: Int, isDone: Bool) {
            self.media = media
            self.strays = strays
            claimed = isDone
            switch ownership {
            case .own: (owner, deployment, at) = ("own", nil, nil)
            case .unmarked: (owner, deployment, at) = ("none", nil, nil)
            case .unreadable: (owner, deployment, at) = ("unreadable", nil, nil)
            case .foreign(let mark):
                (owner, deployment, at) = (mark.isContested ? "contested" : "other", mark.deployment, mark.at)
            }
        }

        var text: String {
            let orphans = "\(strays) of them are not known to this database"
            if owner == "own" { return "The files in \(media) already belong to this service; \(orphans)." }
            let status =
                switch owner {
                case "none": "unclaimed"
                case "unreadable": "marked in a way that this version cannot read"
                case "contested": "claimed by two services, one a copy of the other"
                default: "owned by another service (\(deployment ?? ""))"
                }
            let date = at.map { ", as of \($0)" } ?? ""
            let before = "The files in \(media) \(claimed ? "were" : "are") \(status)\(date)"
            return claimed
                ? "\(before); they now belong to this service. \(orphans) and will be removed in a day at the earliest."
                : "\(before); \(orphans). Stop every other service that uses them, then pass --yes to claim them."
                    + (strays > 0 ? " The unknown files will then be removed." : "")
        }
    }
}
