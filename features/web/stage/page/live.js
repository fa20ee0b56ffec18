// Where the page of `kubeloop ui` begins: it fetches the steps of the running cluster, and the state of a lab.
/** @import {Answer, Card, Source, Step} from './model/types.js' */
/** @import {Lab} from './view/lab_details.js' */
import {TOKEN, pause, request} from './connection.js';
import {Player} from './model/player.js';
import {Timeline} from './model/timeline.js';
import {h} from './view/elements.js';
import {labDetails} from './view/lab_details.js';
import {Stage} from './view/stage.js';

const KEPT_STEPS = 5000;
const RETRY_PAUSE = 2000; // ms, like the others
const GRADING_PAUSE = 1500;
const LAB_IDLE = 10 * 60 * 1000; // without a write or a click for so long, the lab is not graded any more

/**
 * @typedef {object} About
 * @property {string} name
 * @property {string} store
 * @property {string[]} daemons
 * @property {boolean} lab
 * @property {boolean} exam
 */

/**
 * @typedef {object} Steps
 * @property {Record<string, Card>} picture
 * @property {Step[]} steps
 * @property {number} last
 * @property {boolean} more
 */

/**
 * @param {Stage} stage
 * @param {HTMLElement} status
 */
async function followSteps(stage, status) {
  const {player} = stage;
  let after = '';
  let isCatchingUp = true;
  for (;;) {
    /** @type {Partial<Steps> & Answer} */
    const {picture, steps, last, more, problem} = await request('GET', 'steps', {after});
    status.textContent = problem ?? '';
    if (!steps) {
      await pause(RETRY_PAUSE);
      continue;
    }
    after = String(last);
    player.take(steps, performance.now(), picture && new Map(Object.entries(picture)));
    // What has happened before this tab was opened is history, not news.
    isCatchingUp ||= picture !== undefined;
    if (isCatchingUp && player.mode === 'live') player.goLive();
    isCatchingUp &&= more === true || last === 0;
    stage.update();
  }
}

/** @param {Stage} stage */
async function followLab(stage) {
  /** @type {Lab} */
  let lab = {};
  let [activeAt, stop] = [performance.now(), -1];
  const grade = async () => {
    /** @type {Lab} */
    const answer = await request('GET', 'lab');
    lab = answer.task !== undefined ? answer : {...lab, ...answer};
    stage.update();
  };
  const keeping = () => h('p.s-faint', null, h('code', null, 'kubeloop lab check'), ' keeps your result.');
  Object.assign(stage.panel, {
    tab: 'lab',
    lab: () => labDetails(lab, '/lab/replay?token=' + encodeURIComponent(TOKEN), keeping()),
  });
  stage.actions.hint = (number) => void request('POST', 'lab/hint', {number}).then(grade);
  for (const name of ['pointermove', 'keydown', 'focus']) addEventListener(name, () => (activeAt = performance.now()));
  for (;;) {
    const written = stage.player.timeline.steps.findLast((step) => step.kind === 'ask')?.t ?? -1;
    if (written !== stop) [activeAt, stop] = [performance.now(), written];
    if (!document.hidden && performance.now() < activeAt + LAB_IDLE) await grade();
    await pause(GRADING_PAUSE);
  }
}

/** @param {HTMLElement} root */
async function showExamTask(root) {
  root.dataset.exam = '';
  const task = labDetails(await request('GET', 'lab'), '');
  const note = h('p.s-faint', null, 'In an exam, this page shows only the task.');
  root.replaceChildren(h('div.s-details', null, ...task, note));
}

async function start() {
  const [root, status] = [document.querySelector('.s-page'), h('span.s-alarm', {role: 'alert'})];
  /** @type {Partial<About> & Answer} */
  const {name = '', store = '', daemons = [], lab, exam, problem} = await request('GET', 'about');
  document.querySelector('.runs')?.append(status, ' ', h('span.s-cluster', null, 'cluster ' + name));
  status.textContent = problem ?? '';
  document.documentElement.dataset.tab = 'stage';
  if (!(root instanceof HTMLElement) || problem) return;
  if (exam) return showExamTask(root);
  /** @type {Source} */
  const source = {
    title: name,
    opening: lab
      ? 'Work on the task with kubectl, beside this page.'
      : 'Type beside this page: kubectl create deployment web --image=nginx',
    store,
    daemons,
    isLive: true,
    began: 0,
    ask: (route, query) => request('GET', route, query),
    act: lab ? undefined : (route, query) => request('POST', route, query),
  };
  const stage = new Stage(root, source, new Player(new Timeline(KEPT_STEPS), true));
  await Promise.all([followSteps(stage, status), lab && followLab(stage)]);
}

void start();
