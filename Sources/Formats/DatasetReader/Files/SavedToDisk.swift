internal import Foundation
internal import QuorumCore

/// The layout written by `save_to_disk` in Hugging Face `datasets`: `dataset_dict.json` lists the split folders, and
/// each `state.json` lists a split's Arrow files.
package enum SavedToDisk {
    private struct Splits: Decodable { let splits: [String] }

    private struct State: Decodable {
        struct File: Decodable { let filename: String }

        let files: [File]
        let split: String?

        enum CodingKeys: String, CodingKey {
            case files = "_data_files"
            case split = "_split"
        }
    }

    /// Returns nil if the folder does not have this layout.
    package static func splits(in folder: String) throws(DatasetError) -> [DataLayout.Split]? {
        if FilePattern.exists(folder + "/dataset_dict.json") {
            let names = try decode(Splits.self, folder + "/dataset_dict.json").splits
            var splits: [DataLayout.Split] = []
            for name in names {
                guard SplitName.isFileName(name) else {
                    throw malformed(folder + "/dataset_dict.json", "'\(name)' is not a valid subfolder name")
                }
                splits.append(try split(folder + "/" + name, name: name))
            }
            return splits
        }
        guard FilePattern.exists(folder + "/state.json") else { return nil }
        return [try split(folder, name: nil)]
    }

    private static func split(_ folder: String, name: String?) throws(DatasetError) -> DataLayout.Split {
        let state = try decode(State.self, folder + "/state.json")
        if let outside = state.files.first(where: { !DataLayout.isSafeRelativePath($0.filename) }) {
            throw malformed(folder + "/state.json", "'\(outside.filename)' is not a file below this folder")
        }
        return DataLayout.Split(
            name: name ?? state.split ?? DataLayout.unnamed, files: state.files.map { folder + "/" + $0.filename },
            origin: folder)
    }

    private static func decode<Value: Decodable>(_ type: Value.Type, _ path: String) throws(DatasetError) -> Value {
        do {
            return try JSONDecoder().decode(type, from: Data(contentsOf: URL(filePath: path)))
        } catch {
            throw malformed(path, "this is not what save_to_disk writes, or cannot be read")
        }
    }

    private static func malformed(_ path: String, _ message: Message) -> DatasetError {
        DatasetError("malformed", path, "\(message); save the dataset again")
    }
}
