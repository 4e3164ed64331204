/// How a recording is cut into chunks.
public struct Cutting: Sendable, Hashable {
    /// Where the cuts are.
    public enum Places: Sendable, Hashable {
        /// At pauses, within the limits of the `ChunkingSettings`.
        case pauses
        /// Nowhere: the recording is one chunk.
        case whole
        /// Each segment is a chunk, whatever its length. They may overlap, and what lies between them is left out.
        case segments([Segment])
        /// At the line ends of a text. A recording has none, and is cut at pauses.
        case lines
    }

    /// `Places` without the segments, as it is stored and shown.
    public enum Kind: String, Sendable, Codable, CaseIterable {
        case pauses, whole, segments, lines
    }

    /// A stretch of a recording. Times are seconds on the recording's own timeline.
    public struct Segment: Sendable, Hashable, Codable {
        public var start: Double
        /// nil for the end of the recording.
        public var end: Double?
        /// The zero-based channel to take alone.
        public var channel: Int?
        public var details: ClipDetails

        public init(start: Double, end: Double?, channel: Int? = nil, details: ClipDetails = ClipDetails()) {
            self.start = start
            self.end = end
            self.channel = channel
            self.details = details
        }
    }

    public var places: Places
    /// Whether each channel has a speaker of its own, so that no chunk mixes channels.
    ///
    /// Each channel is then cut at its own pauses, without the stretches in which it is silent. A segment that names no
    /// channel gets the one on which its speaker is heard, or the mix if they are heard on all.
    public var splitsChannels: Bool
    /// The zero-based audio stream of a file that has several, or nil for its default one.
    public private(set) var stream: Int?

    /// The streams that an upload or an import may choose.
    package static let streams = 0...99

    public init(_ places: Places = .pauses, splitsChannels: Bool = false) {
        self.places = places
        self.splitsChannels = splitsChannels
    }

    /// For `.segments`, the list is empty.
    public init(kind: Kind, splitsChannels: Bool) {
        switch kind {
        case .pauses: places = .pauses
        case .whole: places = .whole
        case .segments: places = .segments([])
        case .lines: places = .lines
        }
        self.splitsChannels = splitsChannels
    }

    /// The same cuts in another audio stream.
    public func with(stream: Int?) -> Cutting {
        var cutting = self
        cutting.stream = stream
        return cutting
    }

    public var kind: Kind {
        switch places {
        case .pauses: .pauses
        case .whole: .whole
        case .segments: .segments
        case .lines: .lines
        }
    }

    /// Empty unless the cuts are at given segments.
    public var segments: [Segment] { if case .segments(let segments) = places { segments } else { [] } }

    public static let pauses = Cutting()
    public static let whole = Cutting(.whole)
}

/// What is known about one chunk of a recording, beyond the details of its source.
public struct ClipDetails: Sendable, Hashable, Codable {
    /// Its ID in the corpus that it comes from, which is unique in a project.
    public var item: String?
    public var speaker: String?
    /// What must stay within one split. If nil, it is the source's group.
    public var group: String?
    /// Other fields, as a JSON object.
    public var metadata: String?

    public init(item: String? = nil, speaker: String? = nil, group: String? = nil, metadata: String? = nil) {
        self.item = item
        self.speaker = speaker
        self.group = group
        self.metadata = metadata
    }
}
