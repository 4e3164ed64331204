import Foundation
import ModelClient
import ModelRuntime

/// Finds out whether PyTorch can use a GPU on this machine.
///
/// A device file does not prove that: WSL has `/dev/dxg` for any graphics chip, and PyTorch may be built for the CPU.
/// Importing PyTorch takes seconds, so a process asks once, and only if there is such a file.
package actor GPUCheck {
    package static let shared = GPUCheck()

    /// The devices of NVIDIA's driver, of AMD's ROCm and of WSL.
    private static let devices = ["/dev/nvidiactl", "/dev/kfd", "/dev/dxg"]
    /// A broken driver can hang.
    private static let timeout = Duration.seconds(60)
    private static let script = """
        import torch

        def load(name, on_download):
            return lambda request: torch.cuda.is_available()
        """

    private var question: Task<Bool?, Never>?

    package var hasGPU: Bool {
        get async {
            guard Self.devices.contains(where: FileManager.default.isReadableFile) else { return false }
            let asked = question ?? Task { await Self.askPyTorch() }
            question = asked
            if let answer = await asked.value { return answer }
            // The operator may install the packages while the server runs.
            if question == asked { question = nil }
            return false
        }
    }

    /// Returns nil if the packages are not installed.
    private static func askPyTorch() async -> Bool? {
        guard (try? await PythonModel.interpreter(with: LocalWhisper.packages)) != nil else { return nil }
        let answer = Task { () throws -> Bool in
            let python = try await PythonModel.load(
                "PyTorch", with: [PythonModel.Module("gpu", Array(script.utf8))], needing: LocalWhisper.packages)
            return try await python.reply(to: "cuda")
        }
        let deadline = Task {
            try await Task.sleep(for: timeout)
            answer.cancel()
        }
        defer { deadline.cancel() }
        return (try? await answer.value) ?? false
    }
}
