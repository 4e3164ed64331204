import Foundation
import QuorumCore

/// A minimal ONNX reader that extracts the named tensors and the inputs of the LSTM node.
///
/// It reads only these protobuf fields:
///
/// - Model: 7 (graph).
/// - Graph: 1 (node), 5 (initialiser tensor).
/// - Tensor: 1 (dimensions), 2 (data type, where 1 is float32), 8 (name), 9 (little-endian raw data).
/// - Node: 1 (input name), 4 (operator type).
struct ONNXFile {
    private struct Tensor {
        var name = ""
        var shape: [Int] = []
        var type: UInt64 = 0
        var values: ArraySlice<UInt8> = []
    }

    private let path: String
    private var tensors: [String: Tensor] = [:]
    /// The names of the `LSTM` node's inputs: features, input weights, recurrent weights and biases.
    private(set) var recurrentInputs: [String] = []

    init(path: String) throws(ChunkingError) {
        self.path = path
        let data: Data
        do {
            data = try Data(contentsOf: URL(fileURLWithPath: path))
        } catch {
            throw ChunkingError(
                .unreadable, path: path, "the speech model can't be read (\(error.localizedDescription))",
                remedy: "name the model's .onnx file, or use \(option: .detector, "energy")")
        }
        do throws(ProtobufFields.Malformed) {
            var model = ProtobufFields([UInt8](data)[...])
            while let (field, value) = try model.next() {
                if field == 7, case .bytes(let graph) = value { try read(graph) }
            }
        } catch {
            throw Self.damaged(path, "it is not a complete ONNX file")
        }
    }

    /// Returns a tensor's values in row-major order, after validating its type and shape.
    func floats(_ name: String, shape: [Int]) throws(ChunkingError) -> [Float] {
        guard let tensor = tensors[name] else { throw Self.damaged(path, "it lacks \(name)") }
        let count = shape.reduce(1, *)
        guard tensor.type == 1, tensor.shape == shape, tensor.values.count == 4 * count else {
            throw Self.damaged(path, "\(name) is not \(shape) of 32-bit floats")
        }
        let values = tensor.values.withUnsafeBytes { bytes in
            (0..<count).map { index in
                let bits = bytes.loadUnaligned(fromByteOffset: 4 * index, as: UInt32.self)
                return Float(bitPattern: UInt32(littleEndian: bits))
            }
        }
        guard values.allSatisfy(\.isFinite) else { throw Self.damaged(path, "\(name) contains NaN or infinity") }
        return values
    }

    static func damaged(_ path: String, _ problem: Message) -> ChunkingError {
        ChunkingError(
            .damagedModel, path: path, "the speech model is damaged or unsupported: \(problem)",
            remedy: "install the speech model again, or use \(option: .detector, "energy")")
    }

    private mutating func read(_ graph: ArraySlice<UInt8>) throws(ProtobufFields.Malformed) {
        var fields = ProtobufFields(graph)
        while let (field, value) = try fields.next() {
            guard case .bytes(let part) = value else { continue }
            if field == 5 {
                let tensor = try Self.tensor(part)
                tensors[tensor.name] = tensor
            } else if field == 1 {
                let node = try Self.node(part)
                if node.kind == "LSTM" { recurrentInputs = node.inputs }
            }
        }
    }

    private static func tensor(_ bytes: ArraySlice<UInt8>) throws(ProtobufFields.Malformed) -> Tensor {
        var tensor = Tensor()
        var fields = ProtobufFields(bytes)
        while let (field, value) = try fields.next() {
            switch (field, value) {
            case (1, .number(let length)): tensor.shape.append(Int(clamping: length))
            case (2, .number(let type)): tensor.type = type
            case (8, .bytes(let name)): tensor.name = String(decoding: name, as: UTF8.self)
            case (9, .bytes(let values)): tensor.values = values
            default: continue
            }
        }
        return tensor
    }

    private static func node(
        _ bytes: ArraySlice<UInt8>
    ) throws(ProtobufFields.Malformed) -> (kind: String, inputs: [String]) {
        var (kind, inputs): (String, [String]) = ("", [])
        var fields = ProtobufFields(bytes)
        while let (field, value) = try fields.next() {
            guard case .bytes(let text) = value else { continue }
            if field == 1 { inputs.append(String(decoding: text, as: UTF8.self)) }
            if field == 4 { kind = String(decoding: text, as: UTF8.self) }
        }
        return (kind, inputs)
    }
}
