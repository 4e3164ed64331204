# shellcheck shell=bash
# A PostgreSQL cluster that lives as long as the script that sources this; sets QUORUM_TEST_POSTGRES to its URL.

# PostgreSQL refuses to run as root, so root runs it as the user of Debian's package.
as_postgres() {
    if [ "$(id -u)" = 0 ]; then
        (cd / && exec setpriv --reuid postgres --regid postgres --init-groups env HOME=/ "$@")
    else
        "$@"
    fi
}

start_postgres() {
    local programs
    programs=$(compgen -G '/usr/lib/postgresql/*/bin' | sort -V | tail -n 1)
    if [ -z "$programs" ]; then
        echo "error: PostgreSQL is not installed; run scripts/setup.sh" >&2
        exit 1
    fi
    postgres_programs=$programs
    # Debian's /usr/bin/psql is a Perl wrapper that starts slowly, and the tests run psql hundreds of times.
    export PATH="$programs:$PATH"
    # The tests create and drop hundreds of databases of 500 files each, which is quicker in memory.
    local parent=/dev/shm
    [ "$(df --output=avail -BG /dev/shm 2>/dev/null | tr -dc 0-9)" -gt 4 ] 2>/dev/null || parent=/tmp
    postgres_folder=$(mktemp -d $parent/quorum-postgres.XXXXXX)
    [ "$(id -u)" != 0 ] || chown postgres "$postgres_folder"
    if ! as_postgres "$programs/initdb" -D "$postgres_folder/data" -A trust -U quorum -E UTF8 --locale C -N \
        >"$postgres_folder.log" 2>&1 || ! run_postgres; then
        cat "$postgres_folder.log" "$postgres_folder/server.log" >&2
        echo "error: PostgreSQL does not start" >&2
        stop_postgres
        exit 1
    fi
    export QUORUM_TEST_POSTGRES="postgresql:///postgres?host=$postgres_folder&user=quorum"
}

# Runs the cluster that is there.
run_postgres() {
    # A socket in the folder and no TCP port, unless $postgres_options say otherwise: nothing to collide with.
    # Durability is not under test.
    as_postgres "$postgres_programs/pg_ctl" -D "$postgres_folder/data" -w -s -l "$postgres_folder/server.log" \
        -o "-c listen_addresses='' -c unix_socket_directories='$postgres_folder' -c fsync=off -c max_connections=500 \
            -c full_page_writes=off -c wal_level=minimal -c max_wal_senders=0 ${postgres_options:-}" \
        start >>"$postgres_folder.log" 2>&1
}

# Ends it as a crash does; what it holds stays.
halt_postgres() {
    as_postgres "$postgres_programs/pg_ctl" -D "$postgres_folder/data" -m immediate -s stop >/dev/null 2>&1
}

stop_postgres() {
    halt_postgres
    rm -rf "$postgres_folder" "$postgres_folder.log"
}

# Prints the CPU seconds of the cluster so far, with those of the connections that have ended.
postgres_cpu_seconds() {
    local server
    server=$(head -n 1 "$postgres_folder/data/postmaster.pid")
    # After the name in parentheses, the parent is field 2, and the times in ticks are fields 12 to 15.
    cat /proc/[0-9]*/stat 2>/dev/null | awk -v server="$server" -v rate="$(getconf CLK_TCK)" '
        { process = $1; sub(/.*\) /, "") }
        process == server || $2 == server { ticks += $12 + $13 + $14 + $15 }
        END { print ticks / rate }'
}
