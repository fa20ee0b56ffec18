// Makes the result of a lab or an exam, and keeps the learner's records of labs.
/** @import {Archive, LabRecord, PastExam, Place, ResultFiles} from './types.js' */
import {callOnce} from './engine.js';
import {h} from './parts.js';
import {changeNote, readNote} from './storage.js';

const MAX_NAME = 100; // characters
const MAX_PAST_EXAMS = 200;
const HELP_COUNTS = 30 * 24 * 3600; // seconds after the last use of a lab

/** @returns {Promise<Record<string, LabRecord>>} */
export async function labRecords() {
  return Object.assign(Object.create(null), await readNote('labs'));
}

/**
 * Returns the record as it is afterwards. Without storage, there is nothing to keep.
 * @param {string} id
 * @param {Partial<LabRecord>} news
 * @returns {Promise<LabRecord>}
 */
export async function recordLab(id, {hints = 0, sawSolution = false, sawPlay, sawDebrief, isSolved, best} = {}) {
  const lastUsed = Math.floor(Date.now() / 1000);
  /** @type {LabRecord} */
  const record = {lastUsed, hints, sawSolution, sawPlay, sawDebrief, isSolved, best};
  await changeNote('labs', (all = {}) => {
    const old = Object.hasOwn(all, id) ? all[id] : record;
    if (old.lastUsed > lastUsed - HELP_COUNTS) {
      record.hints = Math.max(hints, old.hints);
      record.sawSolution ||= old.sawSolution;
      record.sawPlay ||= old.sawPlay;
    }
    record.sawDebrief ||= old.sawDebrief;
    record.isSolved ||= old.isSolved;
    record.best = record.sawSolution || best === undefined ? old.best : Math.max(best, old.best ?? 0);
    return {...all, [id]: record};
  }).catch(() => {});
  return record;
}

/**
 * Returns the exams of both lists once each, the oldest first.
 * @param {PastExam[]} old
 * @param {PastExam[]} added
 */
export function mergedExams(old = [], added = []) {
  const byKey = new Map([...old, ...added].map((exam) => [`${exam.finished} ${exam.id} ${exam.seed}`, exam]));
  return [...byKey.values()].sort((a, b) => a.finished.localeCompare(b.finished)).slice(-MAX_PAST_EXAMS);
}

/**
 * Keeps the result as the last one, and adds the exam to the past ones.
 * @param {ResultFiles} result
 */
export async function storeExamResult({summary, ...files}) {
  await changeNote('examResult', () => files);
  if (summary) await changeNote('pastExams', (old) => mergedExams(old, [summary]));
}

/** @param {string} name as it was last given */
export function nameField(name) {
  const field = h('input', {name: 'learner', value: name, maxlength: MAX_NAME, placeholder: 'anonymous'});
  return h('label', {'data-key': 'learner'}, 'Your name, for the result ', field);
}

/**
 * @param {Place} place
 * @param {Archive[]} archives
 * @param {{learner: string, seconds: number, graded?: string | string[], exam?: object, quiz?: object}} given
 * @returns {Promise<ResultFiles>}
 */
export async function writeResult(place, archives, given) {
  await changeNote('learner', () => given.learner).catch(() => {});
  const finished = new Date().toISOString().slice(0, 19) + 'Z';
  const [learner, seconds] = [given.learner || 'anonymous', Math.round(given.seconds)];
  return callOnce(place.left, archives, 'writeResult', {...given, learner, seconds, finished});
}
