/// The dictionary encoding that a text column had in its file. Work on its cells can be done once for each value.
package struct CellDictionary: Sendable {
    /// The code of each row. Codes are numbered in order of first appearance, and null is a value like any other.
    package let codes: [UInt16]
    /// The first row and the number of rows with each code.
    package let firstRows: [Int]
    package let counts: [Int]
}
