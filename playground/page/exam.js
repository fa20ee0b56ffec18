// A practice exam. Each task has saved work of its own, and only the open one runs.
/** @import {Exam, Labs, Place, ResultFiles, WorkChoice} from './types.js' */
import {labDetails} from '../../scenario-runner/views/stage/page/view/lab_details.js';
import {siteArchives} from './archives.js';
import {callOnce} from './engine.js';
import {button, clockText, download, fieldValue, h, linkButton, morph, reportFrame, seedOf} from './parts.js';
import {labRecords, nameField, recordLab, writeResult} from './results.js';
import {Session} from './session.js';
import {changeNote, deleteWork, listWorks, readNote} from './storage.js';
import {Workbench} from './workbench.js';

const TIME_TO_SETTLE = 60e3; // ms; a real cluster would have gone on while the learner was at other tasks

/** @param {Exam} exam */
function timeLeft(exam) {
  return Math.max(0, exam.started + exam.minutes * 60e3 - Date.now());
}

/**
 * @param {Exam} exam
 * @param {number} task from 1
 * @returns {WorkChoice}
 */
function workOf(exam, task) {
  const {id, seed} = exam.tasks[task - 1];
  return {key: `exam/${exam.started}/${task}`, lab: id, seed, task};
}

/** @param {Place} place */
async function showForm(place) {
  const archives = await siteArchives();
  /** @type {Labs} */
  const {tracks} = await callOnce(place.left, archives, 'labs');
  const [options, last] = [Object.entries(tracks), await readNote('examResult')];
  const field = (/** @type {string} */ label, /** @type {HTMLElement} */ input) => h('label', null, label, input);
  place.root.replaceChildren(
    h(
      'div.p-sheet.p-form',
      null,
      h('h1', null, 'Take a practice exam'),
      h(
        'p',
        null,
        'Each task has its own cluster. There are no hints, checks or pictures until you finish. The time ' +
          'runs on while the page is closed.',
      ),
      field(
        'Exam',
        h(
          'select',
          {name: 'track'},
          options.map(([value, title]) => h('option', {value}, title)),
        ),
      ),
      field(
        'Length',
        h(
          'select',
          {name: 'length'},
          h('option', {value: 'short'}, 'Short: 8 tasks in one hour'),
          h('option', {value: 'full'}, 'Full: about 17 tasks in two hours, weighted as the curriculum is'),
        ),
      ),
      field(
        'Seed, to give a class the same tasks',
        h('input', {name: 'seed', placeholder: 'random', inputmode: 'numeric'}),
      ),
      h(
        'p.s-buttons',
        null,
        button('start', '', 'Start the exam', {class: 's-button p-main'}),
        last && linkButton('#exam=result', `Your last result: ${last.percent} %`),
      ),
    ),
  );
  place.actions.start = async () => {
    const [track, length, seed] = ['track', 'length', 'seed'].map((name) => fieldValue(place.root, name));
    const records = seed ? [] : Object.entries(await labRecords());
    const seen = Object.fromEntries(records.map(([id, record]) => [id, record.lastUsed]));
    const plan = await callOnce(place.left, archives, 'planExam', {
      track,
      seed: seedOf(seed),
      isFull: length === 'full',
      seen,
    });
    await changeNote('exam', (running) => running ?? {...plan, started: Date.now()});
    location.hash = '#exam=1';
  };
}

/**
 * @param {Exam} exam
 * @param {number} task
 */
function examBar(exam, task) {
  const links = exam.tasks.map(({isFlagged}, index) =>
    linkButton(`#exam=${index + 1}`, `${index + 1}${isFlagged ? ' ⚑' : ''}`, {
      'data-key': index,
      'aria-current': index + 1 === task,
    }),
  );
  const {domain, points, weight, isFlagged} = exam.tasks[task - 1];
  return h(
    'div.s-details.p-exam',
    null,
    h(
      'p',
      {role: 'timer'},
      timeLeft(exam) > 0 ? [h('b', null, clockText(timeLeft(exam))), ' left'] : h('b.s-alarm', null, 'The time is up.'),
    ),
    h('nav.s-buttons', {'aria-label': 'Tasks'}, links),
    h(
      'p.s-buttons',
      null,
      button('flag', '', isFlagged ? 'Remove the flag' : 'Flag this task'),
      linkButton('#exam=finish', 'Finish …'),
    ),
    h('p.s-faint', null, `${domain}: ${weight > 0 ? weight.toFixed(1) + ' % of the score' : points + ' points'}`),
  );
}

/**
 * @param {Place} place
 * @param {Exam} exam
 * @param {number} task
 */
async function showTask(place, exam, task) {
  const archives = await siteArchives();
  place.left.throwIfAborted();
  const [bar, text] = [h('div', null), h('div', null)];
  const bench = new Workbench(place, workOf(exam, task), ({lab}) => {
    if (lab) morph(text, h('div', null, h('div.s-details', null, ...labDetails(lab, ''))));
  });
  bench.side.append(bar, text);
  const tick = () => {
    bench.isLocked = timeLeft(exam) === 0;
    morph(bar, h('div', null, examBar(exam, task)));
  };
  const timer = setInterval(tick, 500);
  place.left.addEventListener('abort', () => clearInterval(timer));
  place.actions.flag = () => {
    const isFlagged = (exam.tasks[task - 1].isFlagged = !exam.tasks[task - 1].isFlagged);
    tick();
    return changeNote('exam', (saved) => (saved && Object.assign(saved.tasks[task - 1], {isFlagged}), saved));
  };
  tick();
  await bench.open(archives);
  await recordLab(exam.tasks[task - 1].id, {});
}

/**
 * Returns the result of the task as the engine writes it.
 * @param {Place} place
 * @param {WorkChoice} choice
 */
async function gradeTask(place, choice) {
  const session = new Session(choice, place.left, {news: () => {}, restoring: () => {}, warning: () => {}});
  await session.open([]);
  await session.advance(TIME_TO_SETTLE);
  const answer = session.request('result');
  while (session.requests.size > 0) await session.advance(1000);
  session.engine?.end();
  const {text, problem} = await answer;
  if (text === undefined) throw new Error(problem);
  return text;
}

/**
 * @param {Place} place
 * @param {Exam} exam
 */
async function showFinish(place, exam) {
  const works = exam.tasks.map((task, index) => workOf(exam, index + 1));
  const saved = new Set((await listWorks()).map((work) => work.key));
  const status = h('p', {role: 'status'});
  place.root.replaceChildren(
    h(
      'div.p-sheet.p-form',
      null,
      h('h1', null, 'Finish the exam'),
      h('p', null, `You have opened ${works.filter(({key}) => saved.has(key)).length} of ${works.length} tasks.`),
      nameField((await readNote('learner')) ?? ''),
      h(
        'p.s-buttons',
        null,
        button('finish', '', 'Grade my work', {class: 's-button p-main'}),
        linkButton('#exam=1', 'Back to the tasks'),
      ),
      status,
    ),
  );
  place.actions.finish = async () => {
    if (status.textContent) return;
    const seconds = (exam.minutes * 60e3 - timeLeft(exam)) / 1000;
    const graded = [];
    for (const work of works) {
      status.textContent = `Grading task ${work.task} of ${works.length} …`;
      graded.push(
        !saved.has(work.key)
          ? ''
          : await gradeTask(place, work).catch((error) => {
              if (
                !place.left.aborted &&
                confirm(`Task ${work.task} cannot be graded: ${error.message}\nGive it no points?`)
              )
                return '';
              status.textContent = '';
              throw error;
            }),
      );
    }
    const files = await writeResult(place, await siteArchives(), {
      learner: fieldValue(place.root, 'learner'),
      seconds,
      graded,
      exam,
    });
    // The result is stored before the work is deleted.
    await changeNote('examResult', () => files);
    await changeNote('exam', () => undefined);
    for (const {key} of works) await deleteWork(key);
    location.hash = '#exam=result';
  };
}

/** @param {Place} place */
export async function showExam(place) {
  const part = place.link.get('exam') ?? '';
  /** @type {[Exam | undefined, ResultFiles | undefined]} */
  const [exam, result] = [await readNote('exam'), await readNote('examResult')];
  if (part === 'result' && result) {
    place.tools.replaceChildren(button('download', '', 'Download the result'));
    place.actions.download = () => download('exam.json', result.json);
    return place.root.replaceChildren(reportFrame(result.html, 'Your result'));
  }
  if (!exam) return showForm(place);
  if (part === 'finish' || timeLeft(exam) === 0) return showFinish(place, exam);
  return showTask(place, exam, exam.tasks[Number(part) - 1] ? Number(part) : 1);
}
