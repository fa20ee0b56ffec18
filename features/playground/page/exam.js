// A practice exam. Each task has saved work of its own, and only the open one runs.
/** @import {Exam, Place} from './types.js' */
import {siteArchives} from './archives.js';
import {loadCourse} from './course.js';
import {callOnce} from './engine.js';
import {showFinish, timeLeft, workOf} from './exam_end.js';
import {button, clockText, fieldValue, h, linkButton, morph, seedOf} from './parts.js';
import {readRecord, recordLab} from './record.js';
import {showReview} from './reviews.js';
import {changeNote, readNote} from './storage.js';
import {connectTask, taskDetails} from './task.js';
import {Workbench} from './workbench.js';

/** @param {Place} place */
async function showForm(place) {
  const archives = await siteArchives();
  const exams = (await loadCourse(place)).exams.filter(({objectives}) => objectives.some(({labs}) => labs.length > 0));
  const field = (/** @type {string} */ label, /** @type {HTMLElement} */ input) => h('label', null, label, input);
  place.root.replaceChildren(
    h(
      'div.p-sheet.p-form',
      null,
      h('h1', null, 'Take a practice exam'),
      h(
        'p',
        null,
        'Each task has its own cluster and host. Unlike in the real exam, its terminal is already on that host. ' +
          'There are no hints, checks or pictures until you finish. The time runs on while the page is closed.',
      ),
      field(
        'Exam',
        h(
          'select',
          {name: 'track'},
          exams.map(({track, title}) =>
            h('option', {value: track, selected: track === place.link.get('track')}, title),
          ),
        ),
      ),
      field(
        'Length',
        h(
          'select',
          {name: 'length'},
          h('option', {value: 'short'}, 'Short: up to 8 tasks in one hour'),
          h('option', {value: 'full'}, 'Full: two hours of tasks, weighted as the curriculum is'),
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
        linkButton('#questions', 'Multiple-choice exams'),
        linkButton('#standing', 'Your standing'),
        linkButton('#reviews', 'Past exams'),
      ),
    ),
  );
  place.actions.start = async () => {
    const [track, length, seed] = ['track', 'length', 'seed'].map((name) => fieldValue(place.root, name));
    const notes = seed ? {} : await readRecord('labs');
    const plan = await callOnce(place.left, archives, 'planExam', {
      track,
      seed: seedOf(seed),
      isFull: length === 'full',
      notes,
    });
    // The site's labs may change during the exam.
    if (!(await readNote('exam'))) await changeNote('examArchives', () => archives);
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
  const archives = (await readNote('examArchives')) ?? [];
  place.left.throwIfAborted();
  const [bar, text] = [
    h('div', null),
    h('div.s-details.p-task', {'role': 'group', 'tabindex': 0, 'aria-label': 'Text of the task'}),
  ];
  const bench = new Workbench(place, workOf(exam, task), (lab) => {
    morph(text, h('div', null, h('h2', null, lab.title), ...taskDetails(lab)));
  });
  bench.side.append(bar, text);
  connectTask(bench);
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
  await recordLab(exam.tasks[task - 1].id);
}

/** @param {Place} place */
export async function showExam(place) {
  const part = place.link.get('exam') ?? '';
  if (part === 'result') return showReview(place);
  /** @type {Exam | undefined} */
  const exam = await readNote('exam');
  if (!exam) return showForm(place);
  if (part === 'finish' || timeLeft(exam) === 0) return showFinish(place, exam);
  return showTask(place, exam, exam.tasks[Number(part) - 1] ? Number(part) : 1);
}
