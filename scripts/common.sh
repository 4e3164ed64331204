# shellcheck shell=bash
# What the scripts here share; sourced, not run.

# The Python packages are installed uncompiled. With this variable, every process would compile them again.
unset PYTHONDONTWRITEBYTECODE

say() { echo "setup: $*" >&2; }

fail() {
    echo "error: $*" >&2
    exit 1
}

# is_at_least MINIMUM VERSION
is_at_least() { [ "$(printf '%s\n%s\n' "$1" "$2" | sort -V | head -n 1)" = "$1" ]; }

# Runs a command as root: as it is, or through sudo.
as_root() {
    if [ "$(id -u)" = 0 ]; then
        "$@"
    elif command -v sudo >/dev/null; then
        sudo "$@"
    else
        fail "root is needed and there is no sudo; as root, run scripts/setup.sh, or this: $*"
    fi
}

# A folder of pkg-config's own search path, in which SwiftPM finds a library with nothing set in the environment.
pkg_config_folder() {
    local search_path
    search_path=$(pkg-config --variable pc_path pkg-config)
    case ":$search_path:" in
        *:/usr/local/lib/pkgconfig:*) echo /usr/local/lib/pkgconfig ;;
        *) echo "${search_path%%:*}" ;;
    esac
}

# install_torch PIP_INSTALL_COMMAND...
# PyTorch's own index has builds without CUDA, a tenth of the size. A wheel that pip is set up to find locally wins.
install_torch() {
    local torch
    torch=$(grep '^torch==' Tests/requirements.txt)
    "$@" --no-index --no-deps "$torch" 2>/dev/null ||
        "$@" --retries 1 --no-deps --index-url https://download.pytorch.org/whl/cpu "$torch" 2>/dev/null ||
        say "no CPU build of $torch found; taking the default one"
}
