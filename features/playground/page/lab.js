// A lab: its cluster, and the panel with the task, the checks, the hints and the debrief.
/** @import {Place} from './types.js' */
import {siteArchives} from './archives.js';
import {callOnce} from './engine.js';
import {labPanel} from './lab_panel.js';
import {download, fieldValue, morph, seedOf, showMessage} from './parts.js';
import {reportFrame, showReport} from './reports.js';
import {labRecords, recordLab, writeResult} from './results.js';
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
  if (!(await labRecords())[id]?.sawDebrief) throw new Error('First solve the lab.');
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
  const again = '#' + new URLSearchParams({lab: id, seed: ''});
  /** @type {Promise<void> | undefined} */
  let answer;
  const bench = new Workbench(place, {key: `lab/${id}/${seed}`, lab: id, seed, task: 0}, (lab) => {
    session.head.title = lab.title ?? id;
    updatePanel(bench.side, labPanel(lab, learner, again));
    if (lab.sawPlay) answer ??= playAnswer(bench);
    const best = Math.round(((lab.points ?? 0) / (lab.maxPoints ?? 1)) * 100);
    const seen = {sawSolution: lab.solution !== undefined, sawPlay: lab.sawPlay, sawDebrief: lab.debrief !== undefined};
    void recordLab(id, {...seen, isSolved: lab.solved, hints: lab.hints?.length, best});
  });
  const {session} = bench;
  connectTask(bench);
  // A click on the checks or the buttons below them enlarges the checks, and one on the task gives it the room back.
  bench.side.addEventListener('click', ({target}) =>
    bench.side.toggleAttribute('data-shows-checks', target instanceof Element && !target.closest('.p-task')),
  );
  const ask = (/** @type {Record<string, string>} */ help) => (
    void session.request('help', help),
    bench.terminals.focus()
  );
  Object.assign(place.actions, {
    check: () => ask({}),
    step: () => bench.terminals.run('kubeloop lab check'),
    predict: async () => {
      const {problem} = await session.request('play');
      if (problem) throw new Error(problem);
    },
    hint: (/** @type {string} */ hints) => ask({hints}),
    solution: () => confirm('Your result will say that you saw the solution. Show it?') && ask({solution: 'true'}),
    result: async () => {
      const {text, problem} = await session.request('result');
      if (text === undefined) throw new Error(problem);
      const given = {learner: fieldValue(bench.side, 'learner'), seconds: session.head.seconds, graded: text};
      download(`${id}.json`, (await writeResult(place, [], given)).json);
    },
  });
  if (!(await bench.open(archives))) return;
  // Help that was taken in an earlier attempt still counts.
  const {hints, sawSolution, sawPlay} = await recordLab(id, {});
  const knowsSolution = sawSolution || (session.isNew && sawPlay === true);
  if (hints > 0 || knowsSolution) ask({hints: String(hints), solution: String(knowsSolution)});
}
