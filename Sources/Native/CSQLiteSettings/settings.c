#include "CSQLiteSettings.h"

#include <sqlite3.h>
#include <stddef.h>

#include "vfs.h"

// Otherwise SQLite may plan for the values that are bound, and then prepares the statement again whenever they are bound
// anew. Newer versions do so for every bound LIMIT. A query must therefore spell out the condition of a partial index.
static int keep_query_plans(sqlite3 *database, char **error, const sqlite3_api_routines *api) {
    (void)error, (void)api;
    return sqlite3_db_config(database, SQLITE_DBCONFIG_ENABLE_QPSG, 1, NULL);
}

// Swift cannot call variadic C functions.
void quorum_sqlite_configure(void) {
    // The statistics take a global lock on every allocation.
    sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    // A label cycle's savepoint journals about 30 pages. By default, more than 64 KiB go to a temporary file.
    sqlite3_config(SQLITE_CONFIG_STMTJRNL_SPILL, 512 * 1024);
    // `RETURNING` and `IN` make tiny temporary tables, each of which would allocate 20 pages in advance.
    sqlite3_config(SQLITE_CONFIG_PAGECACHE, NULL, 0, 0);
    // Last, because they start SQLite.
    sqlite3_auto_extension((void (*)(void))keep_query_plans);
    quorum_sqlite_register_vfs();
}
