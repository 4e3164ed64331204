# Builds the wheel and the image for a tag such as 1.1.0, and publishes them. See docs/reference/operating/versioning.md#make-a-release.
name: Release

on:
  push:
    tags: ["[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  build:
    # Its glibc is older than Debian 12's, so trying the wheel here also tests the wheel's tag.
    runs-on: ubuntu-22.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check that the tag is the program's version
        run: grep --fixed-strings "current = \"$GITHUB_REF_NAME\"" Sources/Core/QuorumCore/QuorumVersion.swift
      - name: Build the wheel and the image
        run: |
          docker build --target wheel --output dist .
          docker build --tag quorum --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
          docker save --output image.tar quorum
      - name: Try both
        run: |
          python3 -m venv env
          env/bin/pip install --no-index dist/quorum_data-*.whl
          env/bin/quorum measure examples/reviews.csv --fail-on none
          docker run --rm --interactive quorum measure - --fail-on none < examples/reviews.csv
      - uses: actions/upload-artifact@v4
        with:
          name: wheel
          path: dist/*.whl
          if-no-files-found: error
      - uses: actions/upload-artifact@v4
        with:
          name: sources
          path: dist/*-lgpl-sources.tar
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
      - name: Create the release with the wheel and the source of its LGPL libraries
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes wheel/*.whl sources/*.tar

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
