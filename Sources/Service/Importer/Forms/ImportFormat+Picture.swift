internal import DatasetReader
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

extension ImportFormat {
    /// A picture is a table of one row, with its folder as a further column.
    static let picture = ImportFormat(name: "picture", title: "an image", kind: .form) { input, subject in
        subject == .items && MediaPath.isPicture(input.name)
    } open: { input, context in
        let form = context.project.form
        guard form.showsOnlyPicture else {
            throw ImportError(
                "invalid", input.path, "an image alone cannot fill the project's fields; import a table that names it")
        }
        var context = context
        context.settings.neighbours = NeighbourFiles(FileSet(file: input.path, named: input.name, context.settings))
        let folder = MemberPath.components(of: input.name).dropLast().last ?? ""
        let columns = [(form.fields[0].name, input.baseName), ("folder", folder)].map {
            Column(name: $0.0, storage: .utf8(UTF8Column([$0.1])))
        }
        return TableItemReader(Table(columns: columns), named: "picture", input, context)
    }
}

extension Form {
    var showsOnlyPicture: Bool { fields.count == 1 && fields[0].type == .image && !fields[0].isList }
}
