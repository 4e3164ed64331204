internal import QuorumCore

/// Finds the recordings that manifests name.
///
/// A name is often a path on another machine, or relative to a folder that is not stated, so the file that shares the
/// longest ending with it is taken. Such a guess is dropped if other rows speak against it, because a missing
/// `train/1.wav` must not become `test/1.wav`. Files outside of the set count only if the set may reach there.
struct RecordingLocator {
    private struct Match {
        let path: String
        /// The member, or for a file outside of the set the manifest's name for it.
        let name: String
        /// The number of components in which the file's path and the manifest's agree.
        let length: Int
        /// Whether the whole name fits, and not just its ending.
        let isCertain: Bool
        /// Whether the file is in the folder that the name leads to from its manifest.
        var isInPlace = false
    }

    /// A row's file. `folder` is the one that the row names.
    private typealias Candidate = (clip: Int, name: String, folder: String, match: Match)

    /// More members than this with the same ending cannot be told apart by a manifest's folder.
    private static let maxCandidates = 1000
    private static let maxEndingLength = 8

    private let set: FileSet
    /// The members by each ending of their path, without the extension.
    private var membersByEnding: [String: [String]] = [:]
    private var nearby: [String: RecordingPaths] = [:]

    /// - Parameter isCandidate: Whether a member is of the kind that the manifests name.
    init(in set: FileSet, among isCandidate: (String) -> Bool = Recording.isRecording) {
        self.set = set
        for member in set.members where isCandidate(member) {
            for ending in Self.endings(of: member) { membersByEnding[ending, default: []].append(member) }
        }
    }

    /// Replaces the names of the recordings that it finds with their files.
    mutating func locate(_ clips: inout [Clip], _ account: inout RecordAccount) {
        var guesses: [Candidate] = []
        // The best fit of any row to each file, and of any row that names each folder.
        var (byFile, byFolder): ([String: Int], [String: Int]) = ([:], [:])
        for (index, name, folder, match) in candidates(for: clips) {
            byFolder[folder] = max(byFolder[folder] ?? 0, match.isCertain ? .max : match.length)
            byFile[match.path] = max(byFile[match.path] ?? 0, match.isCertain ? max(match.length, 2) : match.length)
            if match.isCertain {
                clips[index].content = .file(path: match.path, name: match.name)
            } else {
                guesses.append((index, name, folder, match))
            }
        }
        let best = guesses.filter { $0.match.length == byFile[$0.match.path] && $0.match.length == byFolder[$0.folder] }
        let rivals = Dictionary(grouping: best, by: \.match.path).mapValues { Set($0.map(\.name)).count }
        let accepted = best.filter { rivals[$0.match.path] == 1 }
        for guess in accepted { clips[guess.clip].content = .file(path: guess.match.path, name: guess.match.name) }
        if let guess = accepted.first {
            let found = set.contains(guess.match.name) ? guess.match.name : guess.match.path
            account.note("recordings were found by the end of their path, such as \(found) for \(guess.name)")
        }
    }

    /// The file that fits each row, unless it belongs to another manifest or is not where the row's neighbours are.
    private mutating func candidates(for clips: [Clip]) -> [Candidate] {
        let manifestFolders = Set(Set(clips.lazy.map(\.manifest)).map { MemberPath.components(of: $0).dropLast() })
        var found: [Candidate] = []
        for (index, clip) in clips.enumerated() {
            guard case .named(let name) = clip.content, let match = match(name, listedIn: clip.manifest) else {
                continue
            }
            if !match.isInPlace, set.contains(match.name) {
                let own = MemberPath.components(of: clip.manifest).dropLast()
                let unnamed = MemberPath.components(of: match.name).dropLast(match.length)
                let owner = unnamed.indices.map { unnamed[...$0] }.last(where: manifestFolders.contains)
                if let owner, !own.starts(with: owner), !owner.starts(with: own) { continue }
            }
            let parents = MemberPath.components(of: name).dropLast()
            found.append((index, name, MemberPath.folder(of: clip.manifest) + parents.joined(separator: "/"), match))
        }
        let present = Set(found.filter(\.match.isInPlace).map(\.folder))
        return found.filter { $0.match.isInPlace || !present.contains($0.folder) }
    }

    private mutating func match(_ name: String, listedIn manifest: String) -> Match? {
        let (folder, endings) = (MemberPath.folder(of: manifest), Self.endings(of: name))
        let relative = MemberPath.components(of: folder + name).joined(separator: "/")
        if !name.hasPrefix("/"), set.contains(relative) {
            return Match(
                path: set.path(of: relative), name: relative, length: endings.count, isCertain: true, isInPlace: true)
        }
        let length = endings.lastIndex { membersByEnding[$0] != nil }.map { $0 + 1 }
        let member = length.flatMap { self.member(endingIn: endings[$0 - 1], named: name, in: folder) }
        let local = set.reachesOutside && !name.utf8.contains(0) ? MemberPath.folder(of: set.path(of: manifest)) : nil
        let stated = local.flatMap { Self.file(at: name, from: $0) }
        if let member, let length, stated.map({ FileSet.isSameFile($0, set.path(of: member)) }) ?? true {
            let fits = length == endings.count && (length > 1 || member.hasPrefix(folder))
            return Match(
                path: set.path(of: member), name: member, length: length, isCertain: fits || stated != nil,
                isInPlace: MemberPath.folder(of: member) == MemberPath.folder(of: relative))
        }
        if let stated {
            return Match(path: stated, name: name, length: endings.count, isCertain: true, isInPlace: stated != name)
        }
        guard length == nil, let local,
            let path = nearby[local, default: RecordingPaths(near: local)].path(of: name), FileSet.isFile(path)
        else { return nil }
        let shared = zip(endings, Self.endings(of: path)).count { $0 == $1 }
        return Match(
            path: path, name: name, length: shared, isCertain: shared == endings.count,
            isInPlace: MemberPath.folder(of: path) == MemberPath.folder(of: local + name))
    }

    /// Returns nil if several members fit equally well.
    private func member(endingIn ending: String, named name: String, in folder: String) -> String? {
        guard var candidates = membersByEnding[ending], candidates.count <= Self.maxCandidates else { return nil }
        let fileExtension = MemberPath.fileExtension(of: name)
        let preferences: [(String) -> Bool] = [
            { $0.hasPrefix(folder) }, { MemberPath.fileExtension(of: $0) == fileExtension },
        ]
        for isPreferred in preferences where candidates.count > 1 && candidates.contains(where: isPreferred) {
            candidates = candidates.filter(isPreferred)
        }
        return candidates.count == 1 ? candidates[0] : nil
    }

    /// The file on this machine that a path names as it stands.
    private static func file(at path: String, from folder: String) -> String? {
        // Kaldi's and Lhotse's paths start from the working directory.
        let paths = path.hasPrefix("/") ? [path] : [folder + path] + (path.contains("/") ? [path] : [])
        return paths.first(where: FileSet.isFile)
    }

    /// `c`, `b/c` and `a/b/c` for `a/b/c.wav`.
    private static func endings(of path: String) -> [String] {
        let components = MemberPath.components(of: Recording.isRecording(path) ? MemberPath.stem(of: path) : path)
        return components.suffix(maxEndingLength).reversed().reduce(into: []) { endings, name in
            endings.append(endings.last.map { name + "/" + $0 } ?? name)
        }
    }
}
