import Foundation
import LabelServices

/// Follows the file that captures a child's standard error and parses lines such as `progress 0.25`.
struct ChildProgress: Sendable {
    private static let pollInterval: Duration = .milliseconds(500)
    private static let maxReadBytes = 1 << 16

    let path: String

    /// Reports each new value until the task is cancelled.
    func follow(_ report: @Sendable (Double) -> Void) async {
        var offset: UInt64 = 0
        while true {
            do { try await Task.sleep(for: Self.pollInterval) } catch { return }
            guard let (text, end) = try? await blocking({ [offset] in try read(from: offset) }) else { continue }
            offset = end
            if let fraction = Self.lastFraction(in: text) { report(fraction) }
        }
    }

    /// Returns the complete lines in the last `maxReadBytes` after `offset`, and the offset to continue from.
    private func read(from offset: UInt64) throws -> (String, UInt64) {
        let file = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
        defer { try? file.close() }
        let size = try file.seekToEnd()
        let start = max(offset, size > UInt64(Self.maxReadBytes) ? size - UInt64(Self.maxReadBytes) : 0)
        try file.seek(toOffset: start)
        let bytes = try file.readToEnd() ?? Data()
        guard let last = bytes.lastIndex(of: UInt8(ascii: "\n")) else { return ("", start) }
        let completeLines = bytes[...last]
        return (String(decoding: completeLines, as: UTF8.self), start + UInt64(completeLines.count))
    }

    static func lastFraction(in text: String) -> Double? {
        for line in text.split(separator: "\n").reversed() where line.hasPrefix("progress ") {
            let number = line.dropFirst("progress ".count).prefix { $0 != " " }
            guard let fraction = Double(number), (0...1).contains(fraction) else { continue }
            return fraction
        }
        return nil
    }
}
