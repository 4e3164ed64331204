import QuorumCore
import Testing

@Suite struct JSONTreeTests {
    @Test func parsesEveryKindOfValue() {
        let tree = JSONTree(#" {"b": 0, "a": [1.50, true, null, "\ud83d\ude00\n"], "b": {}} "#)
        #expect(tree?.json == #"{"a":[1.50,true,null,"😀\n"],"b":{}}"#)
    }

    @Test(arguments: ["[1,]", #"{"a":1,}"#, "[NaN]", "-Infinity"])
    func rejectsExtensionsThatTableReadersAccept(text: String) throws {
        #expect(JSONTree(text) == nil)
        try Array(text.utf8).withUnsafeBufferPointer {
            var cursor = JSONCursor($0)
            try cursor.skipValue()
        }
    }

    @Test(arguments: ["", "[1] 2", "[1", #""\ud83d""#, "\"a\nb\"", "1e"])
    func rejectsMalformedInput(text: String) { #expect(JSONTree(text) == nil) }

    @Test(arguments: [".5", "+1", "01", "1."])
    func acceptsAnyDecimalNumber(text: String) { #expect(JSONTree(text) == .number(text)) }

    @Test(arguments: [16, 17])
    func limitsNesting(depth: Int) {
        let text = String(repeating: "[", count: depth) + "1" + String(repeating: "]", count: depth)
        #expect((JSONTree(text) != nil) == (depth == 16))
    }
}
