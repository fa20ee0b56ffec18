// A lab: its cluster, and the panel with the task, the checks, the hints and the debrief.
/** @import {Place} from './types.js' */
import {siteArchives} from './archives.js';
import {callOnce} from './engine.js';
import {labPanel} from './lab_panel.js';
import {download, fieldValue, morph, seedOf, showMessage} from './parts.js';
import {presentRecord, recordLab, writeResult} from './record.js';
import {reportFrame, showReport} from './reports.js';
import {listWorks, readNote} from './storage.js';
import {connectTask} from './task.js';
import {Workbench} from './workbench.js';

/**
 * Keeps open what the learner has unfolded, and scrolls to what is new.
 * @param {HTMLElement} side
 * @param {HTMLElement} fresh
 */
function updatePanel(side, fresh) {
  for (const {dataset, open} of side.querySelectorAll('details'))
    fresh.querySelector(`details[data-key="${dataset.key}"]`)?.toggleAttribute('open', open);
  const sections = '.p-hint, .p-task > section';
  const known = new Set(side.querySelectorAll(sections));
  morph(side, fresh);
  for (const added of [...side.querySelectorAll(sections)].filter((section) => !known.has(section)).reverse())
    added.scrollIntoView({block: 'nearest'});
}

/**
 * @param {Place} place
 * @param {string} id
 * @param {number} seed
 */
async function showReplay(place, id, seed) {
  const past = (await presentRecord('labs')).labs[id];
  if (!past?.was_solved && !past?.saw_solution) throw new Error('First solve the lab.');
  const html = await callOnce(place.left, await siteArchives(), 'replayLab', {lab: id, seed});
  showReport(place, html, 'Replay');
}

/**
 * Plays what the learner of a prediction lab has predicted.
 * @param {Workbench} bench
 */
async function playAnswer(bench) {
  const {left} = bench.place;
  const {archives, head} = bench.session;
  try {
    const html = await callOnce(left, archives, 'replayLab', {lab: head.lab, seed: head.seed});
    bench.showAnswer(reportFrame(html, {title: 'What happens', start: 'embed/play', left}));
  } catch (error) {
    if (!left.aborted) showMessage(`The answer cannot be played: ${/** @type {Error} */ (error).message}`);
  }
}

/**
 * Returns the function that tells the learner's record the state of the lab, if that has changed.
 * @param {Workbench} bench
 */
function labRecorder(bench) {
  let told = '';
  return (isHandedIn = false) => {
    const {lab, session} = bench;
    if (!lab || !session.isLive) return;
    const {points, maxPoints, solved, sawPlay} = lab;
    const workedAt = session.head.workedAt && Math.floor(session.head.workedAt / 1000);
    const help = {hints: lab.hints?.length, sawSolution: lab.solution !== undefined, sawPlay};
    const news = {...help, points, maxPoints, solved, workedAt};
    if (!isHandedIn && told === JSON.stringify(news)) return;
    told = JSON.stringify(news);
    void recordLab(session.head.lab, {...news, isHandedIn});
  };
}

/**
 * Returns the function that draws the panel.
 * @param {Workbench} bench
 * @param {string} learner
 */
function labDrawer(bench, learner) {
  const {session, place} = bench;
  /** @type {Promise<unknown> | undefined} */
  let playing;
  /** @type {Promise<unknown> | undefined} */
  let transcribing;
  /** @type {string | undefined} */
  let transcript;
  const draw = () => {
    const {lab} = bench;
    if (!lab) return;
    const {lab: id, seed} = session.head;
    session.head.title = lab.title ?? id;
    updatePanel(bench.side, labPanel({...lab, transcript}, learner, '#' + new URLSearchParams({lab: id, seed: ''})));
    if (lab.sawPlay) playing ??= playAnswer(bench);
    if (lab.solution === undefined) return;
    transcribing ??= callOnce(place.left, session.archives, 'solution', {lab: id, seed})
      .catch(() => '')
      .then((text) => ((transcript = text), draw()));
  };
  return draw;
}

/** @param {Place} place */
export async function showLab(place) {
  const id = place.link.get('lab') ?? '';
  if (!id) throw new Error('This link names no lab.');
  const latest = (await listWorks().catch(() => [])).find((work) => work.lab === id && !work.task);
  const seed = seedOf(place.link.get('seed') ?? (latest ? String(latest.seed) : null));
  if (place.link.has('replay')) return showReplay(place, id, seed);
  const [archives, learner] = [await siteArchives(), (await readNote('learner')) ?? ''];
  place.left.throwIfAborted();
  history.replaceState(null, '', '#' + new URLSearchParams({lab: id, seed: String(seed)}));
  const bench = new Workbench(place, {key: `lab/${id}/${seed}`, lab: id, seed, task: 0});
  const record = labRecorder(bench);
  bench.onLab = labDrawer(bench, learner);
  bench.onNews = () => record();
  const {session} = bench;
  connectTask(bench);
  // A click on the checks or the buttons below them enlarges the checks, and one on the task gives it the room back.
  bench.side.addEventListener('click', ({target}) =>
    bench.side.toggleAttribute('data-shows-checks', target instanceof Element && !target.closest('.p-task')),
  );
  const ask = (/** @type {Record<string, string>} */ help) => (bench.terminals.focus(), session.request('help', help));
  Object.assign(place.actions, {
    check: () => ask({}).then(() => record(true)),
    step: () => bench.terminals.run('kubeloop lab check'),
    predict: async () => {
      const {problem} = await session.request('play');
      if (problem) throw new Error(problem);
    },
    hint: (/** @type {string} */ hints) => ask({hints}),
    solution: () => confirm('This attempt will no longer count; a new one will. Show it?') && ask({solution: 'true'}),
    result: async () => {
      const {text, problem} = await session.request('result');
      if (text === undefined) throw new Error(problem);
      const given = {learner: fieldValue(bench.side, 'learner'), seconds: session.head.seconds, graded: text};
      download(`${id}.json`, await writeResult(place, [], {...given, notes: {labs: {[id]: session.head.past}}}));
    },
  });
  if (!(await bench.open(archives))) return;
  const past = await recordLab(id);
  if (session.isNew) session.head.past = past;
  // The hints of earlier attempts still cost their points.
  if (past?.hints) void session.request('help', {hints: String(past.hints)});
}
