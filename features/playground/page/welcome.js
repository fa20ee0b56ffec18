// The first page. Its cluster is a recording, so it plays before the engine has loaded.
/** @import {Place, WorkHead} from './types.js' */
import {recorded} from './engine.js';
import {button, dateText, h} from './parts.js';
import {readRecord} from './record.js';
import {reportFrame} from './reports.js';
import {savedWorkSection} from './saved_work.js';
import {deleteWork, listWorks} from './storage.js';

const WAYS_IN = [
  ['#scenarios', 'See how Kubernetes works', 'Watch a rollout, a node failure, or a pod that does not start.'],
  ['#cluster=paste', 'Paste your own manifests', 'Apply them to a cluster of three nodes, and see what is wrong.'],
  ['#labs', 'Take a lab', 'Practice for the CKA, CKAD and CKS, with live checks and hints.'],
  ['#questions', 'Answer questions', 'Practice for the KCNA and KCSA, or take a mock exam.'],
];

/** @param {WorkHead} work */
function savedWork({key, lab, seed, title, savedAt}) {
  const href = lab ? '#' + new URLSearchParams({lab, seed: String(seed)}) : '#cluster';
  return h(
    'li',
    null,
    h('a', {href}, lab ? title || lab : 'Your cluster'),
    h('span', null, dateText(savedAt)),
    button('delete', key, 'Delete'),
  );
}

/**
 * @param {Place} place
 * @param {HTMLElement} root
 */
async function showSavedWork(place, root) {
  const works = (await listWorks().catch(() => [])).filter((work) => !work.task).map(savedWork);
  const {exam, quiz, labs, pastExams, examResult} = await readRecord('exam', 'quiz', 'labs', 'pastExams', 'examResult');
  const entry = (/** @type {string} */ href, /** @type {string} */ text) => h('li', null, h('a', {href}, text));
  if (pastExams?.length > 0 || examResult) works.push(entry('#reviews', 'Past exams'));
  if (quiz?.exam) works.unshift(entry('#mock', `Your mock exam: ${quiz.exam.track.toUpperCase()}`));
  if (exam) works.unshift(entry('#exam', 'Your exam'));
  const showAgain = () => showSavedWork(place, root);
  root.replaceChildren(
    ...(works.length > 0 ? [h('h2', null, 'Continue'), h('ul.p-list', null, works)] : []),
    savedWorkSection(works.length > 0 || Boolean(labs || quiz), showAgain),
  );
  place.actions.delete = (key) => confirm('Delete this saved work?') && deleteWork(key).then(showAgain);
}

/** @param {Place} place */
export async function showWelcome(place) {
  const [picture, saved] = [h('div.p-showcase', null), h('div.p-saved', null)];
  const ways = WAYS_IN.map(([href, title, text]) => h('a', {href}, h('h2', null, title), h('p', null, text)));
  place.root.replaceChildren(
    h(
      'div.p-sheet.p-welcome',
      null,
      h('h1', null, 'A Kubernetes cluster in this tab'),
      h('p', null, 'Its control plane runs in your browser. Containers are simulated, and nothing is sent anywhere.'),
      h('div.p-first-sight', null, picture, h('div.p-ways', null, ways)),
      saved,
      h('p.s-faint', null, h('a', {href: 'notices.txt'}, 'Licences of the libraries')),
    ),
  );
  const options = {title: 'A pod is created', start: 'embed/loop', left: place.left};
  const playing = recorded('welcome').then((html) => picture.append(reportFrame(html, options)));
  await Promise.all([playing, showSavedWork(place, saved)]);
}
