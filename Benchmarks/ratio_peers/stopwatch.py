"""Times a peer's work without Python's start and the imports."""

import json
import time
from collections.abc import Callable


def print_timed(work: Callable[[], int]) -> None:
    """Prints the CPU seconds of all threads, and the count by which the caller checks the work."""
    start = time.process_time()
    count = work()
    print(json.dumps({"seconds": time.process_time() - start, "count": count}))
