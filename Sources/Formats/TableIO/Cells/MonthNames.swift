internal import Foundation

/// Months by name in English, German, French, Spanish, Italian, Portuguese and Dutch.
package enum MonthNames {
    private static let names = [
        ["january", "januar", "jaenner", "janner", "janvier", "enero", "gennaio", "janeiro", "januari"],
        ["february", "februar", "fevrier", "febrero", "febbraio", "fevereiro", "februari"],
        ["march", "marz", "maerz", "mrz", "mars", "marzo", "marco", "maart", "mrt"],
        ["april", "avril", "abril", "aprile"],
        ["may", "mai", "mayo", "maggio", "maio", "mei"],
        ["june", "juni", "juin", "junio", "giugno", "junho"],
        ["july", "juli", "juillet", "julio", "luglio", "julho"],
        ["august", "aout", "agosto", "augustus"],
        ["september", "septembre", "septiembre", "setiembre", "settembre", "setembro"],
        ["october", "oktober", "octobre", "octubre", "ottobre", "outubro"],
        ["november", "novembre", "noviembre", "novembro"],
        ["december", "dezember", "decembre", "diciembre", "dicembre", "dezembro"],
    ]
    /// Maps each name, and each unambiguous prefix of three or more letters, to its month.
    private static let months: [String: Int] = {
        var found: [String: Set<Int>] = [:]
        for (index, names) in names.enumerated() {
            for name in names {
                for length in 3...name.count { found[String(name.prefix(length)), default: []].insert(index + 1) }
            }
        }
        return found.compactMapValues { $0.count == 1 ? $0.first : nil }
    }()

    /// - Parameter name: a lowercase name or abbreviation.
    package static func month(_ name: some StringProtocol) -> Int? {
        let isASCII = name.utf8.allSatisfy { $0 < 0x80 }
        return months[isASCII ? String(name) : name.folding(options: .diacriticInsensitive, locale: nil)]
    }
}
