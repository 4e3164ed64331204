#ifndef QUORUM_CSQLITESETTINGS_H
#define QUORUM_CSQLITESETTINGS_H

/// Sets how SQLite uses memory and files. Call it once, before any database is opened.
void quorum_sqlite_configure(void);

#endif
