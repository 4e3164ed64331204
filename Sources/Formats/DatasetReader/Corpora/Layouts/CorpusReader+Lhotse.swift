internal import QuorumCore
internal import TableIO

/// Lhotse's manifests: cuts, also in the Shar layout, or recordings with supervisions. Each supervision is a clip.
extension CorpusReader {
    private enum LhotseManifest { case cuts, recordings, supervisions }

    func readLhotse(_ members: [String]) throws {
        let manifests = Dictionary(grouping: members, by: lhotseManifest)
        for member in manifests[.cuts] ?? [] {
            use(member, as: .lhotse)
            try forEachRecord(of: member) { cut, row in addCut(cut, row: row, of: member) }
        }
        if manifests[.cuts] != nil {
            usedMembers.formUnion(members.filter { $0.contains(".tar/") && $0.hasSuffix(".json") })
        }
        var recordings: [String: [String: JSONTree]] = [:]
        for member in manifests[.recordings] ?? [] {
            use(member, as: .lhotse)
            try forEachRecord(of: member) { recording, row in
                if manifests[.supervisions] == nil, manifests[.cuts] == nil {
                    let id = recording["id"] ?? .null
                    addSupervision(.object(["id": id]), of: recording, offset: 0, row: row, of: member)
                } else if let id = recording["id"]?.nonEmptyCell {
                    recordings[id, default: [:]][member] = recording
                }
            }
        }
        for member in manifests[.supervisions] ?? [] {
            use(member, as: .lhotse)
            guard manifests[.recordings] != nil || manifests[.cuts] == nil else { continue }
            let partner = member.replacing("supervisions", with: "recordings")
            try forEachRecord(of: member) { supervision, row in
                let id = supervision["recording_id"]?.nonEmptyCell ?? ""
                // Splits can each have a recording with the same ID.
                let candidates = recordings[id] ?? [:]
                guard let recording = candidates[partner] ?? (candidates.count == 1 ? candidates.values.first : nil)
                else {
                    return leaveOut(
                        row: row, of: member, "no manifest of recordings has its recording; import both in one folder")
                }
                addSupervision(supervision, of: recording, offset: 0, row: row, of: member)
            }
        }
    }

    private func lhotseManifest(_ member: String) -> LhotseManifest? {
        let path = set.path(of: member)
        // The samples of a shard have a small manifest each, which the cuts repeat.
        guard (try? TableFormat(path: path)) == .jsonl, !member.contains(".tar/"),
            ["\"supervisions\"", "\"sampling_rate\"", "\"recording_id\""].contains(
                where: start(of: member).contains),
            let table = try? TableBatches(path, options: options).next(), table["id"] != nil
        else { return nil }
        if table["supervisions"] != nil || table["tracks"] != nil { return .cuts }
        if table["sources"] != nil, table["sampling_rate"] != nil { return .recordings }
        let isSupervision = ["recording_id", "start", "duration"].allSatisfy { table[$0] != nil }
        return isSupervision && table["storage_type"] == nil ? .supervisions : nil
    }

    private func forEachRecord(of member: String, _ body: (JSONTree, Int) -> Void) throws(CorpusError) {
        do {
            let batches = try TableBatches(set.path(of: member), options: options)
            var row = 0
            while let table = try batches.next() {
                for index in 0..<table.rowCount {
                    let members = table.columns.map { ($0.name, $0.typedCell(index)) }
                    body(.object(Record(members) { first, _ in first }), row)
                    row += 1
                }
            }
        } catch {
            throw set.corpusError(error.code.rawValue, in: member, error.reason)
        }
    }

    private func addCut(_ cut: JSONTree, row: Int, of member: String) {
        guard let recording = cut["recording"], recording["sources"] != nil else {
            return leaveOut(
                row: row, of: member, "the cut is a mix, padding or only features, not a part of a recording")
        }
        let offset = cut["start"]?.finiteNumber ?? 0
        let whole: Record = ["id": cut["id"] ?? .null, "duration": cut["duration"] ?? .null]
        let listed = cut["supervisions"]?.elements ?? []
        // A shard holds the audio of the cut, under its ID.
        let isInShard = recording["sources"]?.elements?.first?["type"]?.text == "shar"
        for case .object(var supervision) in listed.isEmpty ? [.object(whole)] : listed {
            let start = supervision["start"]?.finiteNumber ?? 0
            let end = start + (supervision["duration"]?.finiteNumber ?? 0)
            if isInShard, start < -0.01 || end > (cut["duration"]?.finiteNumber ?? end) + 0.01 {
                leaveOut(row: row, of: member, "the supervision reaches beyond the audio of its cut")
                continue
            }
            supervision["channel"] = supervision["channel"] ?? cut["channel"]
            addSupervision(
                .object(supervision), of: recording, inShard: isInShard ? cut["id"]?.nonEmptyCell : nil,
                offset: isInShard ? 0 : offset, row: row, of: member)
        }
    }

    /// - Parameter offset: The time in the recording from which the supervision's start counts.
    private func addSupervision(
        _ supervision: JSONTree, of recording: JSONTree, inShard key: String? = nil, offset: Double, row: Int,
        of member: String
    ) {
        guard case .object(var record) = supervision else { return }
        let transforms = (recording["transforms"]?.elements ?? []).map { $0["name"]?.text }
        guard transforms.allSatisfy({ $0 == "Resample" }) else {
            return leaveOut(row: row, of: member, "its recording is an augmented copy")
        }
        let channels =
            record["channel"]?.nonEmptyCell.flatMap { JSONTree($0) }.map { ($0.elements ?? [$0]).compactMap(\.integer) }
            ?? []
        let sources = recording["sources"]?.elements ?? []
        let holding = sources.filter { source in
            sources.count == 1 || channels.allSatisfy { Self.channels(of: source).contains($0) }
        }
        guard holding.count == 1, var file = key ?? holding[0]["source"]?.text else {
            return leaveOut(row: row, of: member, "its channels are not in one file")
        }
        let held = Self.channels(of: holding[0])
        var channel = held.count > 1 && channels.count == 1 ? held.firstIndex(of: channels[0]) : nil
        if holding[0]["type"]?.text == "command" {
            guard let command = AudioCommand(file) else { return leaveOut(row: row, of: member, AudioCommand.refusal) }
            (file, channel) = (command.file, command.channel ?? channel)
        }
        let start = offset + (record["start"]?.finiteNumber ?? 0)
        let end = record["duration"]?.finiteNumber.map { start + $0 }
        let isWhole = start == 0 && channel == nil && (end == nil || end == recording["duration"]?.finiteNumber)
        let isSegment = destination?.asksForSegments == true && record["recording_id"] != nil
        if case .object(let custom)? = record.removeValue(forKey: "custom") { record.merge(custom) { own, _ in own } }
        for field in ["recording_id", "start", "duration", "channel"] { record[field] = nil }
        add(
            record, row: row, of: member, content: .named(file),
            part: isWhole && !isSegment ? nil : Clip.Part(start: start, end: end, channel: channel))
    }

    private static func channels(of source: JSONTree) -> [Int] {
        source["channels"]?.elements?.compactMap(\.integer) ?? []
    }
}
