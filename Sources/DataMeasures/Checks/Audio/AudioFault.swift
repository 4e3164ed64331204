internal import QuorumCore

/// A quality problem in a recording.
enum AudioFault: String, CaseIterable {
    case unreadable
    case silent
    case mostlySilent = "mostly_silent"
    case clipped
    case narrow = "narrow_band"
    case offset = "dc_offset"
    case pace

    /// Nobody means a recording to be unreadable, silent or impossible to say in its time.
    var tier: Tier { [.unreadable, .silent, .pace].contains(self) ? .defect : .observation }

    /// Returns a clause that says how many recordings have the fault.
    func statement(count: Int) -> Message {
        switch self {
        case .unreadable:
            "\(count: count) recording\(plural: count) cannot be opened or decoded, or \(count == 1 ? "has" : "have") no sound "
                + "in the specified segment"
        case .silent: "\(count: count) recording\(plural: count) \(count == 1 ? "is" : "are") silent"
        case .mostlySilent: "\(count: count) recording\(plural: count) \(count == 1 ? "is" : "are") mostly silent"
        case .clipped: "\(count: count) recording\(plural: count) \(count == 1 ? "is" : "are") clipped"
        case .narrow: "\(count: count) recording\(plural: count) \(count == 1 ? "has" : "have") no high frequencies"
        case .offset: "\(count: count) recording\(plural: count) \(count == 1 ? "has" : "have") a DC offset"
        case .pace:
            "\(count: count) recording\(plural: count) \(count == 1 ? "has" : "have") too much or too little text for "
                + "the duration"
        }
    }

    var advice: Message {
        switch self {
        case .unreadable:
            "Replace recordings that cannot be decoded and fix segments that lie past the end, or drop their rows."
        case .silent: "Drop silent recordings."
        case .mostlySilent: "Listen to the mostly silent recordings and trim the silence."
        case .clipped: "Record at a lower gain; clipping cannot be undone."
        case .narrow:
            "Check where the narrowband recordings come from. If they were upsampled, you can train at the original "
                + "sample rate."
        case .offset: "Remove the DC offset by subtracting the mean."
        case .pace: "Listen to recordings whose transcript is too long or too short; they may be mismatched."
        }
    }
}
