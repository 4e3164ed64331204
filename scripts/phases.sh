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

phase_line() { printf '%-28s %3d min %02d s  %s' "$1" $(($2 / 60)) $(($2 % 60)) "$3"; }

# Prints the table, and exits with 1 if a phase failed.
finish_phases() {
    printf '%s\n' "" "${phase_lines[@]}" "$(phase_line total $SECONDS "")"
    exit $phase_status
}
