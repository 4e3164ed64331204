# shellcheck shell=bash
# Filters for the output of `swift build`; sourced, not run.

# without_dependency_warnings PACKAGE
# Drops SwiftPM's warnings about other packages than PACKAGE, with their indented lines. Errors are kept.
without_dependency_warnings() {
    local line is_dropped=
    while IFS= read -r line || [ -n "$line" ]; do
        case $line in
            # Package.swift causes these two on purpose, by QUORUM_DATA_ONLY and by compiling file by file.
            "warning: '$1': dependency '"*"' is not used by any target") is_dropped=${QUORUM_DATA_ONLY:-} ;;
            "warning: ignoring -num-threads argument"*) is_dropped=1 ;;
            "warning: '$1': "*) is_dropped= ;;
            "warning: '"*"': "*) is_dropped=1 ;;
            " "*) ;;
            *) is_dropped= ;;
        esac
        [ -n "$is_dropped" ] || printf '%s\n' "$line"
    done
}

# If a module is compiled file by file, SwiftPM prints each diagnostic once for every file. This keeps the first copy.
without_repeated_diagnostics() {
    local line is_repeat=
    local -A seen
    while IFS= read -r line || [ -n "$line" ]; do
        case $line in
            /*": error: "* | /*": warning: "* | /*": note: "* | "[#"*)
                is_repeat=${seen[$line]:-}
                seen[$line]=1
                ;;
            " "* | [0-9]*" |"* | "") ;;
            *) is_repeat= ;;
        esac
        [ -n "$is_repeat" ] || printf '%s\n' "$line"
    done
}

# summarise_progress SECONDS
# Into a pipe, SwiftPM prints a line for each of a thousand steps, and nothing while a large module compiles.
# This prints one line every SECONDS instead. SwiftPM's total is left out, because the total grows with every module.
summarise_progress() {
    local interval=$1 start=$SECONDS printed=$SECONDS progress=planning part line='' status=0
    local step='^\[([0-9]+)/[0-9]+\] (.*)'
    while [ $status != 1 ]; do
        status=0
        IFS= read -r -t 1 part || status=$?
        # A read that times out returns the start of a line.
        line+=$part
        if [ $status = 0 ] || { [ $status = 1 ] && [ -n "$line" ]; }; then
            if [[ $line =~ $step ]]; then
                progress="${BASH_REMATCH[1]} steps done, last: ${BASH_REMATCH[2]}"
            elif [[ $line != "Building for "* ]]; then
                printf '%s\n' "$line"
            fi
            line=
        fi
        if ((SECONDS - printed >= interval)); then
            printed=$SECONDS
            printf 'build: %d min %02d s, %s\n' $(((printed - start) / 60)) $(((printed - start) % 60)) "$progress"
        fi
    done
}
