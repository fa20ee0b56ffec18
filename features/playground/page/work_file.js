// The file that carries all work and progress to another browser. docs/reference/saved-state.md describes its format.
/** @import {Work} from './storage.js' */
/** @import {Exam, WorkEvent} from './types.js' */
import {askRecorder, readRecord} from './record.js';
import {MAX_CLUSTER_TIME} from './session.js';
import {WORK_FORMAT, addEverything, readEverything} from './storage.js';

const KIND = 'kubeloop playground work';
const FILE_FORMAT = 2;
const MAX_BYTES = 64 << 20;
const RECORD = ['labs', 'quiz', 'pastExams', 'reviews', 'examResult'];
const SETTINGS = ['learner', 'screenReader', 'vimKeys'];
/** @type {Record<string, string>} why an exam that is running in the file is not imported */
const FATES = {
  finished: 'you have finished it since',
  leftOut: 'another one is running here; import the file again when that has ended',
};

/** @typedef {{works: Work[], notes: Record<string, any>}} Everything */
/** @typedef {(value: any) => boolean} Check */

/** @type {Check} */
const isText = (value) => typeof value === 'string';
/** @type {Check} */
const isNumber = (value) => typeof value === 'number' && value >= 0 && value <= 8e15; // a Date can hold it
/** @type {Check} */
const isFlag = (value) => typeof value === 'boolean';
/** @type {Check} */
const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);
/** @type {(check: Check) => Check} */
const optional = (check) => (value) => value === undefined || check(value);
/** @type {(check: Check) => Check} */
const listOf = (check) => (value) => Array.isArray(value) && value.every(check);
/** @type {(checks: Record<string, Check>) => Check} */
const having = (checks) => (value) => isObject(value) && Object.entries(checks).every(([key, is]) => is(value[key]));

const areArchives = listOf(having({name: isText, bytes: isText}));
const areTasks = listOf(having({id: isText, seed: isNumber, domain: isText, points: isNumber, weight: isNumber}));
const isPastExam = having({
  id: isText,
  finished: isText,
  seed: isNumber,
  seconds: isNumber,
  tasks: isNumber,
  percent: isNumber,
  started: optional(isNumber),
  is_passed: isFlag,
  weakest_domain: isText,
});
/** @type {Record<string, Check>} */
const WORK_CHECKS = {
  head: having({
    format: (format) => format === WORK_FORMAT,
    key: (key) => isText(key) && key !== '',
    engine: (digest) => isText(digest) && /^[0-9a-f]{12}$/.test(digest),
    until: (until) => Number.isInteger(until) && until >= 0 && until <= MAX_CLUSTER_TIME,
    lab: isText,
    title: isText,
    fingerprint: isText,
    seed: isNumber,
    task: isNumber,
    savedAt: isNumber,
    seconds: isNumber,
    workedAt: optional(isNumber),
    draft: optional(isText),
    manifests: optional(isText),
  }),
  archives: areArchives,
  events: listOf((event) => Array.isArray(event) && event.length === 3 && isNumber(event[0]) && isText(event[1])),
};
/** @type {Record<string, Check>} */
const NOTE_CHECKS = {
  exam: having({
    track: isText,
    seed: isNumber,
    started: isNumber,
    minutes: isNumber,
    tasks: (tasks) => areTasks(tasks) && tasks.length > 0,
  }),
  examArchives: areArchives,
  examResult: having({json: isText}),
  labs: isObject,
  learner: isText,
  pastExams: listOf(isPastExam),
  quiz: isObject,
  reviews: listOf(having({exam: isPastExam, result: isText})),
};

/** @param {string} text */
function parsed(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export async function exportedText() {
  await readRecord();
  const {works, notes} = await readEverything();
  if (notes.examResult) notes.examResult.html = undefined;
  const text = JSON.stringify({kind: KIND, format: FILE_FORMAT, works, notes});
  if (new Blob([text]).size > MAX_BYTES) throw new Error('Your work has more than 64 MiB. Delete some of it first.');
  return text;
}

/**
 * Throws an Error that names what is wrong.
 * @param {Blob} file
 * @returns {Promise<Everything>}
 */
async function readChecked(file) {
  if (file.size > MAX_BYTES) throw new Error('it has more than 64 MiB');
  const content = parsed(await file.text());
  if (content?.kind !== KIND) throw new Error('it is not a complete file from "Export all work"');
  if (content.format !== 1 && content.format !== FILE_FORMAT)
    throw new Error(`it does not have format 1 or ${FILE_FORMAT}; a newer playground may have written it`);
  if (!having({works: listOf(isObject), notes: isObject})(content)) throw new Error('it lacks its works or its notes');
  /** @type {Everything} */
  const {works, notes} = content;
  for (const [index, work] of works.entries()) {
    const wrong = Object.entries(WORK_CHECKS).find(([part, is]) => !is(work[/** @type {'head'} */ (part)]));
    if (wrong) throw new Error(`works[${index}].${wrong[0]} is damaged`);
    if (work.events.some(([time], at) => time > (work.events[at + 1]?.[0] ?? work.head.until)))
      throw new Error(`works[${index}].events are not in the order of their times`);
  }
  const wrong = Object.keys(NOTE_CHECKS).find((name) => !optional(NOTE_CHECKS[name])(notes[name]));
  if (wrong) throw new Error(`notes.${wrong} is damaged`);
  return {works, notes};
}

/**
 * The others are also sent when work is only opened.
 * @param {WorkEvent} event
 */
function isInput([, kind, value]) {
  return kind === 'request' ? !String(value).includes(',/help?') : kind !== 'size' && kind !== 'terminal';
}

/**
 * Whether `later` has all the input of `earlier`, so that it can take its place.
 * @param {Work} later
 * @param {Work} earlier
 */
function continues(later, earlier) {
  const [more, less] = [later, earlier].map(({events}) => events.filter(isInput).map(String));
  if (later.head.seed !== earlier.head.seed || less.some((input, index) => input !== more[index])) return false;
  const isKept = (/** @type {'draft' | 'manifests'} */ text) =>
    [undefined, later.head[text]].includes(earlier.head[text]);
  return more.length > less.length || (isKept('draft') && isKept('manifests'));
}

/**
 * The file's works that the browser lacks, or of which it has an earlier state.
 * @param {Work[]} added
 * @param {Work[]} own
 * @param {(titles: string[]) => boolean} mayReplace
 */
function worksToStore(added, own, mayReplace) {
  const [taken, conflicts] = /** @type {Work[][]} */ ([[], []]);
  for (const work of added) {
    const present = own.find(({head}) => head.key === work.head.key);
    if (present && continues(present, work)) continue;
    (!present || continues(work, present) ? taken : conflicts).push(work);
  }
  const titles = conflicts.map(({head}) => (head.task ? `task ${head.task}` : head.title || 'your cluster'));
  return titles.length > 0 && mayReplace(titles) ? [...taken, ...conflicts] : taken;
}

/**
 * The notes of the running exam. `added` has the same exam, unless `own` has none.
 * @param {{exam?: Exam, examArchives?: unknown}} own
 * @param {{exam?: Exam, examArchives?: unknown}} added
 */
function runningExam(own, added) {
  if (!own.exam) return {exam: added.exam, examArchives: added.examArchives};
  const tasks = own.exam.tasks.map((task, at) => (added.exam?.tasks[at]?.isFlagged ? added.exam.tasks[at] : task));
  return {exam: {...own.exam, tasks}, examArchives: own.examArchives};
}

/**
 * Merges the file with the work of this browser: all of it, or nothing. Returns the number of clusters that it has
 * stored, and a sentence for each running exam that it has left out.
 * @param {Blob} file
 * @param {(titles: string[]) => boolean} mayReplace is asked if both have gone on differently in the same clusters
 */
export async function importFile(file, mayReplace) {
  const added = await readChecked(file);
  await readRecord();
  const own = await readEverything();
  const names = [...RECORD, ...SETTINGS, 'exam', 'examArchives'];
  const before = Object.fromEntries(names.map((name) => [name, own.notes[name]]));
  const {notes, examFate, mockFate} = await askRecorder('mergeRecords', {notes: before, added: added.notes});
  for (const name of SETTINGS) notes[name] = before[name] ?? added.notes[name];
  Object.assign(notes, runningExam(before, examFate === 'taken' ? added.notes : {}));
  const isWanted = (/** @type {Work} */ {head}) => !head.task || head.key.startsWith(`exam/${notes.exam?.started}/`);
  const works = worksToStore(added.works.filter(isWanted), own.works, mayReplace);
  await addEverything(works, before, notes);
  const leftOut = Object.entries({'exam': examFate, 'mock exam': mockFate})
    .filter(([, fate]) => fate !== 'taken')
    .map(([name, fate]) => `The ${name} that is running in the file was left out: ${FATES[fate]}.`);
  return {count: works.length, leftOut};
}
