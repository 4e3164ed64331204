# A schema for `quorum generate`: random loan applications, of which one group's are approved less often.
seed: 7
rows: 1000
columns:
  gender: {type: category, values: [female, male]}
  income: {type: integer, min: 20000, max: 90000}
  decision:
    type: category
    given: gender
    cases:
      female: {values: {approved: 25, refused: 75}}
      male: {values: {approved: 40, refused: 60}}
