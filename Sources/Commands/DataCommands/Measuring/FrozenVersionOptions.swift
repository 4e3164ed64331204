package import ArgumentParser

/// Options that select a frozen version of a project.
package struct FrozenVersionOptions: ParsableArguments {
    @Option(help: ArgumentHelp("The data folder of quorum serve.", valueName: "dir"))
    package var data: String?

    @Option(
        help: ArgumentHelp(
            "The PostgreSQL database, if the server uses one (default: QUORUM_DATABASE).", valueName: "url"))
    package var database: String?

    @Option(help: "Name or id of the project.")
    package var project: String?

    @Option(help: "Name (v1), tag or digest of the version.")
    package var version: String?

    package init() {}

    package var isSpecified: Bool { data != nil || database != nil || project != nil || version != nil }
}
