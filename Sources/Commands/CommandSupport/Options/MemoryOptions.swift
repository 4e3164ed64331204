package import ArgumentParser
import BoundedMemory
import CSystemCalls
import Foundation
import QuorumCore

/// Options that limit a command's memory.
package struct MemoryOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Limit resident memory, for example to 4GB or 512MiB (default: what is available). What does not fit "
                + "spills to a temporary file.",
            valueName: "size"))
    package var memory: String?

    @Option(
        help: ArgumentHelp("A folder on disk for the temporary file (default: TMPDIR or /var/tmp).", valueName: "dir"))
    package var temporary: String?

    /// What the checks need beside the data, and how many times its size the data usually takes.
    private static let fixedBytes = 500_000_000
    private static let usualExpansion = 3
    private static let machine = MachineMemory()

    package init() {}

    /// The limit that was given, or else the memory that was available at the start.
    package var bytes: Int? { (try? bound())?.bytes }

    /// A line that reports peak memory and disk usage, if there was a limit or the data was spilled.
    package var usageSummary: String? {
        let peaks = MemoryBound.peaks
        guard memory != nil || peaks.file > 0 else { return nil }
        return "Took \(peaks.memory / 1_000_000) MB of memory and \(peaks.file / 1_000_000) MB of disk"
    }

    /// Enforces the limit, unless none was given and the input certainly fits. This restarts the program, so a
    /// command must call it first.
    ///
    /// - Parameter json: Whether to print fatal errors as JSON too.
    package func apply(to input: InputSize, json: Bool) throws {
        guard let bound = try bound() else { return }
        // A mistaken folder is reported even if it would not be needed.
        let isUsable = temporary.map { FileManager.default.isWritableFile(atPath: $0) && bound.room.disk > 0 } ?? true
        let isRequested = memory != nil || !isUsable
        guard isRequested || input.upperBound.map({ $0 + Self.fixedBytes > bound.bytes }) ?? true else {
            return declare_heap_unbounded()
        }
        do {
            try bound.enforce { code, message in
                let lines = try? CommandFailure(code, message).lines(json: json)
                return lines ?? (error: "error: \(message)\n", output: "")
            }
        } catch {
            guard !isRequested else { throw error }
            if input.plainBytes * Self.usualExpansion > bound.bytes {
                Self.warn("the data may not fit into memory, and cannot be kept on disk: \(error)")
            }
        }
        try requireRoom(for: input)
    }

    /// Refuses an input that memory and disk cannot hold together, and warns of one that they may not.
    package func requireRoom(for input: InputSize) throws {
        guard let bound = try bound(), case (let memory, let disk) = bound.room,
            input.plainBytes * Self.usualExpansion > memory + disk
        else { return }
        let message =
            "\(input.plainBytes / 1_000_000) MB of data need about \(Self.usualExpansion) times as much room, but there are "
            + "\(memory / 1_000_000) MB of memory and \(disk / 1_000_000) MB of free disk space in \(bound.folder); "
            + "free some space, or choose another disk with \(option: .temporary)"
        guard input.plainBytes <= memory + disk else { throw CommandFailure("disk_full", message, path: bound.folder) }
        Self.warn(message)
    }

    private func bound() throws -> MemoryBound? {
        guard let memory else { return Self.machine.map { MemoryBound(fitting: $0, folder: temporary) } }
        guard let bytes = ByteSize.bytes(memory) else {
            throw CommandFailure(
                "usage", "--memory: '\(memory)' is not a size; write a number and a unit, such as 4GB or 512MiB")
        }
        // The kernel would kill the process before it reached such a limit.
        if let machine = Self.machine, bytes > machine.ceiling {
            return MemoryBound(fitting: machine, folder: temporary)
        }
        return try MemoryBound(bytes: bytes, folder: temporary)
    }

    private static func warn(_ message: String) { FileHandle.standardError.write(Data("warning: \(message)\n".utf8)) }
}
