"""Fine-tuning Whisper on an export, and scoring the result: `python -m quorum_data.whisper`."""
