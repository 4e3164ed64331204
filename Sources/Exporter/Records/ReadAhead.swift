/// Calls `body` with `count` pages in order, while the next one is read.
///
/// Reads run on the global executor, because the caller's thread may block. They do not overlap, because each concurrent
/// read would fill the page cache of another database connection.
func readAhead<Page: Sendable>(
    _ count: Int, read: @escaping @Sendable (Int) async throws(ExportError) -> Page,
    _ body: (Page) async throws(ExportError) -> Void
) async throws(ExportError) {
    let result: Result<Void, ExportError> = await withTaskGroup(of: Result<Page, ExportError>.self) { group in
        @Sendable func page(_ number: Int) async -> Result<Page, ExportError> {
            do throws(ExportError) {
                return .success(try await read(number))
            } catch {
                return .failure(error)
            }
        }
        do throws(ExportError) {
            var previous: Page?
            for number in 0...count {
                if number < count { group.addTask(executorPreference: globalConcurrentExecutor) { await page(number) } }
                if let previous { try await body(previous) }
                previous = try await group.next()?.get()
            }
            return .success(())
        } catch {
            group.cancelAll()
            return .failure(error)
        }
    }
    try result.get()
}
