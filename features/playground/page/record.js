// The learner's record: labs, answers, past exams and their reviews. Its rules are in ../engine/record.hpp.
/** @import {Archive, Place} from './types.js' */
/** @import {NoteName} from './storage.js' */
import {Engine, callOnce} from './engine.js';
import {h} from './parts.js';
import {changeNote, readNote, replaceNotes} from './storage.js';

const MAX_NAME = 100; // characters
/** @type {NoteName[]} */
export const EXAM_NOTES = ['pastExams', 'reviews', 'examResult'];

/** @type {Promise<Engine> | undefined} it stays when the learner goes to another part, so that no change is cut off */
let recorder;
/** @type {Promise<unknown>} */
let changes = Promise.resolve();

/**
 * Makes a call that needs no labs.
 * @param {string} call
 * @param {object} members
 */
export async function askRecorder(call, members) {
  const started = (recorder ??= Engine.start(new AbortController().signal));
  try {
    return await (await started).call(call, {now: Math.floor(Date.now() / 1000), ...members});
  } finally {
    if (await started.then(({hasEnded}) => hasEnded, () => true)) recorder = undefined;
  }
}

/**
 * @param {NoteName[]} names
 * @returns {Promise<Record<string, any>>}
 */
async function storedNotes(names) {
  return Object.fromEntries(await Promise.all(names.map(async (name) => [name, await readNote(name)])));
}

/**
 * Waits for the changes that this page has begun.
 * @param {NoteName[]} names
 */
export async function readRecord(...names) {
  await changes;
  return storedNotes(names);
}

/**
 * Lets the engine change these notes, and returns them. If another tab changes one meanwhile, it begins again.
 * @param {NoteName[]} names
 * @param {string} call
 * @param {object} members
 * @returns {Promise<Record<string, any>>}
 */
export function changeRecord(names, call, members) {
  const changed = changes.then(async () => {
    for (;;) {
      const before = await storedNotes(names);
      const {notes} = await askRecorder(call, {...members, notes: before});
      if (await replaceNotes(before, notes)) return notes;
    }
  });
  changes = changed.catch(() => {});
  return changed;
}

/**
 * Returns the record of the lab as it is afterwards. Without storage, there is nothing to keep.
 * @param {string} id
 * @param {object} [news]
 * @returns {Promise<{hints: number} | undefined>}
 */
export function recordLab(id, news) {
  return changeRecord(['labs'], 'recordLab', {id, ...news}).then(
    ({labs}) => labs[id],
    () => undefined,
  );
}

/**
 * Returns these notes in the present format, and stores nothing.
 * @param {NoteName[]} names
 * @returns {Promise<Record<string, any>>}
 */
export async function presentRecord(...names) {
  return (await askRecorder('mergeRecords', {notes: await readRecord(...names), added: {}})).notes;
}

/** @param {string} name as it was last given */
export function nameField(name) {
  const field = h('input', {name: 'learner', value: name, maxlength: MAX_NAME, placeholder: 'anonymous'});
  return h('label', {'data-key': 'learner'}, 'Your name, for the result ', field);
}

/**
 * Returns the text of the result file.
 * @param {Place} place
 * @param {Archive[]} archives
 * @param {{learner: string, seconds: number} & Record<string, unknown>} given see ../engine/results.hpp
 * @returns {Promise<string>}
 */
export async function writeResult(place, archives, given) {
  await changeNote('learner', () => given.learner).catch(() => {});
  const finished = new Date(Date.now()).toISOString().slice(0, 19) + 'Z';
  const [learner, seconds] = [given.learner || 'anonymous', Math.round(given.seconds)];
  return callOnce(place.left, archives, 'writeResult', {...given, learner, seconds, finished});
}
