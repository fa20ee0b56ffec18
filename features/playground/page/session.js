// An open cluster: replays its saved events, drives its clock, and saves each new event. It draws nothing.
/** @import {Answer} from '../../web/stage/page/model/types.js' */
/** @import {Archive, News, WorkChoice, WorkEvent, WorkHead} from './types.js' */
import {ENGINE_DIGEST, Engine} from './engine.js';
import {engineFor} from './offline.js';
import {TakenOver, WORK_FORMAT, describeSaveFailure, saveWork, takeWork} from './storage.js';
import {keepUnsaved, takeUnsaved} from './unsaved.js';

// All times are in milliseconds.
export const MAX_CLUSTER_TIME = 8 * 3600e3;
const MAX_EVENT_BYTES = 16 << 20;
const TICK = 100;
const QUICK_TICK = 15; // for a second after an event
const LONGEST_TICK = 2000; // a browser that falls behind slows the cluster down
// How much of the cluster's time one call covers. A command may keep the engine busy, so the slice begins small after
// each, and grows while the calls return quickly.
const [FIRST_SLICE, LONGEST_SLICE] = [200, 20e3];
const QUICK_CALL = 100;
const KEY_TIME = 5; // the shell needs some time, also while the clock is paused
const COMMAND_TIME = 200;
const SAVE_EVERY = 2000;
const IDLE_LIMIT = 10 * 60e3;

/** @param {WorkEvent} event */
function isCommand([, kind, value]) {
  return kind === 'keys' ? /[\r\n]/.test(String(value)) : kind !== 'size';
}

/**
 * A line counts once it is entered. Those that the page types begin with Ctrl-U.
 * @param {WorkEvent} event
 */
export function isLearnersWork([, kind, value]) {
  if (kind === 'request') return String(value).includes(',/answer?');
  if (kind !== 'keys') return kind === 'file' || kind === 'edited';
  return String(value).includes('\r') && !String(value).startsWith('\x15');
}

/**
 * @typedef {object} Listener
 * @property {(news: News) => void} news
 * @property {(share: number) => void} restoring
 * @property {(text: string) => void} warning
 */

export class Session {
  /**
   * @param {WorkChoice} choice
   * @param {AbortSignal} ending
   * @param {Listener} listener
   */
  constructor(choice, ending, listener) {
    /** @type {WorkHead} */
    this.head = {
      ...choice,
      format: WORK_FORMAT,
      engine: ENGINE_DIGEST,
      title: '',
      until: 0,
      fingerprint: '',
      owner: crypto.getRandomValues(new Uint32Array(2)).join('-'),
      savedAt: Date.now(),
      seconds: 0,
    };
    this.ending = ending;
    this.listener = listener;
    /** @type {Engine | undefined} */
    this.engine = undefined;
    /** @type {Archive[]} */
    this.archives = [];
    /** @type {WorkEvent[]} those that the engine has taken */
    this.events = [];
    /** @type {WorkEvent[]} */
    this.waiting = [];
    /** @type {WorkEvent[]} those that the engine is working on */
    this.running = [];
    this.eventBytes = 0;
    this.savedEvents = 0;
    this.slice = FIRST_SLICE;
    this.isNew = false;
    this.hasNewDraft = false;
    this.isSaving = false;
    this.hasStorage = true;
    this.isFull = false;
    this.lastId = 0;
    this.isLive = false;
    this.isPaused = false;
    this.skipsUntil = 0;
    this.activeAt = performance.now();
    /** @type {Map<number, (answer: Answer) => void>} */
    this.requests = new Map();
    this.wake = () => {};
  }

  /** @param {Archive[]} archives for new work; saved work has its own */
  async open(archives) {
    const {lastOwner, ...taken} = await takeWork(this.head, archives).catch((error) => {
      this.hasStorage = false;
      this.listener.warning(`This work is not saved: ${error.message || 'the storage of the browser is full'}.`);
      return {head: this.head, events: [], archives, lastOwner: undefined};
    });
    Object.assign(this, taken, {savedEvents: taken.events.length, eventBytes: JSON.stringify(taken.events).length});
    this.recoverInput(lastOwner);
    const {head} = this;
    const digest = await engineFor(head.engine);
    this.engine = await Engine.start(this.ending, this.archives, digest);
    await this.engine.call('open', {lab: head.lab, seed: head.seed, task: head.task});
    const fingerprint = await this.replay();
    if (head.fingerprint && head.fingerprint !== fingerprint) {
      this.listener.warning(
        'Another version of the playground has saved this work. Your commands were repeated, but ' +
          'generated names may differ, so look at their results.',
      );
    }
    Object.assign(head, {engine: digest, fingerprint});
    this.isPaused = head.isPaused ?? false;
    this.isLive = true;
  }

  /** @param {string | undefined} lastOwner */
  recoverInput(lastOwner) {
    const unsaved = takeUnsaved(this.head.key);
    if (!unsaved || unsaved.head.owner !== lastOwner || unsaved.head.savedAt < this.head.savedAt) return;
    this.events.push(...unsaved.events.slice(this.events.length - unsaved.first));
    this.head = {...unsaved.head, owner: this.head.owner};
    this.hasNewDraft = true;
  }

  // Returns what is not saved yet, also if the engine has not taken it; nothing if all is saved.
  keepInput() {
    const {head, savedEvents: first} = this;
    const pending = [...this.running, ...this.waiting].map(
      ([, kind, value]) => /** @type {WorkEvent} */ ([head.until, kind, value]),
    );
    const events = [...this.events.slice(first), ...pending];
    const isSaved = events.length === 0 && !this.hasNewDraft && !this.isSaving && !this.isFull;
    if (isSaved || !this.isLive || !this.hasStorage) return undefined;
    const ahead = pending.length > 0 && {until: Math.min(head.until + COMMAND_TIME, MAX_CLUSTER_TIME), fingerprint: ''};
    const unsaved = {head: {...head, ...ahead, savedAt: Date.now()}, first, events};
    keepUnsaved(unsaved);
    return unsaved;
  }

  keepInputOnLeaving() {
    const {ending: signal} = this;
    addEventListener('pagehide', () => this.keepInput(), {signal});
    // A phone ends a hidden page without another event.
    document.addEventListener('visibilitychange', () => document.hidden && this.keepInput(), {signal});
    signal.addEventListener('abort', () => {
      const unsaved = this.keepInput();
      if (!unsaved) return;
      const {head, first, events} = unsaved;
      saveWork(head, [...this.events.slice(0, first), ...events], first).then(
        () => takeUnsaved(head.key),
        () => {}, // it stays in localStorage
      );
    });
  }

  /**
   * @param {WorkEvent[]} events
   * @param {number} until
   * @returns {Promise<News>}
   */
  async runSlice(events, until) {
    const began = performance.now();
    const news = await this.engine?.call('run', {events, until});
    const next = performance.now() - began < QUICK_CALL ? this.slice * 2 : Math.ceil(this.slice / 2);
    this.slice = Math.min(next, events.some(isCommand) ? FIRST_SLICE : LONGEST_SLICE);
    return news;
  }

  async replay() {
    const {events, head} = this;
    const lastEdited = events.findLastIndex(([, kind]) => kind === 'edited');
    for (let [until, next] = [0, 0]; ;) {
      until = Math.min(until + this.slice, head.until);
      const first = next;
      for (; next < events.length && events[next][0] <= until; ++next) {
        if (isCommand(events[next])) until = Math.min(until, events[next][0] + FIRST_SLICE);
      }
      const news = await this.runSlice(events.slice(first, next), until);
      // The editor of an earlier slice has been closed since.
      this.listener.news({...news, edit: next > lastEdited ? news.edit : undefined});
      if (until === head.until) return news.fingerprint;
      this.listener.restoring(until / head.until);
    }
  }

  // Ends only with an error.
  async run() {
    this.keepInputOnLeaving();
    for (let last = performance.now(); ;) {
      this.ending.throwIfAborted();
      const passed = Math.min(performance.now() - last, LONGEST_TICK);
      last = performance.now();
      if (!this.isPaused && last > this.activeAt + IDLE_LIMIT) {
        this.isPaused = true;
        this.listener.warning('The clock was paused after ten minutes without input.');
      }
      if (!document.hidden && last < this.activeAt + IDLE_LIMIT) this.head.seconds += passed / 1000;
      await this.advance(this.isPaused && this.requests.size === 0 ? 0 : Math.ceil(passed));
      const hasNews = this.savedEvents < this.events.length || this.hasNewDraft;
      if (hasNews || Date.now() > this.head.savedAt + SAVE_EVERY) await this.save();
      if (this.waiting.length > 0 || this.head.until < this.skipsUntil) continue;
      await new Promise((wake) => {
        this.wake = () => wake(undefined);
        setTimeout(wake, last < this.activeAt + 1000 ? QUICK_TICK : TICK);
      });
    }
  }

  /** @param {number} passed */
  async advance(passed) {
    const {head} = this;
    const events = this.waiting
      .splice(0)
      .map(([, kind, value]) => /** @type {WorkEvent} */ ([head.until, kind, value]));
    const slice = events.some(isCommand) ? Math.min(this.slice, FIRST_SLICE) : this.slice;
    const least = events.some(isCommand) && this.isPaused ? COMMAND_TIME : events.length > 0 ? KEY_TIME : 0;
    const until = head.until + Math.max(least, Math.min(Math.max(passed, this.skipsUntil - head.until), slice));
    if (until === head.until) return;
    this.eventBytes += events.length > 0 ? JSON.stringify(events).length : 0;
    if (until > MAX_CLUSTER_TIME || this.eventBytes > MAX_EVENT_BYTES)
      throw new Error('This cluster has reached its limit of 8 hours, or of 16 MiB of input.');
    this.running = events;
    const news = await this.runSlice(events, until);
    this.running = [];
    this.events.push(...events);
    Object.assign(head, {until, fingerprint: news.fingerprint});
    for (const {id, ...answer} of news.answers) {
      this.requests.get(id)?.(answer);
      this.requests.delete(id);
    }
    this.listener.news(news);
  }

  // Throws only TakenOver. After another failure, the next call saves what is missing.
  async save() {
    if (!this.hasStorage) return;
    const count = this.events.length;
    this.head.savedAt = Date.now();
    [this.hasNewDraft, this.isSaving] = [false, true];
    try {
      await saveWork({...this.head}, this.events, this.savedEvents);
      this.savedEvents = count;
      if (this.isFull) this.listener.warning('Your work is saved again.');
      this.isFull = false;
    } catch (error) {
      if (error instanceof TakenOver) throw error;
      if (!this.isFull) this.listener.warning(describeSaveFailure(error));
      this.isFull = true;
    } finally {
      this.isSaving = false;
    }
  }

  // After a crash: removes the last command, with all that came after it, from the saved work.
  async forgetLastCommand() {
    takeUnsaved(this.head.key);
    if (this.running.some(isCommand)) return; // that one was never saved
    const last = this.events.findLastIndex(isCommand);
    const until = this.events[last]?.[0] ?? 0;
    await saveWork({...this.head, until, fingerprint: ''}, this.events.slice(0, Math.max(last, 0)), 0);
  }

  /**
   * @param {WorkEvent[1]} kind
   * @param {unknown} value
   */
  send(kind, value) {
    if (!this.isLive) return;
    this.waiting.push([0, kind, value]);
    if (isLearnersWork([0, kind, value])) this.head.workedAt = Date.now();
    this.touch();
  }

  /** @param {Pick<WorkHead, 'draft' | 'manifests' | 'isPaused'>} drafts */
  keep(drafts) {
    Object.assign(this.head, drafts);
    this.hasNewDraft = true;
    this.touch();
  }

  touch() {
    this.activeAt = performance.now();
    this.wake();
  }

  /** @param {number} milliseconds */
  skip(milliseconds, from = Math.max(this.skipsUntil, this.head.until)) {
    this.skipsUntil = from + milliseconds;
    this.touch();
  }

  /**
   * @param {string} route
   * @param {Record<string, string>} [query]
   * @returns {Promise<Answer>}
   */
  request(route, query = {}) {
    if (!this.isLive) return Promise.resolve({problem: 'The cluster is not running.'});
    // Ids are unique among all events, so that the answer to a replayed request finds no other one.
    this.lastId = Math.max(this.lastId, this.events.length) + 1;
    const id = this.lastId;
    this.send('request', [id, `/${route}?${new URLSearchParams(query)}`]);
    return new Promise((answered) => this.requests.set(id, answered));
  }
}
