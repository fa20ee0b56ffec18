"""A teacher's labs, with an exam of their own. Samples use these, because the built-in labs change between releases."""
import json

TRACKS = {"exams": {"course": {"title": "The course", "pass": 90, "domains": {
    "major": {"title": "Major", "weight": 70, "objectives": {"first": "First", "second": "Second"}},
    "minor": {"title": "Minor", "weight": 30, "objectives": {"third": "Third", "stepwise": "Stepwise"}}}}}}
DOMAINS = {"first": "major", "second": "major", "third": "minor", "stepwise": "minor"}  # by lab
# Solves the template of `lab new`, with any seed.
REPAIR_SERVICE = ("app=$(kubectl -n store get deployments -o 'jsonpath={.items[0].metadata.name}'); "
                  "kubectl -n store set selector service $app app=$app")
STEPWISE_FILES = {
    "steps/1.md": "# Repair\nMake the Service answer.\n",
    "steps/2.md": "# Note\nWrite its port into port.txt.\n",
    "steps/3.md": "# Copy\nOn node-1, copy /root/ticket to /root/copy. Write the cause into cause.txt.\n",
    "steps/3.node-1.sh": "echo ticket >> /root/ticket\necho The ticket is ready.\n",
    "steps/4.md": "# Clean up\nOn node-1, remove /root/litter.\n",
    "steps/4.node-1.sh": "touch /root/litter\n",
    "checks.yaml": """\
checks:
- {name: The Service answers, say: It reaches no pod., points: 4, reaches: {namespace: store, to: "{{app}}:80"}}
- {name: The port is noted, say: The port is missing., step: 2, points: 2, answer: {file: port.txt, equals: "80"}}
- {name: The ticket is copied, say: It is not., step: 3, onNode: {node: node-1, run: cat /root/copy, equals: ticket}}
- {name: The cause is noted, say: The cause is missing., step: 3, answer: {file: cause.txt, equals: selector}}
- name: The question is answered
  say: The answer is wrong.
  step: 3
  question: {ask: "What does a Service select by?", right: Labels, wrong: [Names, Images]}
- {name: The node is clean, say: It is not., step: 4, onNode: {node: node-1, run: test ! -e /root/litter}}
- {name: The Deployment is unchanged, say: It was changed., untouched: {object: "deployment/store/{{app}}"}}
""",
    "solution.sh": f"""\
{REPAIR_SERVICE}
kubeloop lab check --watch
echo 80 > port.txt
kubeloop lab check --watch
kubeloop ssh node-1 -- cp /root/ticket /root/copy
echo selector > cause.txt
kubeloop lab answer 1 Labels
kubeloop lab check --watch
kubeloop ssh node-1 -- rm /root/litter
"""}


def write_labs(home):
    """Fills labs/ with copies of the release's template. `stepwise` gets steps, so it is in no exam."""
    for lab, domain in DOMAINS.items():
        home.kubeloop("lab", "new", f"labs/{lab}")
        path = home.root / "labs" / lab / "lab.yaml"
        track = json.dumps({"exam": "course", "domain": domain, "objective": lab})
        path.write_text(path.read_text().replace("{exam: cka, domain: troubleshooting, objective: services}", track))
    home.write("labs/tracks.yaml", TRACKS)
    (home.root / "labs/stepwise/steps").mkdir()
    for name, text in STEPWISE_FILES.items():
        (home.root / "labs/stepwise" / name).write_text(text)
