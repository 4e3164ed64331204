internal import DatasetReader
internal import QuorumCore

/// Compares the times that manifests state with the lengths of the recordings.
extension Corpus {
    /// The recordings that have such times.
    var timedRecordings: Set<Clip.Content> {
        Set(clips.lazy.filter { ($0.part ?? $0.statedPart)?.end != nil }.map(\.content))
    }

    /// Decides which stated times cut a part out, and marks the parts that their recording is too short for.
    mutating func fitTimes(to durations: [Clip.Content: Double]) {
        let (dividing, foreign) = (manifestsWithSeveralParts, manifestsWithForeignTimes(durations))
        var (cut, ignored): ([Int], [Int]) = ([], [])
        for index in clips.indices {
            let clip = clips[index]
            if clip.part == nil, dividing.contains(clip.manifest) { clips[index].part = clip.statedPart }
            guard let duration = durations[clip.content] else { continue }
            if let part = clips[index].part {
                clips[index].isCutShort = part.start < duration && !part.lies(within: duration)
            } else if let part = clip.statedPart, let end = part.end,
                abs(duration - (end - part.start)) > RecordingTasks.maxOvershoot
            {
                if part.lies(within: duration), !foreign.contains(clip.manifest) {
                    clips[index].part = part
                    cut.append(index)
                } else {
                    ignored.append(index)
                }
            }
        }
        note(cut, "only the stated part of a longer recording was taken")
        note(ignored, "the stated times do not fit the recording as seconds, so all of it was taken")
        note(clips.indices.filter { clips[$0].isCutShort }, "the recording ends before the stated part does")
        accountForUnreadableTimes(cutting: dividing.union(cut.map { clips[$0].manifest }))
    }

    /// Where the other rows are parts, the whole recording would be the wrong audio.
    private mutating func accountForUnreadableTimes(cutting manifests: Set<String>) {
        let problem: Message = "the start or end is not a time such as 65.5 or 1:05.5"
        func isLost(_ clip: Clip) -> Bool { clip.hasUnreadableTimes && manifests.contains(clip.manifest) }
        for clip in clips where isLost(clip) { account.leftOut.add(.record, row: clip.row, of: clip.manifest, problem) }
        clips.removeAll(where: isLost)
        note(clips.indices.filter { clips[$0].hasUnreadableTimes }, "\(problem), so the whole recording was taken")
    }

    private var manifestsWithSeveralParts: Set<String> {
        var parts: [String: [Clip.Content: Clip.Part]] = [:]
        var manifests: Set<String> = []
        for clip in clips {
            guard let part = clip.statedPart else { continue }
            let earlier = parts[clip.manifest, default: [:]].updateValue(part, forKey: clip.content)
            if let earlier, earlier != part { manifests.insert(clip.manifest) }
        }
        return manifests
    }

    /// Most of their times lie outside of the clips, and so say where those were cut from.
    private func manifestsWithForeignTimes(_ durations: [Clip.Content: Double]) -> Set<String> {
        var balance: [String: Int] = [:]
        for clip in clips {
            guard let part = clip.statedPart, let duration = durations[clip.content] else { continue }
            balance[clip.manifest, default: 0] += part.lies(within: duration) ? 1 : -1
        }
        return Set(balance.filter { $0.value < 0 }.keys)
    }

    private mutating func note(_ indices: [Int], _ finding: Message) {
        guard let first = indices.first.map({ clips[$0] }) else { return }
        account.note(Message("for \(indices.count) of the rows, \(finding) (\(first.manifest), row \(first.row + 1))"))
    }
}

extension Clip.Part {
    fileprivate func lies(within duration: Double) -> Bool {
        let end = end ?? duration
        return start >= 0 && start < min(end, duration) && end <= duration + RecordingTasks.maxOvershoot
    }
}
