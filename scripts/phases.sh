# shellcheck shell=bash
# Runs the phases of a test run, and ends with the time and the result of each; sourced, not run.

phase_lines=()
phase_status=0

# phase NAME COMMAND…: fails if the command does, and remembers that.
phase() {
    local name=$1 start=$SECONDS result=ok
    shift
    "$@" || { result=FAILED; phase_status=1; }
    phase_lines+=("$(phase_line "$name" $((SECONDS - start)) $result)")
    [ $result = ok ]
}

# phase_beside NAME COMMAND…: runs one phase while the next ones do. `finish_beside` waits for it and shows its output.
phase_beside() {
    beside_folder=$(mktemp -d)
    (
        phase "$1, meanwhile" "${@:2}" >"$beside_folder/output" 2>&1
        echo "${phase_lines[-1]}" >"$beside_folder/line"
        exit $phase_status
    ) &
    beside_process=$!
}

phase_line() { printf '%-28s %3d min %02d s  %s' "$1" $(($2 / 60)) $(($2 % 60)) "$3"; }

finish_beside() {
    wait "$beside_process" || phase_status=1
    cat "$beside_folder/output"
    phase_lines+=("$(cat "$beside_folder/line")")
    rm -r "$beside_folder"
}

# Prints the table, and exits with 1 if a phase failed.
finish_phases() {
    printf '%s\n' "" "${phase_lines[@]}" "$(phase_line total $SECONDS "")"
    exit $phase_status
}
