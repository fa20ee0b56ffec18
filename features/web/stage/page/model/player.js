// The viewer's time: paused, playing at a speed, or keeping up with a running cluster. It has no clock of its own:
// whoever calls tick() says what time it is, in milliseconds, and is told when to call again.
/** @import {Picture, Step} from './types.js' */
/** @import {Timeline} from './timeline.js' */
/** @import {Choice} from './stops.js' */
import {isAnswerToClient} from './route.js';
import {stopsOf} from './stops.js';

export const SPEEDS = [0.5, 1, 2, 4];
// While it keeps up, a step is shown for at most LIVE_DWELL, and at the latest LIVE_LAG after it has arrived.
const LIVE_DWELL = 600;
const LIVE_LAG = 4000;
const SHORTEST_DWELL = 50;

export class Player {
  /**
   * @param {Timeline} timeline
   * @param {boolean} isLive
   */
  constructor(timeline, isLive) {
    this.timeline = timeline;
    this.isLive = isLive;
    /** @type {'paused' | 'playing' | 'live'} */
    this.mode = isLive ? 'live' : 'paused';
    this.speed = 1;
    /** @type {Choice} */
    this.choice = {showsQuiet: false, followed: ''};
    /** @type {number[]} the numbers of the steps */
    this.stops = [];
    this.index = -1; // in `stops`; -1 is before the first
    this.shownAt = -Infinity;
    /** @type {WeakMap<Step, number>} */
    this.arrivals = new WeakMap();
  }

  get step() {
    return this.timeline.at(this.stops[this.index] ?? -1);
  }

  // What a recording has before the first step of its story.
  get question() {
    return this.isLive ? undefined : this.timeline.steps.find((step) => step.kind === 'question');
  }

  get hasStory() {
    return !this.isLive && this.timeline.steps.some((step) => step.kind === 'story');
  }

  get isAtEnd() {
    return this.index === this.stops.length - 1;
  }

  /**
   * The last stop also shows all that has happened quietly since.
   * @param {number} index
   */
  goTo(index) {
    this.index = Math.max(-1, Math.min(this.stops.length - 1, index));
    const question = this.choice.isShort && this.index < 0 && this.question;
    const first = question ? this.timeline.steps.indexOf(question) : this.stops[0];
    const place = this.index < 0 ? first : this.stops[this.index] + 1;
    this.timeline.seek(this.isAtEnd ? this.timeline.end : place);
  }

  /** @param {number} index */
  pauseAt(index) {
    this.mode = 'paused';
    this.goTo(index);
  }

  /** @param {number} now */
  togglePlay(now) {
    this.mode = this.mode === 'paused' ? 'playing' : 'paused';
    if (this.mode === 'paused') return;
    this.goTo(this.isAtEnd && !this.isLive ? 0 : this.index + 1);
    this.shownAt = now;
  }

  goLive() {
    this.mode = this.isLive ? 'live' : 'paused';
    this.goTo(Infinity);
  }

  /** @param {Partial<Choice>} change */
  choose(change) {
    Object.assign(this.choice, change);
    // The short story has neither heartbeats nor the steps of one pod.
    if (change.isShort) Object.assign(this.choice, {showsQuiet: false, followed: ''});
    this.choice.isShort &&= this.hasStory && !this.choice.showsQuiet && !this.choice.followed;
    this.findStops();
    this.goTo(this.mode === 'live' ? Infinity : this.index);
  }

  // The index of the write that has caused this step; -1 if it is not among the stops.
  get causeIndex() {
    const cause = this.step?.cause;
    if (!cause) return -1;
    return this.stops.findLastIndex((number) => {
      const step = this.timeline.at(number);
      return step?.kind === 'write' && step.rev === cause;
    });
  }

  // Keeps the viewer at their step, or else at the stop before it.
  findStops() {
    const present = this.stops[this.index] ?? -1;
    this.stops = stopsOf(this.timeline.steps, this.choice).map((index) => this.timeline.first + index);
    this.index = this.stops.findLastIndex((number) => number <= present);
  }

  /**
   * @param {Step[]} steps
   * @param {number} now
   * @param {Picture} [picture] before these steps, if they do not follow the known ones
   */
  take(steps, now, picture) {
    const known = this.timeline.end;
    if (picture) this.timeline.restart(picture);
    for (const step of steps) this.arrivals.set(step, now);
    this.timeline.append(steps);
    this.findStops();
    if (this.mode === 'paused' && this.index >= 0) return;
    const answer = this.stops.findLastIndex((number) => {
      const step = this.timeline.at(number);
      return number >= known && step !== undefined && isAnswerToClient(step);
    });
    const jumps = this.mode === 'live' && answer > this.index;
    if (jumps) this.shownAt = now;
    this.goTo(jumps ? answer : this.index);
  }

  /** @param {number} now */
  dwell(now) {
    // A step of the short story has more to look at.
    const looking = this.choice.isShort ? 1800 : 900;
    const text = this.step?.text ?? this.question?.question ?? '';
    if (this.mode === 'playing') return (looking + 25 * Math.min(160, text.length)) / this.speed;
    const left = this.deadline(this.stops.length - 1) - now;
    return Math.max(SHORTEST_DWELL, Math.min(LIVE_DWELL, left / (this.stops.length - 1 - this.index)));
  }

  /** @param {number} index */
  deadline(index) {
    const step = this.timeline.at(this.stops[index]);
    return ((step && this.arrivals.get(step)) || 0) + LIVE_LAG;
  }

  /**
   * Goes on if it is time. Returns when to call it again; Infinity: when something else has happened.
   * @param {number} now
   */
  tick(now) {
    if (this.mode !== 'paused' && !this.isAtEnd && now >= this.shownAt + this.dwell(now)) {
      let next = this.index + 1;
      while (this.mode === 'live' && next + 1 < this.stops.length && this.deadline(next + 1) <= now) ++next;
      this.goTo(next);
      this.shownAt = now;
    }
    if (this.isAtEnd && !this.isLive) this.mode = 'paused';
    return this.mode === 'paused' || this.isAtEnd ? Infinity : this.shownAt + this.dwell(now);
  }
}
