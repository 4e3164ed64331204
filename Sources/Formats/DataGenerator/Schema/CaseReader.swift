internal import DatasetReader
internal import TableIO
internal import YAMLFiles

/// Reads the distribution of one column, or of each of its cases. All cases share one table of strings.
struct CaseReader {
    private static let defaultVocabularySize = 10_000
    private static let defaultLength = Distribution(.uniform(4.5, 50.5), bounds: 5...50, decimals: 0)

    private let column: String
    private let type: ColumnType
    private var strings = UTF8Column()
    private var indices: [String: Int] = [:]
    /// Cases often inherit one large vocabulary. The keys are the paths of the fields that define it.
    private var vocabularies: [[String?]: WeightedValues] = [:]

    init(column: String, type: ColumnType) {
        self.column = column
        self.type = type
    }

    mutating func read(_ settings: YAMLMapping) throws -> ColumnModel.Case {
        let missingRate = try settings["missing"]?.number(in: 0...1) ?? 0
        let values: WeightedValues
        switch type {
        case .boolean:
            let probability = try settings["probability"]?.number(in: 0...1) ?? 0.5
            values = WeightedValues([(0, 1 - probability), (1, probability)])
        case .category:
            let field = try settings.require("values", example: "[red, green]")
            let exponent = try settings["zipf"]?.number(in: 0...10) ?? 0
            if field.node.text != nil {
                let count = try field.integer(in: 1...WeightedValues.maxCount)
                values = WeightedValues((0..<count).map { index(of: "\(column)_\($0)") }, zipf: exponent)
            } else {
                values = try WeightedValues(field, zipf: exponent) { index(of: try $0.text()) }
            }
        case .string:
            let field = try settings.require("pattern", example: "\"^^-####\"")
            if let pattern = field.node.text {
                values = WeightedValues([(index(of: pattern), 1)])
            } else {
                values = try WeightedValues(field, zipf: 0) { index(of: try $0.text()) }
            }
        case .text:
            let length = try settings["words"].map { try Self.length($0) } ?? Self.defaultLength
            return ColumnModel.Case(
                distribution: length, missingRate: missingRate, vocabulary: try vocabulary(settings))
        default:
            let scale: Scale =
                type == .float ? .float : type == .date ? .date : type == .timestamp ? .timestamp : .integer
            return ColumnModel.Case(distribution: try Distribution(settings, scale: scale), missingRate: missingRate)
        }
        return ColumnModel.Case(distribution: Distribution(.listed(values)), missingRate: missingRate)
    }

    /// Call this after reading all cases.
    func format(_ settings: YAMLMapping) throws -> ColumnModel.Format {
        switch type {
        case .float: return .float
        case .boolean: return .boolean
        case .date: return .date
        case .timestamp: return .timestamp
        case .category: return .category(strings)
        case .string: return .pattern(strings)
        case .text:
            let separator = try settings["separator"]?.text() ?? " "
            return .text(words: strings, separator: Array(separator.utf8))
        default: return .integer
        }
    }

    private mutating func index(of string: String) -> Double {
        if let index = indices[string] { return Double(index) }
        indices[string] = strings.count
        strings.append(string.utf8)
        return Double(strings.count - 1)
    }

    private static func length(_ field: YAMLField) throws -> Distribution {
        guard field.node.text == nil else {
            return Distribution(.listed(WeightedValues([(try Scale.wordCount.value(field), 1)])))
        }
        let settings = try YAMLMapping(field)
        let distribution = try Distribution(settings, scale: .wordCount)
        try settings.rejectUnknownKeys()
        return distribution
    }

    private mutating func vocabulary(_ settings: YAMLMapping) throws -> WeightedValues {
        let field = settings["vocabulary"]
        let zipf = settings["zipf"]
        let key = [field?.path, zipf?.path]
        if let vocabulary = vocabularies[key] { return vocabulary }
        let exponent = try zipf?.number(in: 0...10)
        let vocabulary: WeightedValues
        if let field, field.node.text == nil {
            vocabulary = try WeightedValues(field, zipf: exponent ?? 0) { index(of: try $0.text()) }
        } else {
            let count = try field?.integer(in: 1...WeightedValues.maxCount) ?? Self.defaultVocabularySize
            vocabulary = WeightedValues((0..<count).map { index(of: Self.madeUpWord($0)) }, zipf: exponent ?? 1)
        }
        vocabularies[key] = vocabulary
        return vocabulary
    }

    private static let consonants = Array("bdfghklmnprstvwz".utf8)
    private static let vowels = Array("aeiou".utf8)

    /// A distinct pronounceable word for each rank. As in real languages, frequent words are short.
    private static func madeUpWord(_ rank: Int) -> String {
        var letters: [UInt8] = []
        var rest = rank + 1
        // The syllables are the digits of the rank in bijective base 80.
        while rest > 0 {
            let syllable = (rest - 1) % (consonants.count * vowels.count)
            letters += [consonants[syllable % consonants.count], vowels[syllable % vowels.count]]
            rest = (rest - 1) / (consonants.count * vowels.count)
        }
        let ending = RandomKey(seed: rank).index(below: 2 * consonants.count)
        if ending < consonants.count { letters.append(consonants[ending]) }
        return String(decoding: letters, as: UTF8.self)
    }
}
