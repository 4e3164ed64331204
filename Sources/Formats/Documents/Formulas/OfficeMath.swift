internal import TableIO

/// The formulas of Word documents.
enum OfficeMath {
    fileprivate static let elements: [StaticString] = [
        "acc", "bar", "d", "deg", "den", "e", "eqArr", "f", "fName", "func", "lim", "limLow", "limUpp", "m", "mr",
        "nary", "num", "phant", "rad", "sPre", "sSub", "sSubSup", "sSup", "sub", "sup", "t",
    ]
    /// Each stands in a list such as `dPr`, inside the element that it describes.
    fileprivate static let properties: [StaticString] = ["begChr", "chr", "endChr", "sepChr", "show", "type"]

    static func write(_ node: Formula.Node) -> Formula.Term {
        func all(_ name: String, _ separator: String = "") -> String {
            node.children.filter { $0.name == name }.map(\.text).joined(separator: separator)
        }
        func scripted(_ base: String) -> Formula.Term { .scripted(base, below: all("sub"), above: all("sup")) }
        let properties = node.properties
        switch node.name {
        case "f": return .fraction(all("num"), all("den"), hasBar: properties["type"] != "noBar")
        case "rad": return .root(all("e"), degree: all("deg"))
        case "sSub", "sSup", "sSubSup": return scripted(all("e"))
        case "sPre": return .init(scripted("").text + all("e"))
        case "nary": return .init("\(scripted(properties["chr"] ?? "∫").text) \(all("e"))")
        case "limLow": return .scripted(all("e"), below: all("lim"))
        case "limUpp": return .scripted(all("e"), above: all("lim"))
        case "func": return .init("\(all("fName")) \(all("e"))")
        case "acc": return .init(scripted(all("e")).text + (properties["chr"] ?? "\u{302}"))
        case "bar": return .init(scripted(all("e")).text + "\u{305}")
        case "d":
            let body = all("e", String((properties["sepChr"] ?? "|").unicodeScalars.prefix(1)))
            return .init((properties["begChr"] ?? "(") + body + (properties["endChr"] ?? ")"))
        case "phant" where ["0", "false", "off"].contains(properties["show"]): return .init("")
        case "m": return .init(all("mr", "; "))
        case "mr": return .init(all("e", ", "))
        case "eqArr": return .init(all("e", "; "))
        default: return node.row
        }
    }
}

extension Formula {
    mutating func start(office element: XMLElement) {
        let name = element.name
        if let property = OfficeMath.properties.first(where: { name == $0 }) {
            setOuter(property.description, to: element.text("val") ?? "")
        }
        start(OfficeMath.elements.first { name == $0 }?.description ?? "")
    }
}
