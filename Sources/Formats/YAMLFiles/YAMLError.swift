package import QuorumCore

/// Why a text cannot be read as YAML. It quotes no value, since that may be a secret.
package struct YAMLError: Error {
    /// From 1.
    package let line: Int
    package let column: Int
    /// What is wrong and what to change, or nil if the text exceeds the limits of size and depth.
    package let problem: Message?
}

extension YAMLError {
    /// Puts a complaint of LibYAML into the terms of somebody who edits the file.
    ///
    /// - Parameters:
    ///   - opening: The line on which the enclosing bracket, quote or block begins. One that is never closed is noticed
    ///     only later.
    ///   - isAtTab: Whether the parser stopped at a tab.
    static func explanation(of complaint: String, opening: Int, isAtTab: Bool) -> Message {
        func says(_ phrases: String...) -> Bool { phrases.contains { complaint.contains($0) } }
        return switch complaint {
        case _ where says("a tab character") || isAtTab && says("cannot start any token"):
            "the line is indented with a tab; use spaces"
        case _ where says("cannot start any token", "alphabetic or numeric"):
            "a value starts with a special character, such as *, @ or %; put it in quotes"
        case _ where says("escape character", "hexdecimal number"):
            "a backslash has a special meaning in double quotes; use single quotes"
        case _ where says("mapping values are not allowed"):
            "a colon is out of place; put the value in quotes, or correct the indentation"
        case _ where says("could not find expected ':'"):
            "the key in line \(opening) has no colon; write it as 'name: value'"
        case _ where says("unexpected end of stream", "unexpected document indicator"):
            "the quote from line \(opening) is never closed; close it"
        case _ where says("expected ',' or"):
            "the bracket from line \(opening) is not closed, or a comma is missing; add it, or put the value in quotes"
        case _ where says("expected node content"):
            "a value or a closing bracket is missing; add it"
        case _ where says("expected key", "expected '-' indicator"):
            "this does not fit the block from line \(opening); correct the indentation, or put the whole value in quotes"
        default: Message(verbatim: complaint)
        }
    }
}
