#!/usr/bin/env bash
# Installs what Quorum needs on Debian 12 and says nothing when nothing is missing.
#
#   scripts/setup.sh          everything for tests and benchmarks
#   scripts/setup.sh spark    that, and Java and PySpark 4 and 3.5 (in .venv/readers/spark and spark3)
#   scripts/setup.sh system   the same as without an argument, except for the Python packages
#   scripts/setup.sh build    only what the release build and the wheel need
#   scripts/setup.sh demo     only what the demo needs, except for the Python packages
#
# System packages, Arrow, Lexbor, PDFium and the speech model need root or sudo; Python packages go into .venv.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/common.sh

mode=${1:-all}
case $mode in
    build) sections="compile release" ;;
    demo) sections="compile demo" ;;
    all | system) sections="compile release demo test" ;;
    spark) sections="compile release demo test spark" ;;
    *) fail "unknown mode '$mode'; use no argument, 'spark', 'system', 'build' or 'demo'" ;;
esac

check_swift() {
    local help="install it from https://www.swift.org/install/linux/ (swiftly is the shortest way), then run this again"
    command -v swift >/dev/null || fail "Swift 6.2 or newer is needed and 'swift' is not in PATH; $help"
    local version
    version=$(swift --version 2>&1) || fail "'swift' is in PATH but does not run; $help. It says: $version"
    version=$(sed -n 's/.*Swift version \([0-9.]*\).*/\1/p' <<<"$version" | head -n 1)
    is_at_least 6.2 "${version:-0}" || fail "Swift 6.2 or newer is needed and this is ${version:-unknown}; $help"
}

# Names in scripts/packages.txt that this mode wants and dpkg does not have.
missing_packages() {
    local wanted
    wanted=$(awk -v sections=" $sections " '/^## / { is_wanted = index(sections, " " $2 " ") }
        is_wanted && !/^#/ && NF { print $1 }' scripts/packages.txt)
    comm -23 <(sort -u <<<"$wanted") \
        <(dpkg-query -W -f '${db:Status-Status} ${Package}\n' | sed -n 's/^installed //p' | sort -u)
}

# Debian starts these servers when it installs them, and at every boot. The tests start their own instances.
test_services=(nginx pgbouncer postgresql)

absent_test_services() {
    local service
    for service in "${test_services[@]}"; do
        [ -e "/etc/init.d/$service" ] || echo "$service"
    done
}

# Stops and disables each of the named services that exists.
disable_services() {
    local service
    for service in "$@"; do
        [ -e "/etc/init.d/$service" ] || continue
        if ! { as_root service "$service" stop && as_root update-rc.d "$service" disable; } >/dev/null 2>&1; then
            say "could not stop $service, which the tests do not need; run: systemctl disable --now $service"
        fi
    done
}

install_packages() {
    if ! command -v dpkg-query >/dev/null; then
        say "this is not Debian; assuming that the equivalents of scripts/packages.txt are installed"
        return
    fi
    local missing
    missing=$(missing_packages)
    [ -n "$missing" ] || return 0
    local log packages new_services status=0
    mapfile -t packages <<<"$missing"
    # A service that the machine already has belongs to its owner, and keeps running.
    mapfile -t new_services < <(absent_test_services)
    say "installing ${#packages[@]} Debian packages from scripts/packages.txt"
    log=$(mktemp)
    { as_root apt-get update -qq && as_root env DEBIAN_FRONTEND=noninteractive \
        apt-get install -y -qq --no-install-recommends "${packages[@]}"; } >"$log" 2>&1 || status=$?
    disable_services "${new_services[@]}"
    if [ $status != 0 ]; then
        cat "$log" >&2
        fail "the packages ${packages[*]} could not be installed; apt-get's messages say why. Mend that and run this again"
    fi
    rm "$log"
}

install_packages
check_swift
scripts/install-arrow.sh
scripts/install-lexbor.sh
scripts/install-pdfium.sh
scripts/install-silero.sh
scripts/install-whisper-vocabulary.sh
case $mode in all | spark) scripts/install-python.sh ;; esac
[ "$mode" != spark ] || for name in spark spark3; do Tests/Readers/install.sh $name; done
