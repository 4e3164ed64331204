"""What the build shows: its progress and its errors, but no warning of a dependency."""

import subprocess

from support.program import REPOSITORY


def filtered(producer, command):
    script = f". scripts/build-output.sh; {{ {producer}; }} | {command}"
    return subprocess.run(["bash", "-euo", "pipefail", "-c", script], cwd=REPOSITORY, check=True, text=True,
                          capture_output=True).stdout.splitlines()


def test_only_warnings_about_dependencies_are_dropped():
    dropped = ["warning: 'yams': found 1 file(s) which are unhandled", "    /checkouts/Yams/CMakeLists.txt"]
    kept = [
        "warning: 'quorum': found 1 file(s) which are unhandled", "    /Sources/notes.txt",
        "error: 'yams': the manifest is invalid", "    a detail", "Table.swift:3:9: warning: 'rows' is unused",
    ]
    lines = " ".join(f'"{line}"' for line in dropped + kept + dropped)
    assert filtered(f"printf '%s\\n' {lines}", "without_dependency_warnings quorum") == kept


def test_each_diagnostic_is_shown_once():
    first = ["/Table.swift:3:9: error: cannot find 'rows'", "  3 | print(rows)"]
    second = ["/Table.swift:80:1: error: cannot find 'rows'", "80 | rows += 1"]
    lines = " ".join(f'"{line}"' for line in [*first, *first, "[2/9] Compiling B", *second, *second])
    assert filtered(f"printf '%s\\n' {lines}", "without_repeated_diagnostics") == [*first, "[2/9] Compiling B", *second]


def test_a_log_gets_progress_during_a_long_step_and_every_error_whole():
    producer = "echo '[1/9] Compiling A'; echo '[2/9] Compiling B'; printf 'error: in'; sleep 3; printf ' two parts'"
    lines = filtered(producer, "summarise_progress 2")
    assert [line for line in lines if not line.startswith("build: ")] == ["error: in two parts"]
    assert any(line.endswith("2 steps done, last: Compiling B") for line in lines)
