"""How timed segments and their words settle, through the API."""

import io
import json
import wave

import pytest

from support.forms import FormTeam, choice

TURNS = {"name": "turns", "kind": "segments"}
WORDS = {"name": "words", "kind": "transcription", "each": "turns"}


def recording_team(site, questions, **settings) -> FormTeam:
    """A project with one task of ten seconds."""
    team = FormTeam(site, questions, [], [{"name": "audio", "type": "audio"}], chunking={"max": 30}, **settings)
    content = io.BytesIO()
    with wave.open(content, "wb") as file:
        file.setparams((1, 2, 8000, 0, "NONE", ""))
        file.writeframes(bytes([0, 20] * 10 + [0, 236] * 10) * 4000)
    site.upload(team.project, "talk.wav", content.getvalue())
    return team


def said(*turns, track="speaker") -> dict:
    answer = {"turns": [{"start": turn[0], "end": turn[1], track: turn[2]} for turn in turns]}
    return answer | ({"words": [turn[3] for turn in turns]} if turns and len(turns[0]) > 3 else {})


def label(task):
    return json.loads(task["consensus"]["label"])


def test_speakers_are_matched_and_edges_forgiven(site_on_each_database):
    task = recording_team(site_on_each_database, [TURNS]).vote(
        said((0, 4000, "Ann"), (3500, 9000, "Bo")), said((3700, 9000, "Ann"), (0, 4400, "Zoe")))
    assert label(task) == said((0, 4200, "S1"), (3600, 9000, "S2"))
    assert task["questions"]["turns"]["method"] == "segment-quorum"


def test_a_result_that_nobody_resembles_goes_to_the_expert(site):
    starts = {"A": 2000, "B": 5000, "C": 8000}
    answers = [said((0, 1000, name), (start, start + 2000, name)) for name, start in starts.items()]
    turns = recording_team(site, [TURNS]).vote(*answers)["questions"]["turns"]
    assert turns["state"] == "contested" and "resembles 0 of 3" in turns["reason"]
    assert turns["details"] == {
        "draft": said((0, 1000, "S1"))["turns"], "undecided": [], "tracks": [{name: "S1"} for name in "ABC"]}
    assert label(recording_team(site, [TURNS | {"similarity": 0}]).vote(*answers)) == said((0, 1000, "S1"))


def test_words_are_voted_however_people_split_them(site):
    task = recording_team(site, [TURNS, WORDS]).vote(
        said((0, 9000, "A", "well then let us all go home now and sleep")),
        said((0, 3000, "B", "well then let us all go hum now"), (4000, 9000, "B", "and sleep")),
        said((0, 1000, "C", "well than"), (1000, 3000, "C", "let us all go home now"), (4000, 9000, "C", "and slip")))
    assert label(task) == said((0, 3000, "S1", "well then let us all go home now"), (4000, 9000, "S1", "and sleep"))


def test_a_split_that_a_quorum_made_stays_and_a_doubtful_word_contests_only_its_segment(site):
    task = recording_team(site, [TURNS, WORDS]).vote(*(
        said((0, cut, "A", "good day"), (cut, 9000, "A", f"my {word}"))
        for cut, word in [(4000, "friend"), (4200, "lord"), (4100, "dear")]))
    assert json.loads(task["questions"]["turns"]["label"]) == said((0, 4000, "S1"), (4000, 9000, "S1"))["turns"]
    assert [each["label"] for each in task["questions"]["words"]["elements"]] == ["good day", None]


@pytest.mark.slow_variants
@pytest.mark.parametrize("questions", [[TURNS], [TURNS, WORDS]])
def test_speech_without_a_quorum_for_its_speaker_does_not_become_silence(site, questions):
    answers = [said((0, 3000, "A", "one"), (4000, 5000, name, "two"), (6000, 9000, "B", "three")) for name in "ABC"]
    task = recording_team(site, questions).vote(*({q["name"]: each[q["name"]] for q in questions} for each in answers))
    assert task["questions"]["turns"]["details"]["undecided"] == said((4000, 5000, "?"))["turns"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("similarity", [0, 0.7])
def test_a_sound_with_three_labels_does_not_become_silence(site, similarity):
    team = recording_team(site, [TURNS | {"labels": ["music", "door", "dog", "car"], "similarity": similarity}])
    answers = [said((0, 9000, "music"), (4000, 5000, name), track="label") for name in ("door", "dog", "car")]
    task = team.vote(*answers)
    assert task["questions"]["turns"]["details"]["undecided"] == said((4000, 5000, "?"), track="label")["turns"]
    assert json.loads(task["agreed"]) == said((0, 9000, "music"), track="label")
    team.call("lead", "POST", f"/tasks/{task['id']}/adjudication", {"action": "more_votes"})
    assert label(team.vote(answers[1])) == answers[1]


@pytest.mark.slow_variants
@pytest.mark.parametrize("order", [1, -1])
def test_a_cut_has_its_time_and_its_words_from_the_same_answer(site, order):
    answers = [
        said((1000, 4300, "A", "one two"), (4400, 4750, "A", "three")),
        said((1000, 3850, "A", "one"), (3950, 4750, "A", "two three"))]
    task = recording_team(site, [TURNS, WORDS]).vote(*answers[::order])
    assert label(task) == said((1000, 3900, "S1", "one"), (3900, 4750, "S1", "two three"))


def test_an_outvoted_segment_gives_no_words_to_one_that_it_grazes(site):
    task = recording_team(site, [TURNS, WORDS]).vote(
        said((0, 1100, "A", "one"), (1000, 9000, "B", "two")), said((0, 1100, "A", "one"), (1000, 9000, "A", "two")),
        said((0, 1000, "A", "one")))
    assert label(task)["words"] == ["one", "two"]


def test_equal_answers_keep_a_segment_inside_another(site):
    answer = said((1000, 5000, "S1", "quite so"), (2000, 2400, "S1", "[laugh]"))
    assert label(recording_team(site, [TURNS, WORDS]).vote(answer, answer)) == answer


def test_one_person_keeps_their_names_and_times(site):
    answer = said((3, 2001, "Zoe", "one"), (1500, 1800, "Zoe", "two"), (2001, 4000, "Ann", "three"))
    assert label(recording_team(site, [TURNS, WORDS], policy="1/1").vote(answer)) == answer


def test_a_question_can_depend_on_the_label_of_its_segment(site):
    questions = [TURNS | {"labels": ["speech", "noise"]}, WORDS | {"when": {"turns": ["speech"]}}]
    answer = said((0, 2000, "noise", None), (1000, 3000, "speech", "hello"), track="label")
    assert label(recording_team(site, questions).vote(answer, answer)) == answer


def test_two_experts_need_similar_segments_and_equal_choices(site):
    team = recording_team(site, [TURNS, choice("clear")], policy="2/2", adjudication={"experts": 2})
    task = team.vote(said((0, 1000, "A")) | {"clear": "yes"}, said((5000, 9000, "A")) | {"clear": "no"})
    ids = {user["name"]: user["id"] for user in team.call("lead", "GET", "/users")}
    states = []
    for name, end, clear in [("lead", 4000, "yes"), ("cy", 4000, "no"), ("dee", 900, "yes"), ("eve", 4080, "yes")]:
        if name != "lead":
            member = f"/api/v1{team.path}/members/{ids[name]}"
            site.lead.call("PUT", member, {"role": "reviewer"}, "application/json", {"If-Match": "*"})
        decision = {"action": "decide", "label": said((0, end, name)) | {"clear": clear}}
        team.call(name, "POST", f"/tasks/{task['id']}/adjudication", decision)
        states.append(team.tasks()[0]["state"])
    assert states == ["contested"] * 3 + ["settled"]


def test_impossible_segments_are_refused(site):
    team = recording_team(site, [TURNS])
    for turns, message in [
        ([(500, 500, "A")], "has no length"),
        ([(-1, 500, "A")], "not within the recording"),
        ([(0, 10_010, "A")], "times from 0 to 10000 ms"),
        ([(0, 2**63 - 1, "A")], "not a segment"),
        ([(0.5, 1.5, "A")], "whole milliseconds"),
        ([(0, 500, " ")], "Name the speaker"),
        ([(0, 500, "A")] * 2, "appears twice"),
        ([(0, 500, str(number)) for number in range(101)], "101 speakers"),
        ([(start, start + 1, "A") for start in range(10_000)], "10000 segments; send at most 5000"),
    ]:
        with pytest.raises(AssertionError, match=message):
            team.answer("ann", said(*turns))
