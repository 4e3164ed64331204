// The wheel's `quorum` command, which replaces itself with the bundled program without starting Python.
//
// It knows the usual layouts: PREFIX/bin, with the package in PREFIX/lib/python3.N/site-packages. Any other, and any
// error, it leaves to the script `quorum-python`, which the installer writes into the same folder.

#include <errno.h>
#include <glob.h>
#include <libgen.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <unistd.h>

#define SCRIPT "quorum-python"
#define PROGRAM_PATTERN "../lib*/python3*/*-packages/quorum_data/_native/bin/quorum"
#define MAX_LINKS 40

typedef char Path[PATH_MAX];

static bool join(Path path, const char *folder, const char *name) {
    return snprintf(path, PATH_MAX, "%s/%s", folder, name) < PATH_MAX;
}

static bool contains(const char *folder, const char *name) {
    Path path;
    return join(path, folder, name) && access(path, F_OK) == 0;
}

// Finds the last folder with the script along the command's symbolic links. That need not be where they end, because
// an installer may link to its cache.
static bool find_bin(Path bin) {
    Path command, folder;
    bool is_found = false;
    snprintf(command, PATH_MAX, "%s", (const char *)getauxval(AT_EXECFN));
    for (int links = 0; links <= MAX_LINKS; links++) {
        Path target = "";
        bool is_link = readlink(command, target, PATH_MAX - 1) > 0;
        if (!realpath(dirname(command), folder)) break;
        if (contains(folder, SCRIPT)) {
            strcpy(bin, folder);
            is_found = true;
        }
        if (!is_link || !join(command, target[0] == '/' ? "" : folder, target)) break;
    }
    return is_found;
}

// Fails if several Pythons have the package under this prefix. lib64 is often only a link to lib.
static bool find_program(Path program, const char *bin) {
    Path pattern, first;
    glob_t matches;
    if (strpbrk(bin, "*?[\\") || !join(pattern, bin, PROGRAM_PATTERN) || glob(pattern, 0, NULL, &matches)) return false;
    bool is_unique = realpath(dirname(matches.gl_pathv[0]), first) && join(program, first, "quorum");
    for (size_t index = 1; is_unique && index < matches.gl_pathc; index++) {
        Path folder;
        is_unique = realpath(dirname(matches.gl_pathv[index]), folder) && strcmp(folder, first) == 0;
    }
    globfree(&matches);
    return is_unique;
}

// Finds a virtual environment's Python, or else the one in the script's first line, if that is only a path.
static bool find_python(Path python, const char *bin, const char *script) {
    if (contains(bin, "../pyvenv.cfg")) return join(python, bin, "python");
    FILE *file = fopen(script, "r");
    if (!file) return false;
    bool has_interpreter = fgetc(file) == '#' && fgetc(file) == '!' && fgets(python, PATH_MAX, file);
    fclose(file);
    if (!has_interpreter) return false;
    python[strcspn(python, "\n")] = '\0';
    return strstr(python, "/python") && access(python, X_OK) == 0;
}

int main(int count, char **arguments) {
    Path bin, script, program, python;
    if (count < 1 || !find_bin(bin) || !join(script, bin, SCRIPT)) {
        fputs("error: quorum needs " SCRIPT " beside it; use a link instead of a copy, or reinstall quorum-data\n",
              stderr);
        return 127;
    }
    // The program runs models with the interpreter that has the wheel's extras.
    if (find_program(program, bin) && find_python(python, bin, script) && setenv("QUORUM_PYTHON", python, 0) == 0) {
        arguments[0] = program;
        execv(program, arguments);
    }
    arguments[0] = script;
    execv(script, arguments);
    fprintf(stderr, "error: cannot run %s: %s; reinstall quorum-data\n", script, strerror(errno));
    return 126;
}
