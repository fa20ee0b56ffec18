keepHealthy: {afterRestart: true, strict: true}
checks:
- name: You found the object
  say: The file blocker.txt does not name the object that blocked the deletion.
  points: 2
  answer:
    file: blocker.txt
    # The first line may be the header of a table.
    matches: "^(([A-Z ]+|[Nn]ame)\n)?[\"'`]?(([Cc]onfig[Mm]aps?|cm|[Nn]ame|{{ns}})[/: \"'`]+)*{{held}}[\"'`]?\
      ([, ]+([Cc]onfig[Mm]ap|in|the|namespace|-n|{{ns}}|[0-9][0-9dhms]*))*( +[(#].*)?$"
    lacks: "[ (]or "    # a remark may not offer other candidates
- name: The namespace is gone
  say: The namespace {{ns}} still exists.
  object: namespace/{{ns}}
  absent: true
- name: Nothing is left behind
  say: An object of the namespace {{ns}} is still stored.
  points: 2
  object: configmap/{{ns}}/{{held}}
  absent: true
- name: The namespace was not created again
  say: The namespace {{ns}} was removed and created again.
  history: {never: {object: "namespace/{{ns}}", matches: {status: {phase: Active}}}}
  brokenBy: kubectl create namespace {{ns}}
