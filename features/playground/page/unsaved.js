// Keeps the input that a page has not saved when it is left. A closing page may not finish a transaction of IndexedDB,
// but localStorage takes a value at once. The next page that opens the work takes it from there.
/** @import {WorkEvent, WorkHead} from './types.js' */
import {SITE} from './storage.js';

/** @typedef {{head: WorkHead, first: number, events: WorkEvent[]}} Unsaved `first` is the index of the first event */

/** @param {Unsaved} unsaved */
export function keepUnsaved(unsaved) {
  try {
    localStorage.setItem(`${SITE} ${unsaved.head.key}`, JSON.stringify(unsaved));
  } catch {
    // The page is closing, so nobody could be told that the storage is full.
  }
}

/**
 * Removes it from the storage.
 * @param {string} key of the work
 * @returns {Unsaved | undefined}
 */
export function takeUnsaved(key) {
  try {
    const text = localStorage.getItem(`${SITE} ${key}`);
    localStorage.removeItem(`${SITE} ${key}`);
    return text ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}
