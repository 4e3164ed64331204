#!/usr/bin/env bash
# Installs Whisper's vocabulary, with which `quorum export` counts the tokens of transcripts.
#
# It comes out of OpenAI's source package, and goes to /usr/local/share/quorum. With an absolute path as its argument,
# the script installs it there instead and needs no root.
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/common.sh

folder=${1:-/usr/local/share/quorum}
version=20250625
sum=37a91a3921809d9f44748ffc73c0a55c9f366c85a3ef5c2ae0cc09540432eb96
vocabulary=whisper_multilingual.tiktoken
licence=whisper_LICENSE.txt

! { [ -f "$folder/$vocabulary" ] && [ -f "$folder/$licence" ]; } || exit 0

say "installing the vocabulary of openai-whisper $version under $folder"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
/usr/bin/python3 -m venv "$work/venv"
echo "openai-whisper==$version --hash=sha256:$sum" >"$work/pin.txt"
"$work/venv/bin/pip" download --quiet --disable-pip-version-check --no-deps --dest "$work" --requirement "$work/pin.txt"
tar --extract --file "$work"/openai_whisper-*.tar.gz --directory "$work" --strip-components 1
mv "$work/whisper/assets/multilingual.tiktoken" "$work/$vocabulary"
mv "$work/LICENSE" "$work/$licence"
# The licence comes last, so that an interrupted copy is repeated.
copy=(install -D --mode 644 --target-directory "$folder" "$work/$vocabulary" "$work/$licence")
if [ $# = 0 ]; then as_root "${copy[@]}"; else "${copy[@]}"; fi
