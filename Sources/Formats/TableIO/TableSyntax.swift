/// How a file writes its rows.
package enum TableSyntax: Equatable, Sendable {
    case delimited(DelimitedDialect, lineCount: Int)
    case jsonLines
    case conll
    case worksheet
}
