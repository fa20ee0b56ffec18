// The list of the built-in scenarios, the report of a run, and a scenario that the user writes or a link carries.
/** @import {Place} from './types.js' */
import {openEditor} from './editor.js';
import {callOnce} from './engine.js';
import {button, fromBase64, h, linkButton, reportFrame, seedOf, showMessage, toBase64} from './parts.js';

const MAX_SCENARIO = 16 << 10; // bytes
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

/** @param {Place} place */
export async function showScenarios(place) {
  /** @type {{name: string, description: string, isLesson: boolean}[]} */
  const all = await callOnce(place.left, [], 'scenarios');
  const list = (/** @type {boolean} */ areLessons) =>
    h(
      'ul.p-list',
      null,
      all
        .filter(({isLesson}) => isLesson === areLessons)
        .map(({name, description}) =>
          h('li', null, h('a', {href: '#scenario=' + name}, name), h('span', null, description)),
        ),
    );
  place.root.replaceChildren(
    h(
      'div.p-sheet',
      null,
      h('h1', null, 'Scenarios'),
      h(
        'p',
        null,
        'A scenario runs in a moment, and you can then step through all that happened. ',
        linkButton('#yaml', 'Write your own'),
      ),
      h('h2', null, 'Lessons'),
      list(true),
      h('h2', null, 'Further scenarios'),
      list(false),
    ),
  );
}

/** @param {Place} place */
export async function showScenario(place) {
  const name = place.link.get('scenario') ?? '';
  const seed = place.link.has('seed') ? seedOf(place.link.get('seed')) : undefined;
  place.root.replaceChildren(reportFrame(await callOnce(place.left, [], 'runScenarios', {names: [name], seed}), name));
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
  const editor = h('div.p-editor', null);
  let text = textOfLink(place.link.get('yaml') ?? '') || EXAMPLE;
  // The address always has the text, so it is the link to share, and a reload loses nothing.
  const changed = (/** @type {string} */ newText) => {
    const bytes = new TextEncoder().encode((text = newText));
    if (bytes.length > MAX_SCENARIO)
      return showMessage('This is more than 16 KiB, so the address no longer has your text.');
    history.replaceState(
      null,
      '',
      '#yaml=' + toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', ''),
    );
  };
  const edit = () => {
    place.tools.replaceChildren(h('span.p-clock', null, 'To share the scenario, copy the address of this page.'));
    place.root.replaceChildren(editor);
    const done = (/** @type {string | undefined} */ result) =>
      result === undefined ? (location.hash = '#scenarios') : void run();
    openEditor(editor, {title: 'scenario.yaml', text, saving: 'Run', changed, done});
  };
  const run = async () => {
    changed(text);
    place.root.replaceChildren(h('p.p-sheet', {role: 'status'}, 'Running …'));
    try {
      place.root.replaceChildren(reportFrame(await callOnce(place.left, [], 'runScenarios', {text}), 'Your scenario'));
      place.tools.replaceChildren(button('edit', '', 'Edit the scenario'));
      showMessage('');
    } catch (error) {
      if (place.left.aborted) return;
      showMessage(error instanceof Error ? error.message : String(error));
      edit();
    }
  };
  place.actions.edit = edit;
  edit();
}
