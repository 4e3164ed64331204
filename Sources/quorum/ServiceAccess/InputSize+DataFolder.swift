import CommandSupport
import LabelServices
import LabelWorker

extension InputSize {
    init(versionIn folder: DataFolder) {
        self = folder.database == nil ? InputSize(versionInSQLite: DataDirectory(path: folder.path).database) : .unknown
    }
}
