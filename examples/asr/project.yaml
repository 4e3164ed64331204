name: Speech
kind: transcription
policy: 1/1
guidelines: Write what is said, and spell out numbers.
dispatch: {prefill: true}
