internal import DatasetReader
internal import QuorumCore

/// The start of a `.npy` file that holds a matrix of floats. `numpy.lib.format` describes the format.
struct NumPyHeader {
    /// NumPy itself refuses longer ones.
    static let maxLength = 10_012
    private static let magic = [0x93] + Array("NUMPY".utf8)

    /// The bytes before the numbers.
    let length: Int
    let count: Int
    let dimension: Int
    let bytesPerNumber: Int
    /// Fortran's order, which the values of a pandas frame have.
    let isByColumn: Bool

    init(_ start: [UInt8], path: String) throws(DatasetError) {
        func refusal(_ problem: Message) -> DatasetError {
            DatasetError(
                "bad_vectors", path, "\(problem); save them with np.save(path, np.vstack(vectors).astype('f4'))")
        }
        guard start.starts(with: Self.magic) else {
            if start.first == 0x80 { throw refusal("the vectors are in a pickle, which is not safe to load") }
            throw refusal("the vectors are \(start.starts(with: "PK".utf8) ? "in an archive, " : "")not in a .npy file")
        }
        let damaged = refusal("the vectors' header is damaged")
        guard start.count >= 12, (1...3).contains(start[6]) else { throw damaged }
        let textStart = start[6] == 1 ? 10 : 12
        length = textStart + start[8..<textStart].reversed().reduce(0) { $0 << 8 | Int($1) }
        guard length <= start.count else { throw damaged }
        let text = String(decoding: start[textStart..<length].filter { $0 > 0x20 }, as: UTF8.self)
        guard let order = text.firstMatch(of: /'fortran_order':(True|False)/)?.1,
            let shape = text.firstMatch(of: /'shape':(\([0-9,]*\))/)?.1
        else { throw damaged }
        switch text.firstMatch(of: /'descr':'([<>|]\w+)'/)?.1 {
        case "<f2": bytesPerNumber = 2
        case "<f4": bytesPerNumber = 4
        case "<f8": bytesPerNumber = 8
        case "|O": throw refusal("the vectors are pickled objects, which are not safe to load")
        case let type: throw refusal("the vectors' type is \(type ?? "a record"), not float16, float32 or float64")
        }
        guard let sizes = shape.wholeMatch(of: /\((\d+),(\d+),?\)/), let count = Int32(sizes.1),
            let dimension = Int(sizes.2), (1...VectorRows.maxDimension).contains(dimension)
        else { throw refusal("the vectors' shape is \(shape), not (rows, size of an embedding)") }
        (self.count, self.dimension, isByColumn) = (Int(count), dimension, order == "True")
    }

    var fileLength: Int { length + count * dimension * bytesPerNumber }
}
