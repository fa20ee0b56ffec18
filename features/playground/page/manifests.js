// "Paste manifests": the editor, and after Apply the diagnosis of the file's objects in this cluster, which follows
// what the learner does about it.
/** @import {DiagnosedObject, Diagnosis, RootCause} from './types.js' */
/** @import {Workbench} from './workbench.js' */
import {inline} from '../../web/stage/page/view/lab_details.js';
import {openEditor} from './editor.js';
import {goToLine, markedLines} from './marked_lines.js';
import {button, h, morph, showMessage} from './parts.js';
import {MANIFESTS_TAB} from './terminals.js';

const FILE = 'manifests.yaml';
const PATH = '/root/.kubeloop/lab-playground/work/' + FILE; // the terminal may be in any directory
const NAMED_OBJECTS = 2; // in the status line
const EXAMPLE = `# Replace this with your own manifests, or apply it as it is.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 3
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        resources:
          requests: {cpu: 500m}
`;

/** @param {RootCause} cause */
function causeDetails({chain, cause, fields, remedy, warning}) {
  const place = (/** @type {RootCause['fields'][0]} */ {line, field, kind, name}) =>
    h(
      'p',
      null,
      line !== undefined && [button('paste', line, `Line ${line}`), ' '],
      field && [h('code', null, field), ` of ${kind} ${name}`],
    );
  return h(
    'div.s-section.p-cause',
    {'data-warning': warning},
    h('p', null, h('b', null, warning ? 'Warning: ' : 'Cause: '), inline(cause)),
    fields.map(place),
    remedy && h('p', null, h('b', null, 'Remedy: '), inline(remedy)),
    chain.map((link) => h('p.s-faint', null, link)),
  );
}

/** @param {DiagnosedObject[]} objects */
function diagnosisPanel(objects) {
  return h(
    'div.s-details.p-task',
    {'role': 'group', 'tabindex': 0, 'aria-label': 'Findings'},
    h('h2', null, `Diagnosis of ${FILE}`),
    objects.flatMap(({kind, name, state, causes}) => [
      h('h3', null, `${kind} ${name} ${state}`),
      ...causes.map(causeDetails),
    ]),
    h('p.s-buttons', null, button('paste', '', 'Edit the manifests'), button('close-diagnosis', '', 'Close')),
  );
}

/**
 * Whether it has a fault, and is not merely starting.
 * @param {DiagnosedObject} object
 */
function needsAttention({causes}) {
  return causes.some(({rule, fields}) => rule !== 'unfinished' || fields.length > 0);
}

/** @param {Diagnosis} diagnosis */
function statusOf({problem, objects = [], isReady}) {
  if (problem) return `There is no diagnosis: ${problem}`;
  const unready = objects.filter(({ready}) => !ready);
  if (isReady) return objects.some(needsAttention) ? 'The file has only warnings.' : 'The file has no errors.';
  const names = unready.slice(0, NAMED_OBJECTS).map(({kind, name}) => `${kind} ${name}`);
  const more = unready.length > names.length ? ` and ${unready.length - names.length} more` : '';
  return `${unready.some(needsAttention) ? 'Not ready:' : 'Waiting for'} ${names.join(', ')}${more}`;
}

export class Manifests {
  /** @param {Workbench} bench */
  constructor(bench) {
    this.bench = bench;
    /** @type {{line: number, text: string}[]} in the text that was applied last, until it is changed */
    this.marks = [];
    /** @type {Diagnosis | undefined} */
    this.diagnosis = undefined;
    /** @type {string | undefined} what the file has, to which Discard goes back */
    this.saved = undefined;
    /** @type {number | undefined} when the page has typed `kubectl apply`, until the first diagnosis */
    this.appliedAt = undefined;
    bench.onNews = ({diagnosis}) => diagnosis !== undefined && this.take(diagnosis ?? undefined);
    bench.side.ariaLabel = 'Diagnosis';
    bench.place.actions.paste = (line) => this.edit(Number(line));
    bench.place.actions.recreate = () => bench.terminals.run(`kubectl apply --force -f ${PATH}`);
    bench.place.actions['close-diagnosis'] = () => {
      void bench.session.request('diagnose');
      bench.terminals.focus();
    };
  }

  /** @param {number} [line] for the cursor */
  edit(line) {
    const {bench} = this;
    if (bench.edit) return showMessage('First close the file that you are editing.');
    if (bench.terminals.editorTab === MANIFESTS_TAB) bench.terminals.show(MANIFESTS_TAB);
    else this.open();
    if (line) goToLine(bench.editor, line);
  }

  open() {
    const {bench} = this;
    const {session, terminals} = bench;
    const {marks} = this;
    bench.removeEditor();
    terminals.placeEditor(MANIFESTS_TAB);
    bench.removeEditor = openEditor(bench.editor, {
      title: FILE,
      text: session.head.manifests ?? EXAMPLE,
      saving: 'Apply',
      extension: markedLines(this.marks),
      changed: (manifests) => {
        this.marks = [];
        session.keep({manifests});
      },
      done: (text) => {
        terminals.placeEditor(undefined);
        if (text !== undefined) return void this.apply(text);
        this.marks = marks;
        session.keep({manifests: this.saved});
      },
    });
    goToLine(bench.editor, this.marks[0]?.line ?? 1);
  }

  /** @param {string} text */
  async apply(text) {
    const {session, terminals} = this.bench;
    session.send('file', [FILE, text]);
    session.keep({manifests: (this.saved = text)});
    terminals.run(`kubectl apply -f ${PATH}`);
    this.appliedAt = terminals.typedAt;
    const {problem} = await session.request('diagnose', {file: FILE});
    // Saved work may continue with a build that does not know this request.
    const advice = 'There is no diagnosis in this version. Try `kubeloop explain KIND/NAME`.';
    if (problem) terminals.status.textContent = session.isLive ? advice : '';
    else if (!this.diagnosis) terminals.status.textContent = `Checking ${FILE} …`;
  }

  /** @param {Diagnosis | undefined} diagnosis undefined when the last one no longer applies */
  take(diagnosis) {
    const {session, terminals, side, edit} = this.bench;
    const isEditing = terminals.editorTab === MANIFESTS_TAB;
    // The editor follows a correction that was made in the terminal, unless it has changes of its own.
    const isUnchanged = session.isLive && !isEditing && session.head.manifests === this.diagnosis?.text;
    if (isUnchanged && diagnosis?.text !== undefined) session.head.manifests = diagnosis.text;
    this.diagnosis = diagnosis;
    this.saved = diagnosis?.text ?? this.saved;
    const faulty = diagnosis?.objects?.filter(needsAttention) ?? [];
    morph(side, h('div', null, diagnosisPanel(faulty)));
    side.hidden = faulty.length === 0;
    terminals.status.textContent = diagnosis ? statusOf(diagnosis) : '';
    if (diagnosis?.needsRecreation)
      terminals.status.append(' ', button('recreate', '', 'Recreate what cannot be updated'));
    this.marks = (diagnosis?.text === session.head.manifests ? faulty : [])
      .flatMap(({causes}) => causes)
      .sort((a, b) => Number(a.warning) - Number(b.warning))
      .flatMap(({cause, fields}) => fields.flatMap(({line}) => (line ? [{line, text: cause}] : [])));
    if (!diagnosis) return;
    // What was rejected must be corrected in the file, but the editor must not take the keys of somebody who types.
    const isIdle = this.appliedAt === terminals.typedAt && !edit && !isEditing;
    if (isIdle && diagnosis.isRejected && this.marks.length > 0) this.open();
    this.appliedAt = undefined;
  }
}
