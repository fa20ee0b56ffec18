title: A node runs more than a node needs
level: beginner
minutes: 7
points: 10
tracks:
- {exam: cks, domain: system, objective: host}
variables:
  first: [print-spooler, file-share, remote-desktop]
  second: [media-indexer, mail-relay, modem-manager]
