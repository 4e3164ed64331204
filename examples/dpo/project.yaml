name: Preferences
policy: 2/3
guidelines: Prefer the reply that is correct, then the one that does what was asked.
fields:
  - {name: prompt, type: markdown}
  - {name: reply_a, type: markdown}
  - {name: reply_b, type: markdown}
questions:
  - {name: better, title: "Which reply is better?", kind: pairwise, options: [reply_a, reply_b]}
