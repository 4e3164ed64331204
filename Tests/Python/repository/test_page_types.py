"""`make lint` type-checks new scripts of the pages, and leaves the listed ones alone."""

import shutil
import subprocess

import pytest

from support.program import REPOSITORY

IMPORT = 'import { normaliseWord } from "./answers/words.js";\n'


@pytest.fixture
def check(tmp_path):
    shutil.copytree(REPOSITORY / "scripts", tmp_path / "scripts")
    untyped = ["static/js/answers/words.js", "static/js/login.js"]
    (tmp_path / "scripts/untyped-page-scripts.txt").write_text("".join(f"{path}\n" for path in untyped))
    (tmp_path / "static/js/answers").mkdir(parents=True)
    for path in untyped:
        shutil.copy(REPOSITORY / path, tmp_path / path)

    def run(script):
        (tmp_path / "static/js/new.js").write_text(script)
        return subprocess.run([tmp_path / "scripts/check-page-types.sh"], capture_output=True, text=True, check=False)

    return run


def test_a_typed_script_may_import_untyped_ones(check):
    done = check(IMPORT + "/** @param {string} word */\nexport const key = (word) => normaliseWord(word);\n")
    assert (done.returncode, done.stderr) == (0, "")


@pytest.mark.slow
def test_wrong_and_missing_types_are_errors(check):
    done = check(IMPORT + "/** @type {number} */\nconst count = 'one';\nconst key = (word) => normaliseWord(word);\n")
    assert done.returncode == 1 and "words.js" not in done.stderr
    assert "new.js(3,7): error TS2322" in done.stderr and "new.js(4,14): error TS7006" in done.stderr


def test_the_list_cannot_keep_the_name_of_a_deleted_script(check, tmp_path):
    (tmp_path / "static/js/login.js").unlink()
    assert "static/js/login.js" in check("").stderr
