// The file that carries all work and progress to another browser. docs/reference/saved-state.md describes its format.
/** @import {Work} from './storage.js' */
/** @import {LabRecord} from './types.js' */
import {h} from './parts.js';
import {mergedExams} from './results.js';
import {MAX_CLUSTER_TIME} from './session.js';
import {WORK_FORMAT, addEverything, readEverything} from './storage.js';

const KIND = 'kubeloop playground work';
const FILE_FORMAT = 1;
const MAX_BYTES = 64 << 20;
/** @type {Record<string, string>} the notes that hold progress, which an import replaces */
const PROGRESS = {exam: 'the exam in progress', examResult: 'the last exam result', quiz: 'your answers to questions'};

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
const isLabRecord = having({lastUsed: isNumber, hints: isNumber, sawSolution: isFlag, best: optional(isNumber)});
const areTasks = listOf(having({id: isText, seed: isNumber, domain: isText, points: isNumber, weight: isNumber}));
const isPastExam = having({
  id: isText,
  finished: isText,
  seed: isNumber,
  seconds: isNumber,
  tasks: isNumber,
  percent: isNumber,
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
    draft: optional(isText),
    manifests: optional(isText),
  }),
  archives: areArchives,
  events: listOf((event) => Array.isArray(event) && event.length === 3 && isNumber(event[0]) && isText(event[1])),
};
/** @type {Record<string, Check>} */
const NOTE_CHECKS = {
  exam: having({started: isNumber, minutes: isNumber, tasks: (tasks) => areTasks(tasks) && tasks.length > 0}),
  examArchives: areArchives,
  examResult: having({json: (json) => isText(json) && isResult(parsed(json)), percent: isNumber}),
  labs: (labs) => isObject(labs) && Object.values(labs).every(isLabRecord),
  learner: isText,
  pastExams: listOf(isPastExam),
  quiz: isObject,
};
const isResult = having({tasks: listOf(isObject)});

/** @param {string} text */
function parsed(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export async function exportedText() {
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
  if (content.format !== FILE_FORMAT)
    throw new Error(`it does not have format ${FILE_FORMAT}; a newer playground may have written it`);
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
 * A file must not bring markup, so the report of an imported result is made here, from its text.
 * @param {{json: string, percent: number}} result
 */
function plainReport({json, percent}) {
  const {title, tasks} = JSON.parse(json);
  const rows = tasks.map((/** @type {any} */ task) =>
    h('li', null, `${task.title}: ${task.points} of ${task.max_points}`),
  );
  const report = h(
    'main',
    {style: 'font: 16px/1.6 system-ui'},
    h('h1', null, `${title}: ${percent} %`),
    h('ol', null, rows),
  );
  const head = '<!doctype html><meta charset="utf-8"><meta name="color-scheme" content="light dark">';
  return head + new XMLSerializer().serializeToString(report);
}

/**
 * Keeps the best score of each lab, and all help that was taken.
 * @param {Record<string, LabRecord>} old
 * @param {Record<string, LabRecord>} added
 */
function mergedLabs(old = {}, added = {}) {
  const merged = new Map(Object.entries(old));
  for (const [id, record] of Object.entries(added)) {
    const other = /** @type {Record<string, unknown>} */ (merged.get(id) ?? {});
    const greater = Object.entries(record).filter(([field, value]) => !(Number(other[field]) >= Number(value)));
    merged.set(id, {...record, ...other, ...Object.fromEntries(greater)});
  }
  return Object.fromEntries(merged);
}

/**
 * Adds the file's work to that of this browser: all of it, or nothing. Returns the number of its clusters, or undefined
 * if the user declines.
 * @param {Blob} file
 * @param {(replaced: string[]) => boolean} mayReplace is asked if the browser has other versions of some of it
 */
export async function importFile(file, mayReplace) {
  const {works, notes} = await readChecked(file);
  const old = await readEverything();
  if (notes.examResult) {
    const isSame = notes.examResult.json === old.notes.examResult?.json;
    notes.examResult = isSame ? old.notes.examResult : {...notes.examResult, html: plainReport(notes.examResult)};
  }
  // The archives belong to the exam.
  if (!notes.exam) delete notes.examArchives;
  const differ = (/** @type {unknown} */ a, /** @type {unknown} */ b) =>
    a && b && JSON.stringify(a) !== JSON.stringify(b);
  const inputOf = (/** @type {Work=} */ work) => work && [work.events, work.head.draft, work.head.manifests];
  const replaced = old.works
    .filter((work) => differ(inputOf(work), inputOf(works.find(({head}) => head.key === work.head.key))))
    .map(({head}) => head.title || head.lab || 'your cluster')
    .concat(Object.keys(PROGRESS).flatMap((name) => (differ(old.notes[name], notes[name]) ? [PROGRESS[name]] : [])));
  if (replaced.length > 0 && !mayReplace(replaced)) return undefined;
  const endsExam = notes.exam !== undefined && notes.exam.started !== old.notes.exam?.started;
  await addEverything(
    works,
    ({labs, pastExams}) => ({
      ...notes,
      labs: mergedLabs(labs, notes.labs),
      ...(notes.pastExams && {pastExams: mergedExams(pastExams, notes.pastExams)}),
    }),
    (head) => endsExam && head.task > 0,
  );
  return works.length;
}
