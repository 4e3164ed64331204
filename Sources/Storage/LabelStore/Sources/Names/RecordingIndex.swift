package import QuorumCore
package import ServiceRecords

/// Finds a project's files by the names that other tools have for them.
///
/// An exact name wins over one that differs in punctuation, case or extension. If several files fit equally well, even
/// by their folders, none is chosen.
package struct RecordingIndex: Sendable {
    package enum Match: Sendable {
        case one(UploadedFile)
        case none
        case several([UploadedFile])

        package var file: UploadedFile? {
            if case .one(let file) = self { file } else { nil }
        }

        /// Why there is no single file, and what to do.
        package var problem: Message? {
            switch self {
            case .one: nil
            case .none: "the project has no recording of that name; upload it first"
            case .several: "several recordings in the project have its file name"
            }
        }
    }

    /// The ways to compare names, strictest first.
    private enum Spelling: CaseIterable {
        case exact, sanitised, stem, loose

        func key(_ name: String) -> String {
            switch self {
            case .exact: name
            case .sanitised: FileLocation.sanitised(name)
            case .stem: FileLocation.stem(name)
            case .loose: FileLocation.sanitised(FileLocation.stem(name)).lowercased()
            }
        }
    }

    /// Quorum's exports put this many digits of a recording's SHA-256 after its name.
    private static let digestLength = 12

    package let files: [UploadedFile]
    private var indices: [Spelling: [String: [Int]]] = [:]
    /// The files by loose name and folder, so that a name which every folder has is found without a scan.
    private var indicesByFolder: [[String]: [Int]] = [:]
    private var indicesByDigest: [Substring: Int] = [:]

    package init(_ files: [UploadedFile]) {
        self.files = files
        for (index, file) in files.enumerated() {
            let location = FileLocation(path: file.name)
            indicesByDigest[file.sha256.prefix(Self.digestLength)] = index
            for spelling in Spelling.allCases {
                indices[spelling, default: [:]][spelling.key(location.name), default: []].append(index)
            }
            for folder in location.folders {
                indicesByFolder[[Spelling.loose.key(location.name), folder], default: []].append(index)
            }
        }
    }

    /// - Parameter location: A path, a URL, or a name with or without its extension.
    package func find(_ location: String) -> Match {
        for location in [FileLocation(path: location), FileLocation(url: location)] {
            if let match = match(location.name, in: location.folders) { return match }
            // Label Studio has sanitised this name, so an exact match would prove nothing.
            if let name = location.nameBeforeUpload,
                let match = match(name, in: location.folders, [.sanitised, .loose])
            {
                return match
            }
        }
        return .none
    }

    /// Finds the recording that a file is named after, as `talk.flac.json`, `talk.en.srt` or `talk_words.TextGrid` are.
    package func find(companion path: String) -> Match {
        let location = FileLocation(path: path)
        return location.recordingNames.lazy.compactMap { match($0, in: location.folders) }.first ?? .none
    }

    private func match(_ name: String, in folders: Set<String>, _ spellings: [Spelling] = Spelling.allCases) -> Match? {
        for spelling in spellings {
            let key = spelling.key(name)
            guard !key.isEmpty, let found = indices[spelling]?[key] else { continue }
            if found.count == 1 { return .one(files[found[0]]) }
            var shared: [Int: Int] = [:]
            for folder in folders {
                let inFolder = indicesByFolder[[Spelling.loose.key(name), folder]] ?? []
                // A folder that holds all of them tells none apart.
                guard inFolder.count != found.count else { continue }
                for index in inFolder where spelling.key(FileLocation(path: files[index].name).name) == key {
                    shared[index, default: 0] += 1
                }
            }
            let most = shared.values.max()
            let best = shared.filter { $0.value == most }.keys
            if let index = best.first, best.count == 1 { return .one(files[index]) }
            return .several(found.prefix(10).map { files[$0] })
        }
        return Self.digest(in: name).flatMap { indicesByDigest[$0] }.map { .one(files[$0]) }
    }

    private static func digest(in name: String) -> Substring? {
        let digits = name.suffix(digestLength)
        return name.dropLast(digestLength).last == "-" && digits.allSatisfy(\.isHexDigit) ? digits : nil
    }

    private static func keys(ofName name: String) -> [Int64] {
        (digest(in: name) == nil ? [name] : [name, String(name.dropLast(digestLength + 1))]).map(key(ofRecording:))
    }
}

/// Hashes of names, by which a file that waits for a recording is found. The two share one if `find` matches them.
extension RecordingIndex {
    static func key(ofRecording name: String) -> Int64 {
        // Accents and kana may be composed in one name and decomposed in the other, so only ASCII and ideographs count.
        let letters = Spelling.loose.key(FileLocation(path: name).name).filter {
            $0.isASCII || $0.unicodeScalars.allSatisfy(\.properties.isUnifiedIdeograph)
        }
        // FNV-1a.
        return Int64(bitPattern: letters.utf8.reduce(0xCBF2_9CE4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 })
    }

    static func keys(ofLocation location: String) -> [Int64] {
        [FileLocation(path: location), FileLocation(url: location)].flatMap { [$0.name, $0.nameBeforeUpload] }
            .compactMap(\.self).flatMap(keys(ofName:))
    }

    static func keys(ofCompanion path: String) -> [Int64] {
        FileLocation(path: path).recordingNames.flatMap(keys(ofName:))
    }
}

extension SourceStore {
    /// The project's recordings, including those that are not cut yet.
    package func recordings(in project: ProjectID) async throws(StoreError) -> RecordingIndex {
        RecordingIndex(try await uploadedFiles(in: project).filter { $0.kind != .text })
    }
}
