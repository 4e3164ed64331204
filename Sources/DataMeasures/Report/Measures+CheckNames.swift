internal import DatasetReader

extension Measures {
    /// The families that checks belong to, such as `leakage`.
    static var families: [String] {
        var known: Set<String> = []
        return knownCheckIDs.compactMap { $0.split(separator: ".").first.map(String.init) }
            .filter { known.insert($0).inserted }
    }

    /// Returns the check or family that a mistyped name probably means. For example, `exact_overlap` suggests
    /// `leakage.exact_overlap`.
    ///
    /// - Parameter others: Other words that are valid in the same position.
    static func suggestion(for name: String, or others: [String] = []) -> String? {
        let problems = ProblemFamily.allCases.map(\.rawValue)
        if let whole = Suggestion.nearest(to: name, among: knownCheckIDs + problems + families + others) {
            return whole
        }
        let lastParts = knownCheckIDs.map { String($0.drop { $0 != "." }.dropFirst()) }
        return Suggestion.nearest(to: name, among: lastParts).flatMap { part in
            lastParts.firstIndex(of: part).map { knownCheckIDs[$0] }
        }
    }

    /// Expands a comma-separated list of checks, problems and families into check ids.
    public static func checkIDs(in list: String) throws(UnknownCheck) -> Set<String> {
        var chosen: Set<String> = []
        for part in list.split(separator: ",", omittingEmptySubsequences: false) {
            let name = String(part.drop { $0 == " " })
            let found = checkIDs(matching: name)
            guard !found.isEmpty else { throw UnknownCheck(name: name) }
            chosen.formUnion(found)
        }
        return chosen
    }
}

/// An error for a name that matches no check or family of checks.
public struct UnknownCheck: Error, Equatable, CustomStringConvertible {
    public let name: String

    public var description: String {
        guard let suggestion = Measures.suggestion(for: name) else {
            return "there is no check '\(name)'; the checks are: \(Measures.checkIDs.joined(separator: ", "))"
        }
        return "there is no check '\(name)'; did you mean \(suggestion)?"
    }
}
