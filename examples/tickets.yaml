name: Tickets
kind: classification
labels: [billing, delivery, product]
policy: 1/1
guidelines: Choose the team that should answer the ticket.
