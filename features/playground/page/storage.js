// Keeps work, the exam and the learner's records in IndexedDB. docs/reference/saved-state.md describes the format.
/** @import {Archive, WorkEvent, WorkHead} from './types.js' */

export const WORK_FORMAT = 1;
const DATABASE_FORMAT = 2; // a page of format 1 would overwrite the records of labs, and not see the reviews
// Playgrounds at several paths of one server keep apart.
export const SITE = 'kubeloop ' + new URL('.', location.href).pathname;
export const MAX_WORKS = 200;
const ARCHIVES_PART = -1;
const CONNECTION_ERRORS = ['InvalidStateError', 'AbortError', 'UnknownError'];

export class TakenOver extends Error {}

/** @typedef {Record<'works' | 'parts' | 'notes', IDBObjectStore>} Stores */
/** @typedef {{head: WorkHead, archives: Archive[], events: WorkEvent[]}} Work */
/**
 * @typedef {'exam' | 'examArchives' | 'examResult' | 'labs' | 'learner' | 'pastExams' | 'quiz' | 'reviews' |
 *   'screenReader' | 'vimKeys'} NoteName
 */

// Sends the event "restored" when the browser has lost work that this page has then saved again.
export const storageEvents = new EventTarget();

/** @type {Promise<IDBDatabase> | undefined} */
let database;
// What this page has opened or saved, for the case that the browser clears the database.
/** @type {Map<string, Work & {count: number, isRestored?: boolean}>} only `count` of the events belong to the head */
const knownWorks = new Map();
/** @type {Map<string, unknown>} */
const knownNotes = new Map();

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

/**
 * @param {Stores} stores
 * @param {Work} work
 */
function putWork({works, parts}, {head, archives, events}) {
  works.put(head, head.key);
  parts.delete(partsOf(head.key));
  parts.put(archives, [head.key, ARCHIVES_PART]);
  if (events.length > 0) parts.put(events, [head.key, 0]);
}

/**
 * Returns true if something was missing.
 * @param {Stores} stores
 */
async function restoreKnown(stores) {
  let wasMissing = false;
  for (const [key, known] of knownWorks) {
    if (await resultOf(stores.works.getKey(key))) continue;
    putWork(stores, {...known, events: known.events.slice(0, known.count)});
    known.isRestored = wasMissing = true;
  }
  for (const [name, value] of knownNotes) {
    if (value === undefined || (await resultOf(stores.notes.getKey(name)))) continue;
    stores.notes.put(value, name);
    wasMissing = true;
  }
  return wasMissing;
}

async function open() {
  const request = indexedDB.open(SITE, DATABASE_FORMAT);
  request.onupgradeneeded = ({oldVersion}) => {
    if (oldVersion === 0) for (const name of ['works', 'parts', 'notes']) request.result.createObjectStore(name);
  };
  const opened = await resultOf(request).catch((error) => {
    throw error.name === 'VersionError' ? new Error('a newer playground has written the saved work') : error;
  });
  opened.onclose = opened.onversionchange = () => {
    opened.close();
    listWorks().catch(() => {}); // opens it again; the next save reports a failure
  };
  if (knownWorks.size + knownNotes.size > 0 && (await runTransaction(opened, restoreKnown, 'readwrite')))
    storageEvents.dispatchEvent(new Event('restored'));
  return opened;
}

/**
 * @template T
 * @param {IDBDatabase} opened
 * @param {(stores: Stores) => Promise<T>} use
 * @param {IDBTransactionMode} mode
 */
async function runTransaction(opened, use, mode) {
  const transaction = opened.transaction(['works', 'parts', 'notes'], mode);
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
 * All of its changes are stored, or none. If the browser has closed the database, it is opened again.
 * @template T
 * @param {(stores: Stores) => Promise<T>} use
 * @param {IDBTransactionMode} [mode]
 */
async function transact(use, mode = 'readwrite') {
  for (let isLastTry = false; ; isLastTry = true) {
    const opening = (database ??= open());
    /** @type {IDBDatabase | undefined} */
    let opened;
    try {
      opened = await opening;
      return await runTransaction(opened, use, mode);
    } catch (error) {
      const isLost = error instanceof DOMException && CONNECTION_ERRORS.includes(error.name);
      if (isLost) opened?.close();
      if ((isLost || !opened) && database === opening) database = undefined;
      if (!isLost || isLastTry) throw error;
    }
  }
}

/** @param {unknown} error of saveWork() */
export function describeSaveFailure(error) {
  if (error instanceof DOMException && error.name === 'QuotaExceededError') {
    return (
      'The storage of the browser is full, so your latest work is not saved. ' +
      'What was saved before is safe. Keep this tab open, and delete other work in a second one.'
    );
  }
  const cause = error instanceof Error ? error.message || error.name : error;
  return `Your latest work is not saved (${cause}). Keep this tab open: the page tries again every few seconds.`;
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
 * @returns {Promise<Work & {isNew: boolean, lastOwner?: string}>}
 */
export async function takeWork(fresh, archives) {
  const taken = await transact(async ({works, parts}) => {
    const {key, owner} = fresh;
    const saved = await resultOf(works.get(key));
    if (!saved && (await resultOf(works.count())) >= MAX_WORKS)
      throw new Error(`there are ${MAX_WORKS} saved clusters; delete some on the first page`);
    if (!saved) parts.put(archives, [key, ARCHIVES_PART]);
    const head = {...(saved ?? fresh), owner};
    works.put(head, key);
    const [itsArchives, ...events] = await resultOf(parts.getAll(partsOf(key)));
    return {head, events: events.flat(), archives: itsArchives, isNew: !saved, lastOwner: saved?.owner};
  });
  knownWorks.set(fresh.key, {...taken, head: {...taken.head}, count: taken.events.length});
  return taken;
}

/**
 * Throws TakenOver if another tab has opened or deleted the work.
 * @param {WorkHead} head
 * @param {WorkEvent[]} events all of them
 * @param {number} first the index of the first one that is not stored; 0 replaces all
 */
export async function saveWork(head, events, first) {
  const count = events.length;
  const known = knownWorks.get(head.key);
  if (known?.head.owner === head.owner) Object.assign(known, {head, events, count});
  await transact(async ({works, parts}) => {
    if ((await resultOf(works.get(head.key)))?.owner !== head.owner) {
      if (known?.head.owner === head.owner) knownWorks.delete(head.key);
      throw new TakenOver();
    }
    // Restored work may have more events than the caller knows to be stored.
    const from = known?.isRestored ? 0 : first;
    works.put(head, head.key);
    if (from === 0) parts.delete(partsOf(head.key, 0));
    if (count > from) parts.put(events.slice(from, count), [head.key, from]);
  });
  if (known) known.isRestored = false;
}

/** @param {string} key */
export function deleteWork(key) {
  knownWorks.delete(key);
  return transact(async ({works, parts}) => {
    works.delete(key);
    parts.delete(partsOf(key));
  });
}

/**
 * @param {NoteName} name
 * @returns {Promise<any>} undefined if there is none, or no storage
 */
export async function readNote(name) {
  try {
    const value = await transact(({notes}) => resultOf(notes.get(name)), 'readonly');
    knownNotes.set(name, value);
    return value;
  } catch {
    return undefined;
  }
}

/**
 * @param {NoteName} name
 * @param {(old: any) => unknown} change
 */
export async function changeNote(name, change) {
  const changed = await transact(async ({notes}) => {
    const value = change(await resultOf(notes.get(name)));
    notes.put(value, name);
    return value;
  });
  knownNotes.set(name, changed);
}

/**
 * @param {Stores} stores
 * @param {Record<string, unknown>} before
 * @param {Record<string, unknown>} after
 */
async function replaceUnchanged({notes}, before, after) {
  for (const [name, value] of Object.entries(before)) {
    if (JSON.stringify(await resultOf(notes.get(name))) !== JSON.stringify(value)) return false;
  }
  for (const name of Object.keys(before)) {
    if (after[name] === undefined) notes.delete(name);
    else notes.put(after[name], name);
  }
  return true;
}

/**
 * Gives each note of `before` its value in `after`. Returns false, and stores nothing, if one of them has changed.
 * @param {Record<string, unknown>} before
 * @param {Record<string, unknown>} after
 */
export async function replaceNotes(before, after) {
  const isReplaced = await transact((stores) => replaceUnchanged(stores, before, after));
  if (isReplaced) for (const name of Object.keys(before)) knownNotes.set(name, after[name]);
  return isReplaced;
}

/** @param {Stores} stores */
async function notesIn({notes}) {
  const [names, values] = await Promise.all([resultOf(notes.getAllKeys()), resultOf(notes.getAll())]);
  return Object.fromEntries(names.map((name, index) => [String(name), values[index]]));
}

/**
 * It includes what this page has failed to save.
 * @returns {Promise<{works: Work[], notes: Record<string, any>}>}
 */
export function readEverything() {
  return transact(async (stores) => {
    const works = [];
    for (const head of await resultOf(stores.works.getAll())) {
      const known = knownWorks.get(head.key);
      const [archives, ...parts] = await resultOf(stores.parts.getAll(partsOf(head.key)));
      if (!known || known.head.owner !== head.owner) works.push({head, archives, events: parts.flat()});
      else works.push({head: known.head, archives, events: known.events.slice(0, known.count)});
    }
    return {works, notes: await notesIn(stores)};
  }, 'readonly');
}

/**
 * Stores all of it, or nothing. A tab that has one of these works open can no longer save it.
 * @param {Work[]} added
 * @param {Record<string, unknown>} before as for replaceNotes()
 * @param {Record<string, unknown>} after
 */
export async function addEverything(added, before, after) {
  await transact(async (stores) => {
    if (!(await replaceUnchanged(stores, before, after))) throw new Error('another tab is in use; try again');
    for (const work of added) putWork(stores, {...work, head: {...work.head, owner: ''}});
    if ((await resultOf(stores.works.count())) > MAX_WORKS)
      throw new Error(`there would be more than ${MAX_WORKS} saved clusters; delete some first`);
  });
  knownNotes.clear();
  for (const {head} of added) knownWorks.delete(head.key);
}
