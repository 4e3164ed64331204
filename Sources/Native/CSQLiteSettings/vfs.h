#ifndef QUORUM_CSQLITESETTINGS_VFS_H
#define QUORUM_CSQLITESETTINGS_VFS_H

/// Puts Quorum's layer on top of SQLite's default file system layer, for all connections that open afterwards.
void quorum_sqlite_register_vfs(void);

#endif
