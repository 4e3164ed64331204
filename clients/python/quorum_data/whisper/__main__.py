"""Fine-tunes Whisper on a Quorum export, and scores the result.

    python -m quorum_data.whisper train EXPORT --model openai/whisper-small --output_dir model
    python -m quorum_data.whisper score EXPORT openai/whisper-small model

Each command lists its options with --help.
"""

import sys
from importlib import import_module
from importlib.util import find_spec

from ._cores import limit_threads

PACKAGES = ["accelerate", "datasets", "torch", "transformers"]


def main() -> None:
    command, *arguments = sys.argv[1:] or ["--help"]
    if command in ("-h", "--help"):
        print(__doc__)
        return
    if command not in ("train", "score"):
        sys.exit(f"error: there is no command {command!r}; choose train or score")
    if missing := [name for name in PACKAGES if not find_spec(name)]:
        sys.exit(f"error: this needs {', '.join(missing)}; run {sys.executable} -m pip install 'quorum-data[training]'")
    print("Loading PyTorch and transformers…", file=sys.stderr, flush=True)
    limit_threads()
    import_module(f"._{command}", __package__).main(arguments)


if __name__ == "__main__":
    main()
