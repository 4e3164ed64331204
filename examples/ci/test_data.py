import quorum_data
from quorum_data.testing import assert_passes


def test_dataset() -> None:
    assert_passes(quorum_data.measure(settings="quorum.yaml"))
