# Builds the wheel and the image for a tag such as 1.1.0, and publishes them. See docs/reference/operating/versioning.md#make-a-release.
name: Release

on:
  push:
    tags: ["[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check that the tag is the program's version
        run: grep --fixed-strings "current = \"$GITHUB_REF_NAME\"" Sources/Core/QuorumCore/QuorumVersion.swift
      - name: Take the release notes from the changelog
        run: python3 .github/release_notes.py "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" > notes.md
      - name: Build the wheel and the image
        env:
          QUORUM_REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
        run: |
          docker build --build-arg QUORUM_REPOSITORY_URL --target wheel --output dist .
          docker build --build-arg QUORUM_REPOSITORY_URL --tag quorum \
            --label "org.opencontainers.image.source=$QUORUM_REPOSITORY_URL" .
          docker save --output image.tar quorum
      - name: Check the wheel against PyPI's size limit, before anything is published
        run: test "$(stat --format %s dist/quorum_data-*.whl)" -le $((100 * 1024 * 1024))
      - name: Try both
        run: |
          # Its glibc is older than Debian 12's, so this also tests the wheel's tag.
          docker run --rm --volume "$PWD:/src:ro" ubuntu:22.04 sh -ec '
            apt-get update
            apt-get install --yes --no-install-recommends python3-venv
            python3 -m venv /env
            /env/bin/pip install --no-index /src/dist/quorum_data-*.whl
            /env/bin/quorum measure /src/examples/reviews.csv --fail-on none'
          docker run --rm --interactive quorum measure - --fail-on none < examples/reviews.csv
      - uses: actions/upload-artifact@v4
        with:
          name: wheel
          path: dist/*.whl
          if-no-files-found: error
      - uses: actions/upload-artifact@v4
        with:
          name: sources
          path: |
            dist/*-lgpl-sources.tar
            dist/*-Package.resolved
          if-no-files-found: error
      - uses: actions/upload-artifact@v4
        with:
          name: notes
          path: notes.md
          if-no-files-found: error
      - uses: actions/upload-artifact@v4
        with:
          name: image
          path: image.tar
          if-no-files-found: error
          retention-days: 7

  github:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v4
      - name: Push the image
        run: |
          # The names of images are in lower case.
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          docker load --input image/image.tar
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker tag quorum "$image:$GITHUB_REF_NAME"
          docker push "$image:$GITHUB_REF_NAME"
      - name: Create the release with the wheel, the source of its LGPL libraries and its package versions
        run: >-
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file notes/notes.md
          wheel/*.whl sources/*.tar sources/*.resolved

  pypi:
    # The wheel is not published anywhere before its sources are.
    needs: github
    runs-on: ubuntu-24.04
    environment: pypi
    permissions:
      # For trusted publishing, which needs no stored token.
      id-token: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: wheel
          path: dist/
      - uses: pypa/gh-action-pypi-publish@release/v1
