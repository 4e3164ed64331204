"""Adding, retiring and restoring questions while people work."""

from support.histories import forms
from support.histories.history import History
from support.histories.steps import step

MAX_ADDED_QUESTIONS = 5


def change_question(history: History, question: dict) -> None:
    """Adds the question, or changes the settings of the one with its name. A classification becomes a form."""
    form = history.get(history.admin, "get_project")["form"]
    questions = {each["name"]: each for each in form["questions"]}
    questions[question["name"]] = questions.get(question["name"], {}) | question
    history.get(history.admin, "update_project", {"form": form | {"questions": list(questions.values())}})


@step(0, "update_project")
def add_question(history: History):
    if history.state.rows["votes"] and len(forms.added(history.state.form)) < MAX_ADDED_QUESTIONS:
        change_question(history, forms.draw_addition(history.random, next(history.numbers)))


@step(0, "update_project")
def retire_or_restore_question(history: History):
    questions = forms.retirable(history.state.form)
    retired = [question for question in questions if question.get("retired")]
    question = history.pick(retired if retired and history.chance(0.6) else questions)
    change_question(history, {"name": question["name"], "retired": not question.get("retired")})


@step(0, "update_project")
def change_earlier_tasks(history: History):
    question = history.pick(forms.added(history.state.form))
    other = "blank" if question["earlier_tasks"] == "ask" else "ask"
    change_question(history, {"name": question["name"], "earlier_tasks": other})
