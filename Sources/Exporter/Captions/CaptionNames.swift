/// Names caption files after their recordings, so that players find them.
package enum CaptionNames {
    /// Leaves room for a number and the extension within the usual limit of 255.
    private static let maxBytes = 230
    private static let windowsDevices = Set(
        ["con", "prn", "aux", "nul"] + (1...9).flatMap { ["com\($0)", "lpt\($0)"] })

    /// A name for each recording that is safe on Linux, macOS and Windows, and unique even where case is ignored.
    ///
    /// `Übung 2.m4a` gives `Übung 2.srt`. Recordings that would share a name keep their folders and their extension
    /// in it, or else get a number.
    package static func names(for recordings: [String], fileExtension: String) -> [String] {
        let stems = recordings.map { safe(ExampleKey.stem(of: $0)) }
        let namesakes = Dictionary(grouping: Set(recordings)) { safe(ExampleKey.stem(of: $0)).lowercased() }
        let wanted = zip(stems, recordings).map { namesakes[$0.lowercased()]?.count == 1 ? $0 : safe($1) }
        let reserved = Set(wanted.map { $0.lowercased() })
        var lastNumbers: [String: Int] = [:]
        return wanted.map { stem in
            let key = stem.lowercased()
            var number = lastNumbers[key, default: 0] + 1
            while number > 1, reserved.contains("\(key) (\(number))") { number += 1 }
            lastNumbers[key] = number
            return number == 1 ? "\(stem).\(fileExtension)" : "\(stem) (\(number)).\(fileExtension)"
        }
    }

    private static func safe(_ stem: String) -> String {
        var name = ""
        for scalar in stem.unicodeScalars.drop(while: { $0 == "." || $0 == " " }) where name.utf8.count < maxBytes {
            let isUnsafe =
                "/\\:*?\"<>|".unicodeScalars.contains(scalar) || scalar.properties.isBidiControl
                || [.control, .lineSeparator, .paragraphSeparator].contains(scalar.properties.generalCategory)
            name.unicodeScalars.append(isUnsafe ? "_" : scalar)
        }
        if windowsDevices.contains(name.prefix { $0 != "." }.lowercased()) { return "_" + name }
        return name.isEmpty ? "recording" : name
    }
}
