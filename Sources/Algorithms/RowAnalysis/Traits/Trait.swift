internal import CoreAlgorithms

/// Something about the form of a cell, as opposed to its subject.
package enum Trait: Sendable {
    case empty, wholeNumber
    case number(Double)
    case equals([UInt8])
    /// Up to three tokens.
    case begins([UInt8])
    case ends([UInt8])
    case contains(CharacterClass)
    case pair(CharacterClass, CharacterClass)
    case first(CharacterClass)
    case last(CharacterClass)

    /// The same in every column. The last four bits are the case.
    @inline(__always)
    var key: UInt64 {
        switch self {
        case .empty: 0
        case .wholeNumber: 1
        case .number(let value): ByteHash.hash(word: value.bitPattern, seed: 0) << 4 | 2
        case .equals(let text): text.digest << 4 | 3
        case .begins(let text): text.digest << 4 | 4
        case .ends(let text): text.digest << 4 | 5
        case .contains(let one): UInt64(one.code) << 4 | 6
        case .pair(let one, let next): UInt64(one.code) << 32 | UInt64(next.code) << 4 | 7
        case .first(let one): UInt64(one.code) << 4 | 8
        case .last(let one): UInt64(one.code) << 4 | 9
        }
    }

    /// Of traits that fit equally well, a reader learns most from the one with the highest.
    var clarity: Double {
        switch self {
        case .empty, .number, .equals: 0.06
        case .contains: 0.05
        case .pair: -0.05
        case .begins(let text), .ends(let text): 1e-4 * Double(text.count)
        case .wholeNumber, .first, .last: 0
        }
    }
}

/// The cells of a column that have each trait.
struct TraitIndex {
    private(set) var traits: [Trait] = []
    /// In ascending order, by trait.
    private(set) var cells: [[Int]] = []
    private var numbers = KeyNumbers()
    private var lastCells: [Int] = []

    func cells(with trait: Trait) -> [Int] { numbers[trait.key].map { cells[$0] } ?? [] }

    func count(of trait: Trait) -> Int { cells(with: trait).count }

    /// The traits that so many cells have.
    func entries(within counts: some RangeExpression<Int>) -> [(trait: Trait, cells: [Int])] {
        traits.indices.filter { counts.contains(cells[$0].count) }.map { (traits[$0], cells[$0]) }
    }

    /// - Precondition: No later cell has been added with this trait.
    /// - Returns: Whether the trait is new for the cell.
    @inline(__always) @discardableResult
    mutating func add(_ trait: Trait, to cell: Int) -> Bool {
        let number = numbers.insert(trait.key)
        if number == traits.count {
            traits.append(trait)
            cells.append([])
            lastCells.append(-1)
        }
        guard lastCells[number] != cell else { return false }
        lastCells[number] = cell
        cells[number].append(cell)
        return true
    }

    /// Reads the first 400 and the last 200 bytes.
    mutating func addCharacters(of text: [UInt8], to cell: Int, _ scanner: inout TextScanner) {
        var previous: CharacterClass?
        var isInRun = false
        let middle = min(400, text.count)
        for range in [0..<middle, max(middle, text.count - 200)..<text.count] {
            scanner.forEachCharacter(in: text, range) { character, _, _ in
                let repeats = previous?.code == character.code
                guard !repeats || !isInRun else { return }
                if previous.map({ add(.pair($0, character), to: cell) }) ?? add(.first(character), to: cell) {
                    add(.contains(character), to: cell)
                }
                previous = character
                isInRun = repeats
            }
        }
        if let previous { add(.last(previous), to: cell) }
    }
}
