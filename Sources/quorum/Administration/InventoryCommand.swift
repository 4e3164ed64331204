import ArgumentParser
import CommandSupport
import LabelStore

/// `quorum inventory`: lists what a server stores, and what erasure does to it.
struct InventoryCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "inventory",
        abstract: "List the kinds of personal data that a server stores, and how each is erased.",
        discussion: "Prints JSON Lines, with one line for each text column of the database and each kind of file. "
            + "The line of a file also says how it is backed up, verified and counted.")

    func run() throws {
        for entry in DataInventory.entries { print(try CommandOutput.json(entry)) }
    }
}
