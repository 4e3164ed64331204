/// The instructions in a trained model's download. They are written for each download, so older models get them too.
///
/// `Tests/Readers/test_model_readme.py` runs the code blocks.
struct ModelReadme {
    static let fileName = "README.md"

    let baseModel: String
    /// The code of the language that the model was trained for, or nil if it learned several.
    let language: String?

    var text: String {
        """
        # Your speech model

        This folder is \(baseModel), trained further on your recordings with Quorum. It suits speech like yours.
        Other voices were not tested, and may come out worse than with \(baseModel). A model can repeat what it has
        learned, so share the folder only with people who may know what your recordings say.

        The simplest way to get captions needs no download: upload your files under **Captions** in your project. The
        box for the files names the model that writes the captions. If that is not your model, first choose
        **Use it for suggestions** or **Use it anyway** below your model's test.

        For any of the programs below, you need Python 3.10 or newer. Open a terminal in this folder, and put a
        recording beside this file. The examples call the recording `talk.wav`. Each program decodes in its own way, so
        its errors differ a little from those that Quorum measured.

        ## transformers

        transformers reads the folder as it is. It needs [FFmpeg](https://ffmpeg.org) to open recordings.

        ```sh
        pip install torch transformers
        ```

        Save this as `transcribe.py`, and run `python transcribe.py`:

        ```python
        from transformers import pipeline

        transcribe = pipeline("automatic-speech-recognition", model=".")
        print(transcribe("talk.wav", return_timestamps=True)["text"])
        ```

        ## faster-whisper

        Convert the model once. That writes the folder `faster-whisper-model`. faster-whisper 1.2 cannot open
        recordings with version 19 of the package `av`.

        ```sh
        pip install faster-whisper "av<19" torch transformers
        ct2-transformers-converter --model . --output_dir faster-whisper-model --copy_files tokenizer.json preprocessor_config.json
        ```

        Save this as `transcribe.py`, and run `python transcribe.py`:

        ```python
        from faster_whisper import WhisperModel

        segments, _ = WhisperModel("faster-whisper-model").transcribe("talk.wav"\(languageArgument))
        for segment in segments:
            print(f"{segment.start:.1f} to {segment.end:.1f} s:{segment.text}")
        ```

        ## whisper.cpp

        Convert the model once, with Git and whisper.cpp's own script. That writes the file `ggml-model.bin`, which apps
        that are built on whisper.cpp load too.

        ```sh
        pip install torch transformers
        git clone --depth 1 https://github.com/ggml-org/whisper.cpp
        git clone --depth 1 https://github.com/openai/whisper
        python whisper.cpp/models/convert-h5-to-ggml.py . whisper .
        ```

        Install the program `whisper-cli` as [whisper.cpp](https://github.com/ggml-org/whisper.cpp) describes. This
        command prints the transcript, and writes the captions to `talk.srt`:

        ```sh
        whisper-cli --model ggml-model.bin --language \(language ?? "auto") --output-srt --output-file talk talk.wav
        ```

        """
    }

    private var languageArgument: String { language.map { #", language="\#($0)""# } ?? "" }
}
