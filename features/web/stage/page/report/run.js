// One run of a report (report/page_data.cpp): the story, whose lines are sentences, and the raw log, with a line for
// each write. Links each line to its cause and its effects. Times are microseconds since the run began. Pure.
/** @import {ScenarioStep} from '../model/types.js' */
/** @import {Recording} from '../recording.js' */
/** @import {Pod} from './pods.js' */
/** @import {Lane, Mark} from './sequence.js' */

const LONG_PAUSE = 5e6; // one that long gets a row of its own
const MAX_MARKED_EFFECTS = 5000;

/**
 * @typedef {object} Line
 * @property {number} n from 1
 * @property {number} t
 * @property {number} actor in the run's `actors`; `about` and `access` are such numbers too
 * @property {number} [about]
 * @property {number} [access]
 * @property {string} object or the whole sentence
 * @property {string} [action] of a line of the raw log
 * @property {number} [rev] that it has written
 * @property {number} [seen] the revision of a watch event
 * @property {string} [cause] a revision, or "timer"
 * @property {boolean} [inferred]
 * @property {number} [code] of a rejected request
 * @property {string[]} [details]
 * @property {[string, number][]} [stages] of the API server, and what each took
 * @property {Mark[]} [marks] only a sentence has them, and the next two
 * @property {string} [clock]
 * @property {boolean} [isTrouble]
 * @property {string} who linkLines() adds the members from here on
 * @property {string} family
 * @property {string} key
 * @property {Line} [because]
 * @property {boolean} [isContinued] its cause is a timer that its actor has set
 * @property {Line[]} effects
 * @property {Line} [write] that a sentence tells
 */

/** @typedef {{lines: Line[], linesLeftOut: number}} Lines */

/**
 * @typedef {object} Run
 * @property {string} scenario
 * @property {string} verdict
 * @property {ScenarioStep[]} steps
 * @property {Lines & {lanes: Lane[]} & Record<'question' | 'given' | 'ending' | 'answer', string>} story
 * @property {Lines} log
 * @property {Pod[]} pods
 * @property {number} podsLeftOut
 * @property {Recording} stage
 * @property {[string, string][]} actors each with the family of its lane
 * @property {string[]} accesses
 * @property {string[]} keys
 */

/**
 * The cause of a line of the raw log is the one in which its actor saw the change, else the one that wrote the change;
 * for a timer, the actor's previous line about the same object.
 * @param {Line[]} lines
 * @returns {Map<number | undefined, Line>} the writes, by revision
 */
function linkRawLog(lines) {
  const writes = new Map();
  const seen = new Map(); // by component and revision
  const latest = new Map(); // by actor and object
  for (const line of lines) {
    const component = line.who.split('/')[0];
    const before = latest.get(`${line.who} ${line.key}`);
    if (line.seen) {
      line.because = writes.get(line.seen);
      seen.set(`${component} ${line.seen}`, line);
    } else if (line.cause === 'timer') {
      line.because = before;
      line.isContinued = Boolean(before);
    } else if (line.cause) {
      // In one turn, the decision comes before the binding, and the binding before the Event.
      const isSameTurn = before?.cause === line.cause && (before.action === 'decides' || line.action === 'event');
      line.because = isSameTurn ? before : (seen.get(`${component} ${line.cause}`) ?? writes.get(Number(line.cause)));
    }
    if (line.key) latest.set(`${line.who} ${line.key}`, line);
    if (line.rev) writes.set(line.rev, line);
  }
  return writes;
}

/** @param {Run} run */
export function linkLines(run) {
  const all = [...run.log.lines, ...run.story.lines];
  for (const line of all) {
    [line.who, line.family] = run.actors[line.actor];
    line.key = run.keys[line.about ?? -1] ?? '';
    line.effects = [];
  }
  const writes = linkRawLog(run.log.lines);
  // The cause of a sentence is the nearest cause of its write that has a sentence too.
  const sentences = new Map();
  for (const line of run.story.lines) {
    let cause = (line.write = writes.get(line.rev));
    while (cause && !sentences.has(cause)) cause = cause.because;
    line.because = sentences.get(cause);
    if (line.write) sentences.set(line.write, line);
  }
  for (const line of all) line.because?.effects.push(line);
}

/**
 * All lines that have led to this one, and all that it has caused.
 * @param {Line | undefined} line
 */
export function chainOf(line) {
  const before = new Set();
  for (let cause = line?.because; cause; cause = cause.because) before.add(cause);
  const after = new Set(line?.effects);
  for (const effect of after) {
    if (after.size < MAX_MARKED_EFFECTS) effect.effects.forEach((next) => after.add(next));
  }
  return {before, after};
}

/**
 * The name of a line in the URL.
 * @param {Line} line
 */
export function placeOf(line) {
  return (line.marks ? 'sentence-' : 'line-') + line.n;
}

/** @typedef {{line?: Line, step?: number, pause?: number}} Row one of the three; `step` counts from 1 */

/**
 * Puts the steps of the scenario and the long pauses between the lines of the raw log.
 * @param {Line[]} lines
 * @param {ScenarioStep[]} steps
 */
export function rowsOfLog(lines, steps) {
  /** @type {Row[]} */
  const rows = [];
  let begun = 0;
  lines.forEach((line, index) => {
    const pause = line.t - (lines[index - 1] ?? line).t;
    if (pause >= LONG_PAUSE) rows.push({pause});
    // A line of the scenario itself belongs to the step that was running, even if the next one begins at that time.
    while (steps[begun]?.from < line.t || (steps[begun]?.from === line.t && line.family !== 'user'))
      rows.push({step: ++begun});
    rows.push({line});
  });
  while (begun < steps.length) rows.push({step: ++begun});
  return rows;
}

/**
 * Always with the same number of decimals, so that columns align.
 * @param {number} microseconds
 */
export function clockText(microseconds) {
  const seconds = microseconds / 1e6;
  if (seconds < 600) return seconds.toFixed(3) + ' s';
  return `${Math.floor(seconds / 60)} min ${(seconds % 60).toFixed(1).padStart(4, '0')} s`;
}
