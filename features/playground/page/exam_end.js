// Ends an exam: restores and grades each task that was opened, and stores the result.
/** @import {Exam, Place, WorkChoice} from './types.js' */
import {callOnce} from './engine.js';
import {button, fieldValue, h, linkButton} from './parts.js';
import {EXAM_NOTES, changeRecord, nameField, writeResult} from './record.js';
import {Session, isLearnersWork} from './session.js';
import {changeNote, deleteWork, listWorks, readNote} from './storage.js';

const TIME_TO_SETTLE = 60e3; // ms; a real cluster would have gone on while the learner was at other tasks

/** @param {Exam} exam */
export function timeLeft(exam) {
  return Math.max(0, exam.started + exam.minutes * 60e3 - Date.now());
}

/**
 * @param {Exam} exam
 * @param {number} task from 1
 * @returns {WorkChoice}
 */
export function workOf(exam, task) {
  const {id, seed} = exam.tasks[task - 1];
  return {key: `exam/${exam.started}/${task}`, lab: id, seed, task};
}

/**
 * The one that was open last comes first.
 * @param {Exam} exam
 */
async function openedTasks(exam) {
  return (await listWorks()).filter(({key, task}) => exam.tasks[task - 1] && key === workOf(exam, task).key);
}

/**
 * Returns the exam with the time that the learner has spent on each task.
 * @param {Exam} exam
 */
async function withTimes(exam) {
  const spent = new Map((await listWorks()).map(({key, seconds}) => [key, seconds]));
  const secondsOf = (/** @type {number} */ index) => Math.round(spent.get(workOf(exam, index + 1).key) ?? 0);
  return {...exam, tasks: exam.tasks.map((task, index) => ({...task, seconds: secondsOf(index)}))};
}

/**
 * Returns the result of the task as the engine writes it, and whether the learner has worked on it.
 * @param {Place} place
 * @param {WorkChoice} choice
 */
async function gradeTask(place, choice) {
  let warning = '';
  const session = new Session(choice, place.left, {
    news: () => {},
    restoring: () => {},
    warning: (text) => (warning = text),
  });
  try {
    await session.open([]);
    if (!session.hasStorage || session.isNew) throw new Error('its saved work cannot be read.');
    if (warning && !confirm(`Task ${choice.task}: ${warning}\nGrade it as it is now?`)) throw new Error(warning);
    session.skip(TIME_TO_SETTLE);
    while (session.head.until < session.skipsUntil) await session.advance(0);
    const answer = session.request('result');
    while (session.requests.size > 0) await session.advance(1000);
    const {text, problem} = await answer;
    if (text === undefined) throw new Error(problem);
    return {text, hasWork: session.events.some(isLearnersWork)};
  } finally {
    session.engine?.end();
  }
}

/** @param {Exam} exam */
async function checkStillRunning(exam) {
  if ((await readNote('exam'))?.started !== exam.started) throw new Error('Another tab has ended this exam.');
}

/** @param {Exam} exam */
async function removeExam(exam) {
  await changeNote('exam', (running) => (running?.started === exam.started ? undefined : running));
  for (const {key} of await openedTasks(exam)) await deleteWork(key);
}

/**
 * @param {Place} place
 * @param {Exam} exam
 * @param {HTMLElement} status
 */
async function finish(place, exam, status) {
  await checkStillRunning(exam);
  const seconds = (exam.minutes * 60e3 - timeLeft(exam)) / 1000;
  const [graded, worked] = [exam.tasks.map(() => ''), exam.tasks.map(() => false)];
  const timed = await withTimes(exam); // before grading, which would add to them
  for (const task of (await openedTasks(exam)).map((work) => work.task).sort((a, b) => a - b)) {
    status.textContent = `Grading task ${task} of ${graded.length} …`;
    const {text, hasWork} = await gradeTask(place, workOf(exam, task)).catch((error) => {
      const question = `Task ${task} cannot be graded: ${error.message}\nGive it no points?`;
      if (place.left.aborted || !confirm(question)) throw error;
      return {text: '', hasWork: false};
    });
    [graded[task - 1], worked[task - 1]] = [text, hasWork];
  }
  const archives = (await readNote('examArchives')) ?? [];
  /** @type {string[]} */
  const transcripts = [];
  for (const {id, seed} of exam.tasks) {
    status.textContent = `Running the solution of task ${transcripts.length + 1} of ${graded.length} …`;
    // Without one, the review has the script.
    transcripts.push(await callOnce(place.left, archives, 'solution', {lab: id, seed}).catch(() => ''));
  }
  const given = {learner: fieldValue(place.root, 'learner'), seconds, graded, transcripts, exam: timed};
  const result = await writeResult(place, archives, given);
  await checkStillRunning(exam);
  // The result is stored before the work is deleted.
  await changeRecord(['labs', ...EXAM_NOTES], 'recordExam', {result, worked, started: Math.floor(exam.started / 1000)});
  await removeExam(exam);
  location.hash = '#exam=result';
}

/**
 * Nothing if there are no such tasks.
 * @param {string} text
 * @param {number[]} tasks
 */
function taskLinks(text, tasks) {
  const links = tasks.sort((a, b) => a - b).map((task) => linkButton(`#exam=${task}`, `Task ${task}`));
  return links.length > 0 && h('p.s-buttons', null, text, links);
}

/**
 * @param {Place} place
 * @param {Exam} exam
 */
export async function showFinish(place, exam) {
  const opened = await openedTasks(exam);
  const flagged = exam.tasks.flatMap(({isFlagged}, index) => (isFlagged ? [index + 1] : []));
  const editing = opened.filter(({draft}) => draft !== undefined).map(({task}) => task);
  const status = h('p', {role: 'status'});
  place.root.replaceChildren(
    h(
      'div.p-sheet.p-form',
      null,
      h('h1', null, timeLeft(exam) > 0 ? 'Finish the exam' : 'The time is up'),
      h('p', null, `You have opened ${opened.length} of ${exam.tasks.length} tasks.`),
      timeLeft(exam) > 0 && taskLinks('Flagged:', flagged),
      taskLinks('The editor is still open, and unsaved text is not graded:', editing),
      nameField((await readNote('learner')) ?? ''),
      h(
        'p.s-buttons',
        null,
        button('finish', '', 'Grade my work', {class: 's-button p-main'}),
        timeLeft(exam) > 0 && linkButton(`#exam=${opened[0]?.task ?? 1}`, 'Back to the tasks'),
        button('abandon', '', 'Abandon the exam'),
      ),
      status,
    ),
  );
  place.actions.finish = async () => {
    if (status.textContent) return;
    status.textContent = 'Grading …';
    await finish(place, exam, status).finally(() => (status.textContent = ''));
  };
  place.actions.abandon = async () => {
    if (!confirm('Delete this exam and your work on it, without a result?')) return;
    await removeExam(exam);
    location.hash = '#';
  };
}
