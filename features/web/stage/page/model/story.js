// The short story of a recording as frames: for each of its steps, all that its picture shows. They are made once, so
// that the picture can give each part its place from the start, and leave out the parts that no step uses. Pure.
/** @import {Card, Picture, Step} from './types.js' */
/** @import {Mark} from './marks.js' */
/** @import {NodeVerdict, WorkItem} from './pod_life.js' */
/** @import {Route} from './route.js' */
/** @import {Census} from './revisions.js' */
/** @import {Timer} from './timers.js' */
/** @import {Request} from './traffic.js' */
import {markOf} from './marks.js';
import {applyStep, cellOf, partsOf} from './picture.js';
import {verdictsOf} from './pod_life.js';
import {censusOf, tallyOf} from './revisions.js';
import {isAnswerToClient, sideOf} from './route.js';
import {isOfShortStory} from './stops.js';
import {timersAt, timersOf} from './timers.js';
import {podOfCheck, requestOf} from './traffic.js';

const MOST_OBJECTS = 10; // besides ReplicaSets; those that no step is about go first
const LONGEST_TRAIL = 4;

/**
 * @typedef {object} Frame
 * @property {Step} step
 * @property {Picture} picture
 * @property {Map<string, Card>} gone what has been there, and is still drawn as an outline
 * @property {string} actor who acts; "" for nobody
 * @property {string[]} targets the keys of what the step is about
 * @property {Mark} mark
 * @property {Map<string, string>} notes by key: why the object is not well
 * @property {Map<string, string[]>} trails by key: what has happened to the containers of a pod
 * @property {Map<string, string>} readings by key: what a check has last found in a pod
 * @property {Map<string, number>} counted by the key of a Deployment: how many of its censuses are past
 * @property {Request | undefined} request
 * @property {Timer[]} timers
 * @property {number} before the time of the frame before
 * @property {number} now
 * @property {number} next likewise
 * @property {Map<string, NodeVerdict>} [verdicts] while the scheduler decides
 * @property {{route: Route, work: WorkItem[], more: number, selected: string, followed: string}} [single] what only
 *   one of all steps has; `more` objects are not drawn
 */

/**
 * @typedef {object} Story
 * @property {Map<number, Frame>} frames by the number of the step; the question has -1
 * @property {Map<string, Card>} cast all that is ever drawn, as it first is, in the order of appearance
 * @property {string[]} actors those that are on no node
 * @property {Set<string>} usedNodes their keys
 * @property {Map<string, Census[]>} rollouts by the key of a Deployment
 * @property {Timer[]} timers
 * @property {number} mostPods at once
 * @property {boolean} changesLabels of a pod
 * @property {number} [origin] from when its clock counts
 */

/**
 * @param {Step} step
 * @param {Picture} picture
 */
function targetsOf({moment}, picture) {
  if (!moment) return [];
  if (moment.kind === 'check') return [podOfCheck(picture, moment.facts)].filter(Boolean);
  const isOfFamily = moment.kind === 'endpoints' || (moment.kind === 'summary' && moment.family);
  return isOfFamily ? [moment.family ?? ''] : moment.keys;
}

/** @param {Step} step */
function readingOf({moment}) {
  const {command, prints, code, events, why} = moment?.kind === 'check' ? moment.facts : {};
  if (command) return `$ ${command} → ${prints || 'exit ' + code}`;
  return typeof events === 'number' ? `${why ? why + ' ' : ''}Events: ${events}` : '';
}

/**
 * Carries on what stays from the frame before.
 * @param {Step} step
 * @param {Picture} picture
 * @param {Frame | undefined} last
 * @param {Map<string, Card>} removed since then
 * @returns {Frame}
 */
function frameOf(step, picture, last, removed) {
  const {moment} = step;
  const mark = moment ? markOf(moment) : {label: '', tone: 'act'};
  const targets = targetsOf(step, picture);
  const isTarget = new Set(targets);
  // Replicas come and go, but the end of what the user has made is a part of the story.
  const gone = new Map([...(last?.gone ?? [])].filter(([key, card]) => !card.owner || isTarget.has(key)));
  for (const [key, card] of removed) if (last?.picture.has(key) || isTarget.has(key)) gone.set(key, card);
  for (const key of picture.keys()) gone.delete(key);
  const isByUser = Boolean(moment) && sideOf(step.actor ?? '').side === 'client' && mark.label !== '';
  const isWell = (/** @type {string} */ key) => ['ready', 'done'].includes(picture.get(key)?.phase ?? '');
  const hasMovedOn = (/** @type {string} */ key) => {
    const [was, is] = [last?.picture.get(key), picture.get(key)];
    return is !== undefined && (was?.node !== is.node || was?.statusPhase !== is.statusPhase || isFilled(is));
  };
  const notes = new Map([...(last?.notes ?? [])].filter(([key]) => !isWell(key) && !hasMovedOn(key)));
  const [trails, readings] = [new Map(last?.trails), new Map(isByUser ? [] : last?.readings)];
  for (const key of targets) {
    const isOneOfSeveral = (picture.get(key)?.containers?.length ?? 0) > 1;
    const signs = (mark.trail ?? []).map((sign) => (isOneOfSeveral ? `${moment?.facts.subject}: ${sign}` : sign));
    trails.set(key, [...(trails.get(key) ?? []), ...signs].slice(-LONGEST_TRAIL));
    if (mark.note !== undefined) notes.set(key, mark.note);
    if (readingOf(step)) readings.set(key, readingOf(step));
  }
  const hasActor = !['check', 'silence', 'summary'].includes(moment?.kind ?? '') || Boolean(moment?.facts.user);
  const now = Math.max(last?.now ?? 0, step.t);
  const keepsRequest = !moment || moment.kind === 'check';
  return {
    step,
    picture,
    gone,
    actor: mark.label && hasActor ? (step.actor ?? '') : '',
    targets,
    mark,
    notes,
    trails,
    readings,
    counted: new Map(),
    request: requestOf(step, picture) ?? (keepsRequest ? last?.request : undefined),
    timers: [],
    verdicts: moment && verdictsOf(moment.facts, true),
    before: last?.now ?? now,
    now,
    next: now,
  };
}

/**
 * Whether a workload has all the pods that it wants.
 * @param {Card} card
 */
function isFilled(card) {
  return Boolean(card.replicas) && parseInt(cellOf(card, 'READY')) === card.replicas;
}

/**
 * Adds a census if it differs from the last one.
 * @param {Map<string, Census[]>} rollouts
 * @param {Picture} picture
 * @param {Step['tally']} [tally] where the picture lacks skipped steps
 */
function takeCensuses(rollouts, picture, tally = tallyOf(picture)) {
  for (const [key, card] of picture) {
    if (card.kind !== 'Deployment') continue;
    const [all, census] = [rollouts.get(key) ?? [], censusOf(picture, card, tally)];
    if (JSON.stringify(census) !== JSON.stringify(all.at(-1))) all.push(census);
    rollouts.set(key, all);
  }
}

/**
 * @param {Frame[]} frames
 * @param {Set<string>} written the keys of what the user has written
 */
function castOf(frames, written) {
  /** @type {Map<string, Card>} */
  const all = new Map();
  for (const {picture, gone} of frames) {
    for (const cards of [picture, gone]) cards.forEach((card, key) => all.has(key) || !card.kind || all.set(key, card));
  }
  const named = new Set(frames.flatMap(({targets, step}) => [...targets, step.moment?.family]));
  const isPlaced = (/** @type {Card} */ {kind, phase, owner}) =>
    kind === 'Node' || Boolean(phase) || (kind === 'ReplicaSet' && Boolean(owner));
  const others = [...all].filter(
    ([key, card]) => !isPlaced(card) && !card.service && !card.revision && (named.has(key) || written.has(key)),
  );
  others.sort(([a], [b]) => Number(named.has(b)) - Number(named.has(a)));
  const chosen = new Set(others.slice(0, MOST_OBJECTS).map(([key]) => key));
  return new Map([...all].filter(([key, card]) => isPlaced(card) || chosen.has(key)));
}

/** @param {Step} step */
function changesLabelsOfPod({about = '', moment}) {
  const isLabel = (/** @type {{path: string}} */ {path}) => path.startsWith('metadata.labels');
  return about.startsWith('pods/') && Boolean(moment?.facts.changes?.some(isLabel));
}

/** @param {Picture} picture */
function podsIn(picture) {
  return [...picture.values()].filter((card) => card.phase);
}

/**
 * Goes through all steps.
 * @param {Step[]} steps
 */
function readFrames(steps) {
  /** @type {Map<number, Frame>} */
  const frames = new Map();
  /** @type {Map<string, Census[]>} */
  const rollouts = new Map();
  const [picture, removed, written] = [new Map(), new Map(), new Set()];
  /** @type {Frame | undefined} */
  let last;
  for (const [number, step] of steps.entries()) {
    const isWritten = isAnswerToClient(step) && step.about;
    if (isWritten) written.add(step.about);
    const sets = Object.entries(step.sets ?? {}).filter(
      ([key, card]) => !card?.system || written.has(key) || card.revision,
    );
    for (const [key, card] of applyStep(picture, {...step, sets: Object.fromEntries(sets)})) {
      if (card?.kind && !picture.has(key)) removed.set(key, card);
    }
    if ((last && (sets.length > 0 || step.tally)) || step.kind === 'question')
      takeCensuses(rollouts, picture, step.tally);
    if (step.kind !== 'question' && !isOfShortStory(step)) continue;
    last = frameOf(step, new Map(picture), last, removed);
    removed.clear();
    for (const [key, censuses] of rollouts) last.counted.set(key, censuses.length);
    frames.set(step.kind === 'question' ? -1 : number, last);
  }
  return {frames, rollouts, written};
}

/**
 * The object that carries the words of a step in which nobody acts. Below the actors, they would seem to be theirs.
 * @param {Story} story
 * @param {Frame} frame
 */
export function bearerOfRemark({cast}, {actor, mark, targets, picture, gone}) {
  if (actor || !mark.label || mark.response) return undefined;
  return targets.find((key) => cast.has(key) && (picture.has(key) || gone.has(key)));
}

/**
 * Nothing if there is no short story.
 * @param {Step[]} steps of a whole recording
 * @returns {Story | undefined}
 */
export function storyOf(steps) {
  const question = steps.find((step) => step.kind === 'question');
  const read = question && steps.some((step) => step.kind === 'story') && readFrames(steps);
  if (!read) return undefined;
  const frames = [...read.frames.values()];
  const cast = castOf(frames, read.written);
  const places = new Map(frames.map(({step}, place) => [step, place]));
  const timers = timersOf(frames, question.waits ?? []);
  for (const [place, frame] of frames.entries()) {
    frame.next = frames[place + 1]?.now ?? frame.now;
    const isAhead = (/** @type {Timer} */ {step}) => step && (places.get(step) ?? 0) > place;
    // A pod that is corrected does not sit its back-off out.
    const isMoot = (/** @type {Timer} */ {name, about}) =>
      name === 'back-off' && frame.picture.get(about)?.phase === 'ready';
    frame.timers = timersAt(timers, frame.before, frame.now).filter((timer) => !isAhead(timer) && !isMoot(timer));
  }
  const isRollout = (/** @type {Census[]} */ censuses) =>
    new Set(censuses.flatMap(({parts}) => parts.map(({colour}) => colour))).size > 1;
  const nodesOf = (/** @type {Frame} */ {picture, targets, step}) => [
    ...podsIn(picture).map(({node}) => 'nodes/' + node),
    ...targets.filter((key) => partsOf(key).resource === 'nodes'),
    ...(step.moment?.facts.filtered ?? []).map((/** @type {{node: string}} */ {node}) => 'nodes/' + node),
  ];
  const isAbove = (/** @type {string} */ actor) => !['', 'kubelet', 'hub'].includes(sideOf(actor).side);
  return {
    frames: read.frames,
    cast,
    actors: [...new Set(frames.map(({actor}) => actor))].filter(isAbove),
    usedNodes: new Set(frames.flatMap(nodesOf).filter((key) => cast.has(key))),
    rollouts: new Map([...read.rollouts].filter(([, censuses]) => isRollout(censuses))),
    timers,
    mostPods: Math.max(...frames.map(({picture}) => podsIn(picture).length)),
    changesLabels: frames.some(({step}) => changesLabelsOfPod(step)),
    origin: question.t,
  };
}
