// The questions of the built-in scenarios, the report of a run, and a scenario that the user writes or a link carries.
/** @import {Place, ScenarioEntry, Trial} from './types.js' */
import {inline} from '../../web/stage/page/view/lab_details.js';
import {openEditor} from './editor.js';
import {callOnce, recorded} from './engine.js';
import {goToLine, markLines, markedLines} from './marked_lines.js';
import {button, fromBase64, h, linkButton, seedOf, showMessage, toBase64} from './parts.js';
import {showReport} from './reports.js';

const MAX_SCENARIO = 16 << 10; // bytes
const TOLD_MARKS = 3;
const EXAMPLE = `apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: my-scenario
spec:
  cluster: {nodes: 2}
  steps:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: web, image: "nginx:1.27"}]
  - wait: {object: pod/default/web, condition: Ready, within: 30s}
`;

/** @returns {Promise<ScenarioEntry[]>} in the order of topics.js */
async function builtInScenarios() {
  return JSON.parse(await recorded('scenarios'));
}

/** @param {string} text */
function linkOfText(text) {
  const base64 = toBase64(new TextEncoder().encode(text));
  return '#yaml=' + base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** @param {Place} place */
export async function showScenarios(place) {
  const all = await builtInScenarios();
  const item = (/** @type {ScenarioEntry} */ {name, question}) =>
    h('li', null, h('a', {href: '#scenario=' + name}, inline(question)));
  const section = (/** @type {string} */ topic) =>
    h('section', null, h('h2', null, topic), h('ul', null, all.filter((entry) => entry.topic === topic).map(item)));
  place.root.replaceChildren(
    h(
      'div.p-sheet',
      null,
      h('h1', null, 'Scenarios'),
      h('p', null, 'Choose a question, and watch a cluster answer it. ', linkButton('#yaml', 'Write your own')),
      h('div.p-topics', null, [...new Set(all.map(({topic}) => topic))].map(section)),
    ),
  );
}

/** @param {Place} place */
export async function showScenario(place) {
  const name = place.link.get('scenario') ?? '';
  const seed = place.link.has('seed') ? seedOf(place.link.get('seed')) : undefined;
  const all = await builtInScenarios();
  const index = all.findIndex((entry) => entry.name === name);
  if (index < 0) {
    showMessage(`There is no scenario "${name}". Choose one of these.`);
    return showScenarios(place);
  }
  // To load the engine and to run the scenario takes a while on a slow device.
  const question = h('b', null, inline(all[index].question));
  place.root.querySelector('.p-loading')?.replaceChildren(question, ' Running the scenario …');
  const html = await callOnce(place.left, [], 'runScenarios', {names: [name], seed});
  const next = all[(index + 1) % all.length];
  showReport(place, html, all[index].question);
  place.tools.replaceChildren(h('span.p-clock.p-hint', null, 'To link to this step, copy the address of this page.'));
  place.root.classList.add('p-story');
  place.root.append(
    h(
      'p.p-next',
      null,
      h('span', null, 'Next: ', h('a', {href: '#scenario=' + next.name}, inline(next.question))),
      linkButton(linkOfText(all[index].text), 'Change this scenario'),
    ),
  );
}

/** @param {string} carried base64url */
function textOfLink(carried) {
  try {
    const bytes = fromBase64(carried.replaceAll('-', '+').replaceAll('_', '/'));
    if (bytes.length <= MAX_SCENARIO) return new TextDecoder('utf-8', {fatal: true}).decode(bytes);
  } catch {
    throw new Error('The scenario in this link is damaged. The link may have been cut off.');
  }
  throw new Error('A scenario in a link may have at most 16 KiB.');
}

/** @param {Place} place */
export async function showOwnScenario(place) {
  // The editor stays while a report is shown, and so keeps its history.
  const [editor, result] = [h('div.p-editor', null), h('div.p-report', null)];
  let text = textOfLink(place.link.get('yaml') ?? '') || EXAMPLE;
  let hasRun = false; // a new editor takes the focus itself, when it has its keys
  // The address always has the text, so it is the link to share, and a reload loses nothing.
  const changed = (/** @type {string} */ newText) => {
    text = newText;
    if (new TextEncoder().encode(text).length > MAX_SCENARIO)
      return showMessage('This is more than 16 KiB, so the address no longer has your text.');
    history.replaceState(null, '', linkOfText(text));
  };
  const edit = (/** @type {string} */ line) => {
    if (location.hash.includes('&at=')) changed(text);
    place.tools.replaceChildren(h('span.p-clock', null, 'To share the scenario, copy the address of this page.'));
    result.replaceChildren();
    editor.style.display = '';
    goToLine(editor, Number(line));
    if (hasRun) editor.querySelector('.cm-content')?.closest('div')?.focus();
  };
  const run = async () => {
    editor.style.display = 'none';
    hasRun = true;
    result.replaceChildren(h('p.p-sheet', {role: 'status'}, 'Running …'));
    /** @type {Trial} */
    const trial = await callOnce(place.left, [], 'tryScenario', {text}).catch((error) => ({
      marks: [{line: 0, text: error.message, isError: true}],
    }));
    if (place.left.aborted) return;
    const marks = trial.marks.toSorted((a, b) => Number(b.isError) - Number(a.isError));
    markLines(editor, marks);
    const told = marks.slice(0, TOLD_MARKS);
    const lines = [...new Set(told.map(({line}) => line))].filter(Boolean);
    const sentences = [...told.map((mark) => mark.text.split('\n')[0]), trial.note && `Note: ${trial.note}.`];
    showMessage(
      sentences.filter(Boolean).join('\n'),
      lines.map((line) => button('edit', line, `Line ${line}`)),
    );
    if (!trial.html || marks[0]?.isError) return edit(String(marks[0]?.line));
    showReport({...place, root: result}, trial.html, 'Your scenario');
    place.tools.replaceChildren(button('edit', marks[0]?.line ?? '', 'Edit the scenario'));
  };
  const done = (/** @type {string | undefined} */ saved) =>
    saved === undefined ? (location.hash = '#scenarios') : (changed(saved), void run());
  place.root.replaceChildren(editor, result);
  const extension = markedLines([]);
  openEditor(editor, {title: 'scenario.yaml', text, saving: 'Run', staysOpen: true, extension, changed, done});
  place.actions.edit = edit;
  if (place.link.has('at')) await run();
  else edit('');
}
