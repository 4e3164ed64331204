name: Entities
kind: span
labels: [PER, ORG, LOC]
policy: 2/3
guidelines: Mark each whole name, without a title or an article before it.
