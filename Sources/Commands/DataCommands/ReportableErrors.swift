import AudioChunker
import BoundedMemory
import CommandSupport
import DatasetReader
import DurableFiles
import MapReduce
package import QuorumCore
import TableIO
import Transcripts

extension ChunkingError: ReportableError {
    package var commandFailure: CommandFailure {
        CommandFailure(code.rawValue, explanation: explanation, path: path).blamingDisk(if: isDiskFull)
    }
}

extension DatasetError: ReportableError {
    package var commandFailure: CommandFailure {
        CommandFailure(code, explanation: explanation, path: path).blamingDisk(if: isDiskFull)
    }
}

extension FileError: ReportableError {
    package var commandFailure: CommandFailure {
        CommandFailure("unwritable", description, path: path)
    }
}

extension MapReduceError: ReportableError {
    package var commandFailure: CommandFailure {
        CommandFailure(code.rawValue, description, path: path)
    }
}

extension MemoryBoundError: ReportableError {
    package var commandFailure: CommandFailure {
        CommandFailure(code, description, path: path)
    }
}

extension TableError: ReportableError {
    package var commandFailure: CommandFailure {
        CommandFailure(code.rawValue, explanation: explanation, path: path).blamingDisk(if: isDiskFull)
    }
}

extension TranscriptError: ReportableError {
    package var commandFailure: CommandFailure {
        CommandFailure("invalid", explanation: explanation, path: path)
    }
}
