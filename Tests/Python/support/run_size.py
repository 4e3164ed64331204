"""`make test` and `make test-full` run a quick share of what is slow by nature, and `make test-all` the whole."""

import os

IS_WHOLE = os.environ.get("QUORUM_TEST_ALL") == "1"
# `make test-races` sets this to "test" and to "requests"; see docs/explanation/pages.md.
SLOWED = os.environ.get("QUORUM_TEST_SLOWED")


def quick_or_whole(quick, whole):
    return whole if IS_WHOLE else quick
