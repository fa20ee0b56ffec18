// A lab: its cluster, and the panel with the task, the checks, the hints and the debrief.
/** @import {News, Place} from './types.js' */
import {labDetails} from '../../scenario-runner/views/stage/page/view/lab_details.js';
import {siteArchives} from './archives.js';
import {callOnce} from './engine.js';
import {button, download, fieldValue, h, morph, reportFrame, seedOf} from './parts.js';
import {labRecords, nameField, recordLab, writeResult} from './results.js';
import {listWorks, readNote} from './storage.js';
import {Workbench} from './workbench.js';

/**
 * @param {NonNullable<News['lab']>} lab
 * @param {string} learner
 */
function labPanel(lab, learner) {
  const code = (/** @type {string} */ text) => h('code', null, text);
  return h(
    'div.s-details',
    null,
    ...labDetails(lab, location.hash + '&replay'),
    lab.solution !== undefined &&
      h(
        'section.s-section',
        {'data-key': 'solution'},
        h('h3', null, 'Solution'),
        h('pre.s-output', null, lab.solution),
      ),
    h('p.s-buttons', {'data-key': 'result'}, nameField(learner), button('result', '', 'Download the result')),
    h(
      'p.s-faint',
      {'data-key': 'tips'},
      code('ssh NODE'),
      ' opens a shell on a node, and ',
      code('vi FILE'),
      ' the editor. To wait less, skip ahead with +1 min.',
    ),
    h(
      'p.s-buttons.p-score',
      {'data-solved': lab.solved},
      // It is there before the first grade too, so that the buttons do not move under the pointer.
      h('b', null, lab.points !== undefined && `${lab.solved ? 'Solved: ' : ''}${lab.points} of ${lab.maxPoints}`),
      !lab.solved && button('check', '', 'Check now', {'data-key': 'check'}),
      !lab.solved && lab.solution === undefined && button('solution', '', 'Show solution', {'data-key': 'solution'}),
    ),
  );
}

/**
 * @param {Place} place
 * @param {string} id
 * @param {number} seed
 */
async function showReplay(place, id, seed) {
  if (!(await labRecords())[id]?.sawDebrief) throw new Error('First solve the lab.');
  const html = await callOnce(place.left, await siteArchives(), 'replayLab', {lab: id, seed});
  place.root.replaceChildren(reportFrame(html, 'Replay'));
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
  const bench = new Workbench(place, {key: `lab/${id}/${seed}`, lab: id, seed, task: 0}, ({lab}) => {
    if (!lab) return;
    session.head.title = lab.title ?? id;
    morph(bench.side, h('div', null, labPanel(lab, learner)));
    const best = Math.round(((lab.points ?? 0) / (lab.maxPoints ?? 1)) * 100);
    const seen = {sawSolution: lab.solution !== undefined, sawPlay: lab.sawPlay, sawDebrief: lab.debrief !== undefined};
    if (session.isLive) void recordLab(id, {...seen, hints: lab.hints?.length, best});
  });
  const {session} = bench;
  const ask = (/** @type {Record<string, string>} */ help) => (
    void session.request('help', help),
    bench.terminal.focus()
  );
  Object.assign(place.actions, {
    check: () => ask({}),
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
