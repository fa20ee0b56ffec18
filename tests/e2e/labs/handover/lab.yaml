# Not for learners: labs_test.cpp looks at what survives the handover from virtual time to real processes.
title: A past
level: beginner
minutes: 1
points: 10
tracks: [{exam: cka, domain: troubleshooting, objective: services}]
