// The cluster without a task, with the two ways in: a first pod, and the user's own manifests.
/** @import {Place} from './types.js' */
import {openEditor} from './editor.js';
import {button, showMessage} from './parts.js';
import {Workbench} from './workbench.js';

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

/**
 * @param {Workbench} bench
 * @param {string} command
 */
function runCommand(bench, command) {
  // Ctrl-U removes a line that was begun.
  bench.session.send('keys', `\x15${command}\r`);
  bench.terminal.focus();
}

/** @param {Workbench} bench */
function pasteManifests(bench) {
  if (bench.editor.hasChildNodes()) return showMessage('First close the file that you are editing.');
  const {session} = bench;
  openEditor(bench.editor, {
    title: 'manifests.yaml',
    text: session.head.manifests ?? EXAMPLE,
    saving: 'Apply',
    changed: (manifests) => session.keep({manifests}),
    done: (text) => {
      if (text === undefined) return bench.terminal.focus();
      session.send('file', ['manifests.yaml', text]);
      runCommand(bench, 'kubectl apply -f manifests.yaml');
    },
  });
}

/** @param {Workbench} bench */
async function watchPod(bench) {
  const {session, picture} = bench;
  while (picture?.last === null && session.isLive) await new Promise((done) => setTimeout(done, 20));
  const number = session.events.filter(([, , value]) => String(value).includes('kubectl run web')).length;
  if (picture) picture.stage.player.mode = 'playing'; // slowly enough to read
  runCommand(bench, `kubectl run web${number > 0 ? '-' + (number + 1) : ''} --image=nginx`);
}

/** @param {Place} place */
export async function showFreeCluster(place) {
  const bench = new Workbench(place, {key: 'cluster', lab: '', seed: 1, task: 0});
  bench.moreTools = [button('paste', '', 'Paste manifests', {'data-key': 'paste'})];
  place.actions.paste = () => pasteManifests(bench);
  const start = place.link.get('cluster');
  history.replaceState(null, '', '#cluster');
  if (!(await bench.open([]))) return;
  if (start === 'paste') pasteManifests(bench);
  if (start === 'pod' && !bench.edit) await watchPod(bench);
}
