"""A Whisper model with its processor, and the language token that it uses for each clip."""

import json
import sys
from collections import Counter, defaultdict
from pathlib import Path
from typing import Any

import torch
from transformers import WhisperForConditionalGeneration, WhisperProcessor, logging
from transformers.models.whisper.tokenization_whisper import TO_LANGUAGE_CODE

from ._export import Export

CLIPS_TO_DETECT_FROM = 8


class Whisper:
    def __init__(self, name: str, export: Export, language: str | None) -> None:
        """Loads a model that suits the export. `language` overrides the languages of its clips."""
        logging.disable_progress_bar()
        try:
            self.model = WhisperForConditionalGeneration.from_pretrained(
                name, dtype=torch.float32, use_safetensors=True
            )
            self.processor = WhisperProcessor.from_pretrained(name)
        except OSError as error:
            sys.exit(f"error: cannot load the model {name}: {error}")
        self.name = name
        self._export = export
        self._override = language
        self.config = self.model.generation_config
        self.is_multilingual: bool = getattr(self.config, "is_multilingual", False)
        tokens = self.config.lang_to_id if self.is_multilingual else {}
        self._codes = {token: tag.strip("<|>") for tag, token in tokens.items()}
        self._known = sorted(self._codes.values()) or ["en"]
        if language and language not in self._known:
            sys.exit(
                f"error: {name} lacks the language {language}; omit --language to get the one that sounds closest, "
                f"or choose a related one of: {' '.join(self._known)}"
            )
        features = f"whisper-{self.model.config.num_mel_bins}"
        if features != export.features:
            sys.exit(
                f"error: {name} needs the features {features}, but {export.folder} has {export.features}; "
                "export again with those, on the Export page or with --features"
            )

    def languages(self, clips: Any) -> dict[str, str]:
        """The language token of each clip, by its ID. Where the model has none, another stands in."""
        ids = list(clips["id"])
        rows = defaultdict(list)
        for row, key in enumerate(ids):
            rows[self._override or self._export.languages[key]].append(row)
        chosen = {}
        for stated, own in rows.items():
            code = stated if stated and stated in self._known else self._stand_in(stated, clips.select(own))
            chosen.update({ids[row]: code for row in own})
        return chosen

    def _stand_in(self, stated: str | None, clips: Any) -> str:
        if not self.is_multilingual:
            if stated:
                sys.exit(f"error: {self.name} knows only English, but some clips are in {stated}; choose another model")
            return "en"
        # The choice is saved with the model, so that scoring and further training use the token that it has learned.
        stand_ins = self.config.stand_in_languages = getattr(self.config, "stand_in_languages", {})
        key = stated or "und"
        saved = self._code(stand_ins.get(key)) or self._code(getattr(self.config, "language", None))
        stand_ins[key] = saved or self._detect(clips).most_common(1)[0][0]
        reason = f"in {stated}, which Whisper lacks" if stated else "without a language"
        print(f"{self.name}: using {stand_ins[key]} for the clips {reason}; --language chooses another")
        return str(stand_ins[key])

    def _code(self, language: object) -> str | None:
        """transformers saves a language as it was given: as `hi`, `Hindi` or `<|hi|>`."""
        name = str(language).lower().strip("<|>")
        code = TO_LANGUAGE_CODE.get(name, name)
        return code if code in self._known else None

    def warn_of_other_languages(self, clips: Any) -> None:
        """A wrong language trains without any error, and gives a model that writes captions in the wrong one."""
        if self._override or not self.is_multilingual:
            return
        stated = [self._export.languages[key] for key in clips["id"]]
        for code in (code for code in self._known if code in stated):
            heard = self._detect(clips.select([row for row, each in enumerate(stated) if each == code]))
            other, count = heard.most_common(1)[0]
            if code not in heard and 2 * count > heard.total():
                print(
                    f"warning: the clips whose language is {code} sound like {other} to {self.name}; if {code} is "
                    f"wrong, correct it under Sources and export again, or pass --language {other}", file=sys.stderr
                )

    def _detect(self, clips: Any) -> Counter[str]:
        rows = range(0, len(clips), max(1, len(clips) // CLIPS_TO_DETECT_FROM))[:CLIPS_TO_DETECT_FROM]
        return Counter(self._codes[int(self.model.detect_language(self._input(clips[row]))[0])] for row in rows)

    def labels(self, text: str, language: str) -> list[int]:
        """The tokens that follow the start token. Whisper begins a text with a space, by which programs join texts."""
        tokenizer = self.processor.tokenizer
        task = [f"<|{language}|>", "<|transcribe|>"] if self.is_multilingual else []
        # For a recording without speech, the model should write nothing.
        spoken = f" {text.replace('[silence]', '').strip()}".rstrip()
        words = tokenizer.encode(spoken, add_special_tokens=False, split_special_tokens=True, verbose=False)
        return [*tokenizer.convert_tokens_to_ids([*task, "<|notimestamps|>"]), *words, tokenizer.eos_token_id]

    def _input(self, clip: dict[str, Any]) -> Any:
        return clip["input_features"][None].to(self.model.device, torch.float32)

    def save_converter_files(self, folder: Path) -> None:
        """Writes the files that faster-whisper and whisper.cpp read, but that transformers 5 no longer saves."""
        tokenizer = self.processor.tokenizer
        self.processor.feature_extractor.save_pretrained(folder)
        tokenizer.backend_tokenizer.model.save(str(folder))
        (folder / "added_tokens.json").write_text(json.dumps(tokenizer.get_added_vocab()))
