package import TableIO

extension Table {
    /// The part of its recording that each row is about, or nil if the rows are whole recordings.
    ///
    /// In a list of sound events, `offset` is the end of an event. In other tables, it is the start of the part.
    package var recordingParts: [Clip.Part]? {
        func seconds(_ column: String) -> [Double?]? { self[column]?.asNumbers()?.map { $0.isFinite ? $0 : nil } }
        if let events = EventColumns(self) {
            guard let starts = seconds(events.start), let ends = seconds(events.end) else { return nil }
            return zip(starts, ends).map { Clip.Part(start: max(0, $0 ?? 0), end: $1) }
        }
        let durations = seconds("duration")
        return seconds("offset")?.enumerated().map { Clip.Part(offset: max(0, $1 ?? 0), duration: durations?[$0]) }
    }
}
