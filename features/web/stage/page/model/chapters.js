// Divides the stops into chapters: the turns of the short story, or else what clients have written; and the failures.
// Pure.
/** @import {ScenarioStep, Step} from './types.js' */
/** @import {Player} from './player.js' */
import {isNodeDown} from './problems.js';
import {isAnswerToClient, sideOf} from './route.js';

const MAX_CHAPTERS = 100; // the latest, and the failures
const PAUSE = 4e6; // microseconds; what follows a longer one begins a chapter

/**
 * @typedef {object} Chapter
 * @property {number} index of its first stop
 * @property {string} title
 * @property {boolean} [failed]
 */

/** @param {Step} step */
function isFailure(step) {
  const card = step.sets?.[step.about ?? ''];
  const isBroken = card?.phase === 'blocked' || card?.phase === 'failed' || isNodeDown(card);
  return (
    !step.quiet && Boolean(step.failed || step.kind === 'refusal' || step.decision?.verdict || step.event || isBroken)
  );
}

/**
 * What the user does in the short story, and where its clock jumps, in the story's own sentences.
 * @param {Pick<Player, 'timeline' | 'stops'>} player
 * @returns {Chapter[]}
 */
function storyChapters({timeline, stops}) {
  /** @type {Chapter[]} */
  const chapters = [];
  let [last, time] = [-1, Infinity];
  for (const [number, step] of timeline.steps.entries()) {
    if (!step.moment || ['summary', 'check', 'silence'].includes(step.moment.kind)) continue;
    const isByUser = sideOf(step.actor ?? '').side === 'client';
    // The story's step stands after the steps that it tells.
    const index = stops.findIndex((stop) => stop > last && (timeline.at(stop)?.t ?? 0) >= step.t);
    const isNew = index > (chapters.at(-1)?.index ?? -1);
    if (isNew && (isByUser || step.t >= time + PAUSE)) chapters.push({index, title: step.text ?? ''});
    [last, time] = [number, step.t];
  }
  return chapters;
}

/**
 * @param {Step[]} steps those of the stops
 * @param {ScenarioStep[]} scenario
 * @returns {Chapter[]}
 */
function failedSteps(steps, scenario) {
  const lastBefore = (/** @type {number} */ time) => steps.findLastIndex((step) => step.t <= time);
  return scenario
    .filter(({verdict}) => verdict !== 'passed' && steps.length > 0)
    .map(({text, to}) => ({index: Math.max(0, lastBefore(to)), title: 'Failed: ' + text, failed: true}));
}

/**
 * In order, and at most one for each stop.
 * @param {Pick<Player, 'timeline' | 'stops'>} player
 * @param {ScenarioStep[]} scenario
 * @returns {Chapter[]}
 */
export function chaptersOf({timeline, stops}, scenario) {
  const steps = stops.flatMap((number) => timeline.at(number) ?? []);
  const titled = (/** @type {Step} */ step, /** @type {number} */ index) => ({index, title: step.text ?? ''});
  const told = storyChapters({timeline, stops});
  const all =
    told.length > 0 ? told : steps.flatMap((step, index) => (isAnswerToClient(step) ? titled(step, index) : []));
  const first = steps.findIndex(isFailure);
  const failures = failedSteps(steps, scenario);
  if (first >= 0) failures.unshift({index: first, title: 'First failure: ' + steps[first].text, failed: true});
  /** @type {Chapter[]} */
  const kept = [...all.slice(-MAX_CHAPTERS), ...failures];
  return [...new Map(kept.map((chapter) => [chapter.index, chapter])).values()].sort((a, b) => a.index - b.index);
}
