import DatasetReader
import Foundation
import QuorumCore

/// A model that is loaded in a child process for as long as this value lives. `host.py` is the other end.
///
/// It takes one request at a time, and none after an error. Failures are thrown as `DatasetError`.
package struct PythonModel: Sendable {
    /// Python code that is built into the program.
    package struct Module: Encodable, Sendable {
        let name: String
        let source: String

        package init(_ name: String, _ source: [UInt8]) {
            self.name = name
            self.source = String(decoding: source, as: UTF8.self)
        }
    }

    /// Takes the share of the model that is downloaded, from 0 to 1.
    package typealias DownloadHandler = @Sendable (Double) async throws -> Void

    private struct Status: Decodable {
        let hasRuntime: Bool?
        let downloaded: Double?
    }

    private struct Line<Value: Decodable>: Decodable {
        let value: Value?
        let error: String?
    }

    private let name: String
    private let interpreter: String
    private let child: LineProcess

    /// Loads a model with the first Python that has the packages.
    ///
    /// - Parameter modules: Each may import those before it. The last one has the function `load`.
    package static func load(
        _ name: String, with modules: [Module], needing packages: [String], threads: Int? = nil,
        onDownload: DownloadHandler = { _ in }
    ) async throws -> PythonModel {
        guard let model = try await start(name, needing: packages, threads: threads) else {
            throw DatasetError(
                "no_runtime", name, "running a model needs more packages; install them with: \(try installCommand())")
        }
        var status: Status = try await model.reply(to: modules)
        while let share = status.downloaded {
            try await onDownload(share)
            status = try await model.next()
        }
        return model
    }

    /// The path of the first Python that has the packages.
    package static func interpreter(with packages: [String]) async throws -> String? {
        try await start("Python", needing: packages, threads: nil).map { URL(filePath: $0.interpreter).path }
    }

    /// The command that installs the packages, or nil if they are there.
    package static func commandToInstall(_ packages: [String]) async throws -> String? {
        try await interpreter(with: packages) == nil ? installCommand() : nil
    }

    package func reply<Reply: Decodable>(to request: some Encodable) async throws -> Reply {
        await child.send(try JSONEncoder().encode(request))
        return try await next()
    }

    private static func installCommand() throws -> String {
        try PythonInterpreters.installCommand(extra: "models")
    }

    private static func start(_ name: String, needing packages: [String], threads: Int?) async throws -> PythonModel? {
        let arguments = ["-c", String(decoding: PackageResources.host_py, as: UTF8.self), name] + packages
        var environment = PythonInterpreters.environment
        if let threads { environment[LibraryThreads.variable] = LibraryThreads.userChoice ?? "\(threads)" }
        for python in try PythonInterpreters.candidates() {
            guard let child = try? LineProcess(python, arguments: arguments, environment: environment) else { continue }
            let model = PythonModel(name: name, interpreter: python, child: child)
            let status: Status = try await model.next()
            if status.hasRuntime == true { return model }
        }
        return nil
    }

    private func next<Value: Decodable>() async throws -> Value {
        let line = await child.nextLine().flatMap { try? JSONDecoder().decode(Line<Value>.self, from: $0) }
        try Task.checkCancellation()
        if let value = line?.value { return value }
        throw DatasetError(
            "model_failed", name,
            line?.error ?? "the model's process ended early, possibly for lack of memory; run again to continue")
    }
}
