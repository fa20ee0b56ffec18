// One of all steps, of a recording or a running cluster, as a story of one frame: so it has the same picture. Pure.
/** @import {Card, Picture, Step} from './types.js' */
/** @import {Mark} from './marks.js' */
/** @import {Player} from './player.js' */
/** @import {Frame, Story} from './story.js' */
import {lifeOf, verdictsOf, workOf} from './pod_life.js';
import {routeOf, sideOf} from './route.js';
import {runningTimers, timersAt} from './timers.js';

const MOST_OBJECTS = 8; // besides ReplicaSets
const FIRST_KINDS = ['Service', 'CronJob', 'Job', 'DaemonSet', 'StatefulSet', 'Deployment']; // the last goes first
/** @type {Record<string, string>} by the part of the pod's life */
const DEEDS = {
  admit: 'accept',
  volumes: 'mount volumes',
  sandbox: 'runtime: sandbox',
  pull: 'runtime: pull image',
  start: 'runtime: start',
  hook: 'runtime: hook',
  probe: 'probe',
  stop: 'runtime: stop',
};

/**
 * @param {Step} step
 * @returns {Mark}
 */
function markOfStep({kind, label, part = '', code, failed}) {
  if (kind === 'refusal') return {label: label ?? 'request', tone: 'bad', response: String(code)};
  const own = kind === 'deed' ? (DEEDS[part] ?? 'work') : ['filter', 'score'].includes(kind) ? kind : '';
  return {label: label ?? own, tone: failed ? 'bad' : 'act'};
}

/**
 * All nodes and pods, and of the other objects the wanted ones and those that matter most.
 * @param {Picture} picture
 * @param {string[]} wanted
 */
function castOfPicture(picture, wanted) {
  const all = [...picture].filter(([key, {kind, system}]) => kind && (!system || wanted.includes(key)));
  // The order of a picture depends on the way that the viewer has come.
  all.sort(([a, first], [b, second]) => (first.revision ?? 0) - (second.revision ?? 0) || (a < b ? -1 : 1));
  const uids = new Set(all.map(([, {uid}]) => uid));
  const owners = new Set(all.map(([, {owner}]) => owner));
  const isSet = (/** @type {Card} */ {kind, owner = ''}) => kind === 'ReplicaSet' && uids.has(owner);
  const objects = all.filter(([, card]) => !card.phase && card.kind !== 'Node' && !card.service && !isSet(card));
  const rank = (/** @type {[string, Card]} */ [key, {kind, uid}]) =>
    wanted.some((other) => other === key || picture.get(other)?.owner === uid) ? Infinity : FIRST_KINDS.indexOf(kind);
  const chosen = objects.toSorted((a, b) => rank(b) - rank(a) || 0).slice(0, MOST_OBJECTS);
  const drawn = new Set(chosen.map(([, {uid}]) => uid));
  const isDrawn = (/** @type {[string, Card]} */ [key, card]) =>
    isSet(card)
      ? drawn.has(card.owner ?? '') && (card.replicas || owners.has(card.uid) || wanted.includes(key))
      : card.phase || card.kind === 'Node' || drawn.has(card.uid);
  return {cast: new Map(all.filter(isDrawn)), more: objects.length - chosen.length};
}

/**
 * @param {Player} player
 * @param {number} now
 * @param {string} selected
 * @param {Story | undefined} told the short story, which knows the ends of further waits
 * @returns {{story: Story, frame: Frame}}
 */
export function singleStep(player, now, selected, told) {
  const {timeline, choice} = player;
  const {picture} = timeline;
  const step = player.step ?? {t: now, kind: 'state'};
  const card = picture.get(step.about ?? '');
  const targets = step.about ? [card?.service ?? step.about] : [];
  const {cast, more} = castOfPicture(picture, [...targets, selected]);
  const life = card?.phase ? lifeOf(timeline.past(), targets[0], card.uid) : undefined;
  const decides = step.kind === 'filter' || step.kind === 'score' || step.label === 'bind pod';
  const isBuilt = card?.node && ['preparing', 'pulling', 'init', 'blocked', 'started'].includes(card.phase ?? '');
  const client = timeline.steps.findLast(
    ({actor = '', quiet}, index) => index < timeline.undos.length && !quiet && sideOf(actor).side === 'client',
  );
  const actors = [client?.actor ?? (player.isLive ? 'kubectl' : 'kubeloop'), 'scheduler', 'controller-manager'];
  const mark = markOfStep(step);
  const actor = mark.label ? (step.actor ?? '') : '';
  const timers = timersAt([...(told?.timers ?? []), ...runningTimers(timeline.past(), picture, now)], now, now);
  const story = {
    frames: new Map(),
    cast,
    actors: actors.map((other) => (sideOf(other).side === sideOf(actor).side ? actor : other)),
    usedNodes: new Set([...cast.keys()].filter((key) => key.startsWith('nodes/'))),
    rollouts: new Map(),
    timers: [],
    mostPods: [...cast.values()].filter(({phase}) => phase).length,
    changesLabels: false,
  };
  const [gone, notes, trails, readings, counted] = [new Map(), new Map(), new Map(), new Map(), new Map()];
  const verdicts = decides && life?.decision ? verdictsOf(life.decision, step.kind !== 'filter') : undefined;
  const work = isBuilt && life ? workOf(card, life) : [];
  const single = {route: routeOf(step), work, more, selected, followed: choice.followed};
  const frame = {step, picture, gone, actor, targets, mark, notes, trails, readings, counted, timers, verdicts, single};
  return {story, frame: {...frame, request: undefined, before: now, now, next: now}};
}
