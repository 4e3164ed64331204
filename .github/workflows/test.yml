# Runs `make test` for pull requests and for pushes to main.
name: Test

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

# A new push to a pull request cancels the run for the earlier push.
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      # Debian 12, as in the Dockerfile. Steps run as root, so `make test` can install its packages without sudo.
      image: swift:6.3-bookworm
      # The runner's first process is `tail`, which would never reap the processes that tests leave behind on purpose.
      options: --init
    env:
      LANG: C.UTF-8
      # Downloads would otherwise take disk space twice.
      PIP_NO_CACHE_DIR: "1"
    steps:
      - name: Install make, which the image lacks
        run: apt-get update && apt-get install --yes --no-install-recommends make
      # The tests of `make test` need no history, so the default depth of one commit is enough.
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Let root use the clone, which belongs to the runner's user
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: make test
      - name: Show how much disk space was left
        if: failure()
        run: df --human-readable .
