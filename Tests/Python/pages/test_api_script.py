"""What `api.js` makes of a response."""

from support.page_scripts import call_script

RESPOND = """async ({ API }, [status, body]) => {
  globalThis.fetch = async () => new Response(body, { status });
  const failed = ({ message, isTemporary }) => ({ message, isTemporary });
  return new API().get("/projects").then((result) => ({ result }), failed);
}"""


def test_a_successful_response_that_is_not_json_is_an_error():
    responses = [[200, '{"id": 1}'], [204, None], [202, ""], [200, "<h1>Hotel Wi-Fi</h1>"], [502, "<h1>Oops</h1>"]]
    parsed, no_content, empty, foreign, failed = call_script("api.js", RESPOND, responses)
    assert (parsed, no_content, empty) == ({"result": {"id": 1}}, {"result": None}, {"result": None})
    assert foreign["isTemporary"] and foreign["message"].startswith("The response did not come from Quorum.")
    assert failed["isTemporary"] and failed["message"].startswith("The server returned error 502.")
