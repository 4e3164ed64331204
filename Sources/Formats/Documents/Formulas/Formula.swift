internal import QuorumCore

/// Writes a formula on one line, such as `(a+b)/2`, from the events of a markup parser.
struct Formula {
    /// An element whose children are already written.
    struct Node {
        let name: String
        var properties: [String: String] = [:]
        var children: [Term] = []

        /// The children in a row, with brackets where one would run into its neighbour.
        var row: Term {
            let terms = children.filter { !$0.text.isEmpty }
            guard terms.count != 1 else { return terms[0] }
            let texts = terms.indices.map { index in
                let before = index > 0 ? terms[index - 1].text.last : nil
                let after = index + 1 < terms.count ? terms[index + 1].text.first : nil
                let touches = [before, after].contains {
                    $0.map { $0.isLetter || $0.isNumber || "(/√".contains($0) } == true
                }
                guard terms[index].isLoose, touches else { return terms[index].text }
                return "(\(terms[index].text))"
            }
            return Term(texts.joined())
        }
    }

    struct Term {
        /// The element that it was written from.
        var name = ""
        let text: String
        /// Whether a neighbour could be read as a part of it, as in `1/2x`.
        let isLoose: Bool

        init(_ text: String, isLoose: Bool = false) {
            self.text = text
            self.isLoose = isLoose
        }

        static func fraction(_ top: String, _ bottom: String, hasBar: Bool) -> Term {
            hasBar ? Term("\(operand(top))/\(operand(bottom))", isLoose: true) : Term("\(top); \(bottom)")
        }

        static func root(_ body: String, degree: String = "") -> Term {
            Term("\(Script.raised.written(degree))√\(operand(body))", isLoose: true)
        }

        static func scripted(_ base: String, below: String = "", above: String = "") -> Term {
            let base = base.allSatisfy(\.isLetter) ? base : operand(base)
            return Term(base + Script.lowered.written(below) + Script.raised.written(above))
        }

        /// Adds brackets, unless it is one sign or number, or has them.
        private static func operand(_ text: String) -> String {
            let isBracketed = text.first == "(" && text.last == ")" && !text.dropLast().contains(")")
            let isNumber = text.allSatisfy { $0.isASCII && $0.isNumber || $0 == "." }
            return text.count == 1 || isBracketed || isNumber ? text : "(\(text))"
        }
    }

    /// Each level copies its text, so readers refuse a formula that is deeper.
    static let maxDepth = 100

    private let write: (Node) -> Term
    private var open = [Node(name: "")]

    /// Begins inside the formula's outermost element.
    init(writing write: @escaping (Node) -> Term) {
        self.write = write
    }

    var problem: Message? {
        open.count > Self.maxDepth ? "a formula is nested more than \(Self.maxDepth) deep; remove it" : nil
    }

    mutating func start(_ name: String, properties: [String: String] = [:]) {
        open.append(Node(name: name, properties: properties))
    }

    /// Sets a property of the open element's parent.
    mutating func setOuter(_ property: String, to value: String?) {
        if open.count > 1 { open[open.count - 2].properties[property] = value }
    }

    /// The name of the open element.
    var current: String { open[open.count - 1].name }

    mutating func append(_ utf8: some Collection<UInt8>) {
        open[open.count - 1].children.append(Term(String(decoding: utf8, as: UTF8.self)))
    }

    /// Returns the formula's text if this ends its outermost element.
    mutating func end() -> String? {
        guard open.count > 1 else { return open[0].row.text }
        let node = open.removeLast()
        var term = write(node)
        term.name = node.name
        open[open.count - 1].children.append(term)
        return nil
    }
}
