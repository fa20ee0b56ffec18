// Keeps work, the exam and the learner's records in IndexedDB. docs/guides/playground.md describes the format.
/** @import {Archive, WorkEvent, WorkHead} from './types.js' */

export const WORK_FORMAT = 1;
// Playgrounds at several paths of one server keep apart.
export const SITE = 'kubeloop ' + new URL('.', location.href).pathname;
export const MAX_WORKS = 200;
const ARCHIVES_PART = -1;

export class TakenOver extends Error {}

/** @type {Promise<IDBDatabase> | undefined} */
let database;

/**
 * @template T
 * @param {IDBRequest<T>} request
 * @returns {Promise<T>}
 */
function resultOf(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

function open() {
  const request = indexedDB.open(SITE, WORK_FORMAT);
  request.onupgradeneeded = () => ['works', 'parts', 'notes'].forEach((name) => request.result.createObjectStore(name));
  return resultOf(request).catch((error) => {
    throw error.name === 'VersionError' ? new Error('a newer playground has written the saved work') : error;
  });
}

/**
 * All of its changes are stored, or none.
 * @template T
 * @param {(stores: Record<'works' | 'parts' | 'notes', IDBObjectStore>) => Promise<T>} use
 * @param {IDBTransactionMode} [mode]
 */
async function transact(use, mode = 'readwrite') {
  const transaction = (await (database ??= open())).transaction(['works', 'parts', 'notes'], mode);
  const ended = new Promise((resolve, reject) => {
    transaction.oncomplete = resolve;
    transaction.onabort = () => reject(transaction.error);
  });
  const store = (/** @type {string} */ name) => transaction.objectStore(name);
  const used = use({works: store('works'), parts: store('parts'), notes: store('notes')}).catch((error) => {
    if (!transaction.error) transaction.abort();
    throw error;
  });
  return (await Promise.all([used, ended]))[0];
}

/**
 * @param {string} key
 * @param {number} [first]
 */
function partsOf(key, first = ARCHIVES_PART) {
  return IDBKeyRange.bound([key, first], [key, Infinity]);
}

/** @returns {Promise<WorkHead[]>} the latest first */
export async function listWorks() {
  const all = await transact(({works}) => resultOf(works.getAll()), 'readonly');
  return all.sort((a, b) => b.savedAt - a.savedAt);
}

/**
 * Reads the work, or stores `fresh` if there is none. From now on only `fresh.owner` may save it.
 * @param {WorkHead} fresh
 * @param {Archive[]} archives
 * @returns {Promise<{head: WorkHead, events: WorkEvent[], archives: Archive[], isNew: boolean}>}
 */
export function takeWork(fresh, archives) {
  return transact(async ({works, parts}) => {
    const {key, owner} = fresh;
    const saved = await resultOf(works.get(key));
    if (!saved && (await resultOf(works.count())) >= MAX_WORKS)
      throw new Error(`there are ${MAX_WORKS} saved clusters; delete some on the first page`);
    if (!saved) parts.put(archives, [key, ARCHIVES_PART]);
    const head = {...(saved ?? fresh), owner};
    works.put(head, key);
    const [itsArchives, ...events] = await resultOf(parts.getAll(partsOf(key)));
    return {head, events: events.flat(), archives: itsArchives, isNew: !saved};
  });
}

/**
 * Throws TakenOver if another tab has opened or deleted the work.
 * @param {WorkHead} head
 * @param {WorkEvent[]} events all of them
 * @param {number} first the index of the first one that is not stored; 0 replaces all
 */
export function saveWork(head, events, first) {
  const added = events.slice(first);
  return transact(async ({works, parts}) => {
    if ((await resultOf(works.get(head.key)))?.owner !== head.owner) throw new TakenOver();
    works.put(head, head.key);
    if (first === 0) parts.delete(partsOf(head.key, 0));
    if (added.length > 0) parts.put(added, [head.key, first]);
  });
}

/** @param {string} key */
export function deleteWork(key) {
  return transact(async ({works, parts}) => {
    works.delete(key);
    parts.delete(partsOf(key));
  });
}

/**
 * @param {'exam' | 'examArchives' | 'examResult' | 'labs' | 'learner' | 'vimKeys'} name
 * @returns {Promise<any>} undefined if there is none, or no storage
 */
export function readNote(name) {
  return transact(({notes}) => resultOf(notes.get(name)), 'readonly').catch(() => undefined);
}

/**
 * @param {Parameters<typeof readNote>[0]} name
 * @param {(old: any) => unknown} change
 */
export function changeNote(name, change) {
  return transact(async ({notes}) => void notes.put(change(await resultOf(notes.get(name))), name));
}
