import Foundation
import LabelStore
import Logging
import MediaStorage
import QuorumCore
import Synchronization
import Testing

@testable import LabelServer
@testable import LabelServices
@testable import LabelWorker

@Suite("Storage ownership")
struct MediaOwnerTests {
    /// A database in its own folder, with media storage that other deployments may share.
    private struct Deployment {
        let store: LabelStore
        let media: FolderMediaStore
        let folder: String

        /// - Parameter mediaPath: The storage folder, relative to `root`.
        init(_ name: String, in root: URL, mediaPath: String = "files") async throws {
            folder = root.appending(path: name).path
            try Server.prepare(ServerSettings(work: WorkerSettings(data: folder, executable: "/none"), pages: nil))
            store = try await LabelStore.open(.sqlite(path: "\(folder)/quorum.sqlite"))
            media = FolderMediaStore(path: root.appending(path: mediaPath).path)
        }

        var blobs: BlobStore { BlobStore(data: DataDirectory(path: folder), media: media, store: store) }
        /// A new instance on each access, as after a restart.
        var owner: MediaOwner { MediaOwner(blobs, location: "s3://files") }

        func put(_ key: String) async throws {
            let file = "\(folder)/tmp/file"
            try Data("words".utf8).write(to: URL(filePath: file))
            try await media.put(file, as: key)
        }

        /// The server's periodic sweep, driven by fake clocks.
        func periodicSweep(age: Duration?, _ clocks: FakeClocks) -> OrphanedFileSweep {
            var periodicSweep = OrphanedFileSweep(blobs: blobs, owner: owner, age: age, logger: Logger(label: "test"))
            periodicSweep.now = { clocks.wall.withLock { $0 } }
            periodicSweep.clock = { clocks.monotonic.withLock { $0 } }
            return periodicSweep
        }

        var marker: Data { get throws { try Data(contentsOf: URL(filePath: media.path + "/owner.json")) } }

        func sweep(after seconds: Int64) async throws -> Int {
            try await OrphanedFiles(blobs).remove(before: .now.advanced(by: .seconds(seconds)))
        }
    }

    private final class FakeClocks: Sendable {
        let wall = Mutex(Timestamp.now)
        let monotonic = Mutex(ContinuousClock.now)

        func advance(wall: Duration, monotonic: Duration) {
            self.wall.withLock { $0 = $0.advanced(by: wall) }
            self.monotonic.withLock { $0 += monotonic }
        }
    }

    private func withRoot(_ body: (URL) async throws -> Void) async throws {
        let root = FileManager.default.temporaryDirectory.appending(path: "quorum-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: root) }
        try await body(root)
    }

    private func isForeign(_ ownership: MediaOwner.Ownership, isContested: Bool) -> Bool {
        guard case .foreign(let marker) = ownership else { return false }
        return marker.isContested == isContested
    }

    @Test("Empty storage belongs to the first deployment that claims it")
    func first() async throws {
        try await withRoot { root in
            let (first, second) = (try await Deployment("a", in: root), try await Deployment("b", in: root))
            let owner = first.owner
            #expect(try await owner.inspect() == .unmarked)
            for _ in 1...3 { #expect(try await owner.renewOrClaim(surveying: false) == .own) }
            #expect(try await first.owner.renewOrClaim(surveying: false) == .own)
            #expect(isForeign(try await second.owner.renewOrClaim(surveying: true), isContested: false))
            #expect(try await owner.inspect() == .own)
            try await second.owner.forceClaim()
            #expect(isForeign(try await owner.renewOrClaim(surveying: true), isContested: false))
            #expect(try await second.owner.inspect() == .own)
        }
    }

    @Test("Unmarked files must be claimed manually", arguments: ["media/7/1-1/0.flac", "media/of another"])
    func unmarked(key: String) async throws {
        try await withRoot { root in
            let deployment = try await Deployment("a", in: root)
            try await deployment.put(key)
            #expect(try await deployment.owner.renewOrClaim(surveying: false) == .unmarked)
            #expect(try await deployment.owner.renewOrClaim(surveying: true) == .unmarked)
            try await deployment.owner.forceClaim()
            #expect(try await deployment.owner.renewOrClaim(surveying: true) == .own)
        }
    }

    @Test("A stale database copy changes nothing, but an up-to-date copy makes ownership contested")
    func copies() async throws {
        try await withRoot { root in
            let deployment = try await Deployment("a", in: root)
            let owner = deployment.owner
            _ = try await owner.renewOrClaim(surveying: false)
            for name in ["b", "c"] {
                try FileManager.default.createDirectory(
                    at: root.appending(path: name), withIntermediateDirectories: true)
                try await LabelStore.copy(
                    .sqlite(path: root.appending(path: "a/quorum.sqlite").path),
                    to: root.appending(path: "\(name)/quorum.sqlite").path)
            }
            let upToDate = try await Deployment("b", in: root)
            let upToDateOwner = upToDate.owner
            #expect(try await upToDateOwner.renewOrClaim(surveying: false) == .own)
            let stale = try await Deployment("c", in: root).owner
            #expect(isForeign(try await stale.renewOrClaim(surveying: false), isContested: false))
            #expect(isForeign(try await stale.renewOrClaim(surveying: false), isContested: false))
            #expect(try await upToDateOwner.inspect() == .own)
            // The original deployment is still running and detects the copy.
            #expect(isForeign(try await owner.renewOrClaim(surveying: false), isContested: false))
            #expect(isForeign(try await upToDateOwner.renewOrClaim(surveying: false), isContested: true))
            #expect(isForeign(try await deployment.owner.renewOrClaim(surveying: false), isContested: true))
            try await deployment.owner.forceClaim()
            #expect(try await owner.renewOrClaim(surveying: false) == .own)
            #expect(isForeign(try await upToDateOwner.inspect(), isContested: false))
        }
    }

    @Test("Ownership survives a crash during marker renewal", arguments: [false, true])
    func killed(isWritten: Bool) async throws {
        try await withRoot { root in
            let deployment = try await Deployment("a", in: root)
            _ = try await deployment.owner.renewOrClaim(surveying: false)
            let known = try #require(try await deployment.store.sources.ownershipRecord())
            let before = try deployment.marker
            try await deployment.store.sources.prepareOwnershipMarker(
                known.deployment, at: known.location, token: "the next one", isTakeover: false, at: .now)
            if isWritten {
                let text = String(decoding: before, as: UTF8.self)
                    .replacing(try #require(known.token), with: "the next one")
                try Data(text.utf8).write(to: URL(filePath: deployment.media.path + "/owner.json"))
            }
            #expect(try await deployment.owner.renewOrClaim(surveying: false) == .own)
        }
    }

    @Test("Old orphaned files are deleted and recent ones are kept")
    func ages() async throws {
        try await withRoot { root in
            let deployment = try await Deployment("a", in: root)
            let blob = String(repeating: "ab", count: 32)
            for key in [MediaKey.blob(blob), "media/7/1-1/0.flac", "exports/\(blob)/jsonl/x", "elsewhere/x"] {
                try await deployment.put(key)
            }
            #expect(try await deployment.sweep(after: -60) == 0)
            #expect(try await deployment.sweep(after: 60) == 3)
            #expect(try await deployment.media.entry("elsewhere/x") != nil)
            #expect(try await deployment.media.entry(MediaKey.blob(blob)) == nil)
        }
    }

    @Test("Storage with an unreadable marker must be claimed manually", arguments: ["", "x", "{}"])
    func unreadable(text: String) async throws {
        try await withRoot { root in
            let deployment = try await Deployment("a", in: root)
            _ = try await deployment.owner.renewOrClaim(surveying: false)
            try Data(text.utf8).write(to: URL(filePath: deployment.media.path + "/owner.json"))
            let ownership = try await deployment.owner.renewOrClaim(surveying: true)
            #expect(ownership == .unreadable)
            #expect(try #require(ownership.ownershipError(at: "here")).description.contains("quorum media claim --yes"))
            #expect(try deployment.marker == Data(text.utf8))
            try await deployment.owner.forceClaim()
            #expect(try await deployment.owner.inspect() == .own)
        }
    }

    @Test("Nothing is swept for a day after storage is claimed")
    func firstDay() async throws {
        try await withRoot { root in
            let deployment = try await Deployment("a", in: root)
            try await deployment.put("media/7/1-1/0.flac")
            try await deployment.owner.forceClaim()
            let clocks = FakeClocks()
            let periodicSweep = deployment.periodicSweep(age: .seconds(6 * 3600), clocks)
            for hours in [0, 10, 13] {
                clocks.advance(wall: .seconds(3600 * hours), monotonic: .seconds(3600 * hours))
                try await periodicSweep.run()
                #expect(try await deployment.media.entry("media/7/1-1/0.flac") != nil)
            }
            clocks.advance(wall: .seconds(3700), monotonic: .seconds(3700))
            try await deployment.periodicSweep(age: nil, clocks).run()
            #expect(try await deployment.media.entry("media/7/1-1/0.flac") != nil)
            try await periodicSweep.run()
            #expect(try await deployment.media.entry("media/7/1-1/0.flac") == nil)
        }
    }

    @Test("The marker is renewed hourly, even if the clock is set back")
    func clockSetBack() async throws {
        try await withRoot { root in
            let deployment = try await Deployment("a", in: root)
            let clocks = FakeClocks()
            let periodicSweep = deployment.periodicSweep(age: nil, clocks)
            try await periodicSweep.run()
            let first = try deployment.marker
            clocks.advance(wall: .seconds(-86_400), monotonic: .seconds(3500))
            try await periodicSweep.run()
            #expect(try deployment.marker == first)
            clocks.advance(wall: .zero, monotonic: .seconds(100))
            try await periodicSweep.run()
            #expect(try deployment.marker != first)
        }
    }

    @Test("A nested deployment's files are kept, and its marker blocks the sweep")
    func nested() async throws {
        try await withRoot { root in
            let outer = try await Deployment("a", in: root)
            let inner = try await Deployment("b", in: root, mediaPath: "files/media")
            let blob = MediaKey.blob(String(repeating: "ab", count: 32))
            for key in [blob, "media/7/1-1/0.flac"] { try await inner.put(key) }
            try await outer.put(blob)
            #expect(try await outer.sweep(after: 60) == 1)
            try await outer.put(blob)
            try await inner.owner.forceClaim()
            await #expect(throws: ServerError.self) { try await outer.sweep(after: 60) }
            #expect(try await outer.media.entry(blob) != nil)
            for key in [blob, "media/7/1-1/0.flac"] { #expect(try await inner.media.entry(key) != nil) }
            #expect(try await inner.owner.inspect() == .own)
            let survey = try await MediaSurvey(outer.store, outer.media)
            #expect(survey.orphans.map(\.key) == [blob])
            #expect(Set(survey.unknown) == ["media/\(blob)", "media/media/7/1-1/0.flac", "media/owner.json"])
        }
    }

    @Test("A file with a future timestamp counts as recent")
    func future() async throws {
        try await withRoot { root in
            let deployment = try await Deployment("a", in: root)
            try await deployment.put("media/7/1-1/0.flac")
            try FileManager.default.setAttributes(
                [.modificationDate: Date.now + 86_400],
                ofItemAtPath: deployment.media.path + "/media/7/1-1/0.flac")
            #expect(try await deployment.sweep(after: 60) == 0)
        }
    }

    @Test(
        "Keys outside Quorum's layout are not managed",
        arguments: [
            "blobs/ab/x", "media/owner.json", "media/7/1-1/owner.json", "media/7/1/0.flac", "media/7/1-/0.flac",
            "media/7/1-1/blobs/x", "media/x/1-1/0.flac", "media/blobs/1-1/x", "reports/1/report.json",
            "exports/1/jsonl/x",
            "exports/\(String(repeating: "ab", count: 32))/jsonl/blobs/x", "elsewhere/7/1-1/0.flac",
            "blobs//x", "",
        ])
    func unmanagedKeys(key: String) { #expect(!MediaKey.isManaged(key)) }

    @Test(
        "Keys in Quorum's layout are managed",
        arguments: [
            MediaKey.blob(String(repeating: "ab", count: 32)), "media/12/34-5/chunk-00001.flac",
            MediaKey.report(String(repeating: "ab", count: 32)) + "/report.html",
            MediaKey.exports(String(repeating: "ab", count: 32)) + "/parquet/manifest.json",
            MediaKey.exports(String(repeating: "ab", count: 32)) + "/jsonl/data/train/0.flac",
        ])
    func managedKeys(key: String) { #expect(MediaKey.isManaged(key)) }
}
