# Not for learners: labs_test.cpp tries files on nodes, checks there, checks of admission, and other solutions.
title: On nodes
level: beginner
minutes: 1
points: 10
tracks: [{exam: cks, domain: system, objective: host}]
variables: {colour: [red]}
