// Forces SQLite's WAL-reset race between two processes, and prints the committed rows that survive.
//
//   wal_reset_race DATABASE guarded|plain
//
// A checkpoint calls xUnfetch after it has read a changed header of the log, and before it looks at how much of the log
// is copied. At that moment, another process commits a transaction, which resets the log if it may.

#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "CSQLiteSettings.h"

static char **arguments;
static int interruptions;

static void run(sqlite3 *database, const char *sql) {
    if (sqlite3_exec(database, sql, NULL, NULL, NULL) == SQLITE_OK) return;
    fprintf(stderr, "%s: %s\n", sql, sqlite3_errmsg(database));
    exit(2);
}

static sqlite3 *open_database(void) {
    sqlite3 *database;
    if (sqlite3_open(arguments[1], &database) != SQLITE_OK) exit(2);
    run(database, "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA wal_autocheckpoint = 0");
    return database;
}

static int commit_in_another_process(sqlite3_file *file, sqlite3_int64 offset, void *page) {
    (void)file, (void)offset, (void)page;
    if (interruptions++ > 0) return SQLITE_OK;
    if (fork() == 0) execl(arguments[0], arguments[0], arguments[1], arguments[2], "writer", NULL);
    int status;
    if (wait(&status) < 0 || status != 0) exit(2);
    return SQLITE_OK;
}

static void checkpoint_with_interruption(sqlite3 *database) {
    sqlite3_file *file;
    sqlite3_file_control(database, "main", SQLITE_FCNTL_FILE_POINTER, &file);
    const sqlite3_io_methods *usual = file->pMethods;
    sqlite3_io_methods interrupted = *usual;
    interrupted.xUnfetch = commit_in_another_process;
    file->pMethods = &interrupted;
    if (sqlite3_wal_checkpoint_v2(database, NULL, SQLITE_CHECKPOINT_PASSIVE, NULL, NULL) != SQLITE_OK) exit(2);
    file->pMethods = usual;
}

static int print_row(void *context, int count, char **values, char **names) {
    (void)context, (void)count, (void)names;
    return puts(values[0]) < 0;
}

int main(int count, char **given) {
    arguments = given;
    if (strcmp(arguments[2], "guarded") == 0) quorum_sqlite_configure();
    sqlite3 *writer = open_database();
    if (count > 3) {
        run(writer, "INSERT INTO answer VALUES ('during the checkpoint')");
        return sqlite3_close(writer);
    }
    run(writer, "CREATE TABLE answer (text); CREATE TABLE later (text); CREATE TABLE filler (bytes)");
    sqlite3 *checkpointer = open_database();
    run(checkpointer, "SELECT * FROM answer");

    // A long log that is completely copied.
    run(writer, "INSERT INTO filler VALUES (zeroblob(100000)); PRAGMA wal_checkpoint");
    checkpoint_with_interruption(checkpointer);
    // The log grows past its earlier length, and is copied again.
    run(writer, "INSERT INTO later VALUES ('after the checkpoint')");
    run(writer, "INSERT INTO filler VALUES (zeroblob(400000)); PRAGMA wal_checkpoint");
    sqlite3_close(checkpointer);
    sqlite3_close(writer);

    printf("%s\n%s\n", sqlite3_libversion(), interruptions > 0 ? "interrupted" : "not interrupted");
    sqlite3_exec(open_database(), "SELECT * FROM answer UNION ALL SELECT * FROM later", print_row, NULL, NULL);
    return 0;
}
