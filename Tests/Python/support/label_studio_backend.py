"""Backends for PyPI's label-studio-ml, written as for Label Studio. They know nothing of Quorum.

Usage: label_studio_backend.py CLASS FD, where FD is a listening socket. The working directory holds the models.
"""

# ruff: noqa: E402
import os
import re
import sys

# label-studio-ml imports PyTorch if it can, which takes seconds.
sys.modules["torch"] = None

import flask
import numpy
import soundfile
from label_studio_ml.api import init_app
from label_studio_ml.model import LabelStudioMLBase
from label_studio_ml.utils import get_single_tag_keys
from werkzeug.serving import make_server


class Keywords(LabelStudioMLBase):
    """Answers any question about texts by simple rules, with the names that it finds in the configuration."""

    def predict(self, tasks, **_):
        name, control = next(iter(self.parsed_label_config.items()))
        region = {"from_name": name, "to_name": control["to_name"][0], "type": control["type"].lower()}
        predictions = []
        for task in tasks:
            texts = [task["data"][source["value"]] for source in control["inputs"]]
            if "crash" in texts[0]:
                raise ValueError("cannot read this")
            if "restart" in texts[0]:
                flask.after_this_request(restart_after)
            values = self.values(control, *texts)
            predictions.append({"result": [region | {"value": value} for value in values], "score": 0.75})
        return predictions

    def values(self, control, text, other=None):
        found = [label for label in control["labels"] if label in text]
        match control["type"]:
            case "Choices":
                return [{"choices": found}] if found else []
            case "Rating":
                return [{"rating": text.count("*")}]
            case "Pairwise":
                return [{"selected": "left" if len(text) > len(other) else "right"}]
        matches = [match for label in found for match in re.finditer(re.escape(label), text)]
        return [{"start": match.start(), "end": match.end(), "labels": [match[0]]} for match in matches]


class Pitch(LabelStudioMLBase):
    """Downloads each task's audio, and names its tone. Like many backends, it insists on its kind of object."""

    def __init__(self, **options):
        super().__init__(**options)
        self.type = next(iter(self.parsed_label_config.values()))["type"]
        self.name, self.object, self.field, _ = get_single_tag_keys(self.parsed_label_config, self.type, "Audio")

    def predict(self, tasks, **_):
        predictions = []
        for task in tasks:
            samples, rate = soundfile.read(self.get_local_path(task["data"][self.field]))
            tone = f"tone{round(numpy.abs(numpy.fft.rfft(samples)).argmax() * rate / samples.size / 100) * 100}"
            value = {"text" if self.type == "TextArea" else "choices": [tone]}
            region = {"from_name": self.name, "to_name": self.object, "type": self.type.lower(), "value": value}
            predictions.append({"result": [region]})
        return predictions


def restart_after(response):
    response.call_on_close(lambda: os.execv(sys.executable, [sys.executable, *sys.argv]))
    return response


if __name__ == "__main__":
    model = {"Keywords": Keywords, "Pitch": Pitch}[sys.argv[1]]
    make_server("127.0.0.1", 0, init_app(model, model_dir="."), fd=int(sys.argv[2])).serve_forever()
