/// A page that an earlier release had, and its place in today's pages.
struct FormerPage: Sendable {
    static let all = [
        FormerPage("/adjudicate/:project", isOn: "review", showing: "contested"),
        FormerPage("/projects/:project/flags", isOn: "review", showing: "flags"),
        FormerPage("/groups/:project", isOn: "review", showing: "similar"),
        FormerPage("/projects/:project/spot-checks", isOn: "review", showing: "spot-checks"),
        FormerPage("/projects/:project/download", isOn: "export"),
        FormerPage("/projects/:project/versions", isOn: "export"),
        FormerPage("/projects/:project/report", isOn: "export", showing: "report"),
        FormerPage("/storage/:project", isOn: "sources", under: "storage"),
        FormerPage("/projects/:project/labels", isOn: "settings", under: "labels"),
        FormerPage("/projects/:project/allocations", isOn: "people", under: "allocations"),
        FormerPage("/projects/:project/evaluation", isOn: "model", under: "compare"),
    ]

    let path: String
    private let page: String
    private let view: String?
    private let section: String?

    private init(_ path: String, isOn page: String, showing view: String? = nil, under section: String? = nil) {
        (self.path, self.page, self.view, self.section) = (path, page, view, section)
    }

    /// Today's address, with the query of the former one.
    func address(inProject project: Int64, query: String?) -> String {
        let parameters = [view.map { "show=\($0)" }, query].compactMap(\.self).filter { !$0.isEmpty }
        return "/projects/\(project)/\(page)" + (parameters.isEmpty ? "" : "?" + parameters.joined(separator: "&"))
            + (section.map { "#\($0)" } ?? "")
    }
}
