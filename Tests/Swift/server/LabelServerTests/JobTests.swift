import Foundation
import LabelServer
import LabelWorker
import Testing

/// Jobs whose child process fails, crashes or hangs.
@Suite struct JobTests {
    @Test(arguments: [
        ("kill -KILL $$", "more processor time or memory"),
        ("exit 0", "see its log for job"),
        ("echo 'error: broken' >&2; exit 2", "broken"),
        // The input file is the first string in the file of arguments.
        (#"echo "error: $(cut -d '"' -f 2 "${2#*=}") is bad" >&2; exit 2"#, "song.wav is bad"),
        ("echo '{\"error\":{\"code\":\"bad\",\"message\":\"as told\"}}'; exit 2", "as told"),
    ])
    func failureIsReportedAndAffectsOnlyThatJob(script: String, reason: String) async throws {
        let program = try StubExecutable(script)
        defer { program.remove() }
        try await TestServer.run(
            configure: {
                $0.work.executable = program.path
                $0.work.jobRetryDelay = .milliseconds(1)
            },
            asAdmin: { admin in
                let project = try await admin.project()
                for name in ["song.wav", "other.wav"] {
                    let recording = WaveFile.tones([name == "song.wav" ? 1 : 2], pause: 0.5)
                    let source = try await admin.upload(recording, as: name, to: project).json
                    let failed = try await admin.settledSource(source["id"].int, in: project)
                    #expect(failed["state"].text == "failed")
                    #expect(!failed["failure"].text.contains(admin.data))
                    if name == "song.wav" { #expect(failed["failure"].text.contains(reason)) }
                }
                #expect(try await admin.get("/readyz").status == 200)
                // Maintenance writes the ownership marker by way of this folder at any time.
                let leftovers = try FileManager.default.contentsOfDirectory(atPath: admin.data + "/tmp")
                #expect(leftovers.allSatisfy { $0.hasPrefix("owner-") })
            })
    }

    /// Shutdown would take ten minutes if the server waited for its child process.
    @Test(.timeLimit(.minutes(15))) func shutdownKillsRunningJobs() async throws {
        let program = try StubExecutable("echo $$ > \"$0.process\"; exec sleep 600")
        defer { program.remove() }
        try await TestServer.run(
            configure: { $0.work.executable = program.path },
            asAdmin: { admin in
                let project = try await admin.project()
                _ = try await admin.upload(WaveFile.tones([1], pause: 0.5), as: "a.wav", to: project)
                while program.pid == nil { try await Task.sleep(for: .milliseconds(20)) }
            })
        let pid = try #require(program.pid)
        #expect(kill(pid, 0) == -1 && errno == ESRCH)
    }

    /// The child process would run for ten minutes if it were not killed.
    @Test(.timeLimit(.minutes(15))) func cancellingAJobKillsItsProcess() async throws {
        let program = try StubExecutable("echo 'progress 0.25' >&2; echo $$ > \"$0.process\"; exec sleep 600")
        defer { program.remove() }
        try await TestServer.run(
            configure: {
                $0.work.executable = program.path
                $0.work.workers = 1
            },
            asAdmin: { admin in
                let project = try await admin.project()
                for (name, tones) in [("a.wav", 1), ("b.wav", 2)] {
                    let recording = WaveFile.tones([Double](repeating: 1, count: tones), pause: 0.5)
                    #expect(try await admin.upload(recording, as: name, to: project).status == 201)
                }
                func jobs() async throws -> [JSON] {
                    try await admin.get("projects/\(project)/jobs").json["jobs"].list.reversed()
                }
                while try await jobs()[0]["progress"].number != 0.25 { try await Task.sleep(for: .milliseconds(20)) }
                let running = try await jobs()[0]
                let waiting = try await jobs()[1]
                #expect([running["state"], running["stage"], running["attempt"]] == ["running", "cutting", 1])
                #expect([waiting["state"], waiting["progress"]] == ["queued", 0])
                for job in [waiting, running] {
                    let path = "projects/\(project)/jobs/\(job["id"].int)"
                    #expect(try await admin.delete(path).json["state"] == "cancelled")
                    #expect(try await admin.delete(path).status == 409)
                }
                let pid = try #require(program.pid)
                while kill(pid, 0) == 0 { try await Task.sleep(for: .milliseconds(20)) }
                let sources = try await admin.get("projects/\(project)/sources").json["sources"].list
                #expect(sources.map { $0["state"] } == ["failed", "failed"])
                #expect(sources.map { $0["failure"] } == ["It was cancelled.", "It was cancelled."])
                #expect(try await jobs().map { $0["state"] } == ["cancelled", "cancelled"])
                for source in sources {
                    let path = "projects/\(project)/sources/\(source["id"].int)"
                    #expect(try await admin.delete(path).status == 204)
                }
            })
    }
}

/// A shell script that stands in for the `quorum` executable.
private struct StubExecutable {
    let path = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString).sh").path

    init(_ script: String) throws {
        try Data("#!/bin/sh\n\(script)\n".utf8).write(to: URL(fileURLWithPath: path))
        try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: path)
    }

    /// The script's process ID, once it has recorded it.
    var pid: pid_t? {
        (try? String(contentsOfFile: path + ".process", encoding: .utf8)).flatMap { text in
            pid_t(text.prefix { $0.isNumber })
        }
    }

    func remove() {
        try? FileManager.default.removeItem(atPath: path)
        try? FileManager.default.removeItem(atPath: path + ".process")
    }
}
