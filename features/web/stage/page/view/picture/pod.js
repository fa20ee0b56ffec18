// A pod, or a group of like pods, in the picture. Its colour is that of its revision or its owner; its outline and its
// sign say how it is.
/** @import {Entry} from '../../model/layout.js' */
/** @import {Card, Container} from '../../model/types.js' */
/** @import {Shot} from './pieces.js' */
import {podGroups, sharedState, stemOf} from '../../model/groups.js';
import {cellOf, partsOf, shortName} from '../../model/picture.js';
import {COLOURS, labelsOfRevision, revisionOf} from '../../model/revisions.js';
import {policiesOf} from '../../model/traffic.js';
import {counted} from '../../model/words.js';
import {h} from '../elements.js';
import {phaseSign, tick} from '../signs.js';
import {fate, revisionBadge, standsFor, tags, waitsAndNote} from './pieces.js';

/** @type {Record<string, string>} */
const BUILT_PARTS = {volumes: 'volumes', sandbox: 'sandbox', pull: 'image', start: 'container'};
const MOST_DETAILED_PODS = 8;
const SHOWN_CONTAINERS = 4;

/**
 * The colour of what has no revision, and of its pods.
 * @param {Shot} shot
 * @param {string | undefined} uid
 */
export function colourOfOwner({owners}, uid) {
  const place = owners.indexOf(uid ?? '');
  return place < 0 ? undefined : (place % COLOURS) + 1;
}

/**
 * What `kubectl get` shows, and the phase where that is another word.
 * @param {Card} pod
 * @param {boolean} isGroup
 */
function statusWords(pod, isGroup) {
  const status = isGroup || cellOf(pod, 'STATUS') === 'Terminating' ? sharedState(pod).status : cellOf(pod, 'STATUS');
  const restarts = parseInt(cellOf(pod, 'RESTARTS'));
  const readiness = pod.phase === 'ready' ? 'Ready' : status === 'Running' && 'not Ready';
  const isOtherPhase = pod.statusPhase !== status && !pod.owner;
  const words = h('b', {'data-clean': status === 'Completed'}, status, readiness && ', ' + readiness);
  if (isGroup) return [words];
  return [
    words,
    restarts > 0 && h('span.s-restarts', null, '↻ ' + counted(restarts, 'restart')),
    isOtherPhase && h('span.s-status-phase', null, 'phase ', h('strong', null, pod.statusPhase)),
    pod.victim === 'PreemptionByScheduler' && h('span.s-restarts', null, 'victim'),
    !pod.node && pod.nominated && h('span', null, 'nominated: ' + pod.nominated),
  ];
}

/** @param {Container} container */
function containerBox({name, init, sidecar, state, code}) {
  const words = state === 'terminated' ? 'exit ' + code : state;
  return h(
    'span.s-container',
    {'data-state': state === 'terminated' && code !== 0 ? 'failed' : state},
    h('span', null, h('b', null, name), (sidecar && ' sidecar') || (init && ' init')),
    h('span', null, words),
  );
}

/**
 * The labels that a selector of the story looks at or that tell revisions apart; all, if the story changes
 * those of a pod.
 * @param {Shot} shot
 * @param {Card} pod
 */
function toldLabels({story}, {labels = [], owner}) {
  const ofRevision = labelsOfRevision(story.cast, owner);
  const keyOf = (/** @type {string} */ label) => label.split('=')[0];
  const isSelected = (/** @type {string} */ label) =>
    [...story.cast.values()].some(({selector}) => selector?.some((other) => keyOf(other) === keyOf(label)));
  return labels.filter(
    (label) =>
      !keyOf(label).endsWith('-hash') && (story.changesLabels || isSelected(label) || ofRevision.includes(label)),
  );
}

/**
 * Of the NetworkPolicies that are known to select the pod.
 * @param {Shot} shot
 * @param {string} key
 */
function policyTags({frame}, key) {
  return policiesOf(frame.picture, key)
    .filter(([, card]) => card.selector)
    .map(([other]) => 'policy ' + partsOf(other).name);
}

/**
 * @param {Shot} shot
 * @param {string} key
 * @param {Card} pod
 */
function ownerTag({story, frame, byUid}, key, pod) {
  if (pod.mirror) return 'mirror of a static pod';
  const owner = byUid.get(pod.owner ?? '');
  if (owner && frame.picture.has(owner.key))
    return owner.card.revision ? '' : `of ${owner.card.kind} ${partsOf(owner.key).name}`;
  const hasReplicas = [...story.cast].some(([other, card]) => other !== key && card.phase && card.owner);
  return !pod.owner && hasReplicas ? 'no owner' : '';
}

/**
 * @param {Shot} shot
 * @param {string} key
 * @param {Card} pod
 */
function insides(shot, key, pod) {
  const {frame} = shot;
  const {containers = [], labels = []} = pod;
  const traits = (pod.traits ?? []).filter(
    (trait) => !/^(labels|nodeName|containers|init container|native sidecar) /.test(trait) && !labels.includes(trait),
  );
  if (frame.single && !pod.node && pod.held) traits.push(pod.held);
  return [
    containers.length > 1 && h('span.s-containers', null, containers.slice(0, SHOWN_CONTAINERS).map(containerBox)),
    tags([ownerTag(shot, key, pod), ...traits].filter(Boolean), 'trait'),
    tags(toldLabels(shot, pod), 'label'),
    tags(policyTags(shot, key), 'policy'),
  ];
}

/**
 * What only a pod by itself shows: its kubelet's work, and what the story has found in it.
 * @param {Shot} shot
 * @param {string} key
 */
function traces({frame}, key) {
  const work = frame.targets[0] === key ? (frame.single?.work ?? []).filter(({part}) => part in BUILT_PARTS) : [];
  const built = work.map(({part, state, deed}) =>
    h('span', {'data-state': state, 'data-active': deed === frame.step}, tick(state), ' ' + BUILT_PARTS[part]),
  );
  const signs = (frame.trails.get(key) ?? []).map((sign) =>
    h('span', {'data-bad': /SIGKILL|OOM|✕|exit [1-9]/.test(sign)}, sign),
  );
  return [
    frame.request?.from === key && fate(frame.request),
    built.length > 0 && h('span.s-built', null, built),
    frame.readings.has(key) && h('span.s-reading', null, frame.readings.get(key)),
    signs.length > 0 && h('span.s-trail', null, signs),
  ];
}

/**
 * The workload of which the pods are, or what their names share; nothing for a mixed group.
 * @param {Shot} shot
 * @param {Entry[]} pods
 */
function kinOf({byUid}, pods) {
  const [{key, card}] = pods;
  if (pods.some((pod) => (pod.card.owner ?? stemOf(pod.key)) !== (card.owner ?? stemOf(key)))) return undefined;
  const owner = byUid.get(card.owner ?? '');
  const workload = (owner?.card.kind === 'ReplicaSet' && byUid.get(owner.card.owner ?? '')) || owner;
  return {name: workload ? shortName(workload.key) : stemOf(shortName(key)), opens: owner?.key ?? key};
}

/**
 * @param {Shot} shot
 * @param {Entry[]} pods one, or a group
 */
function podBox(shot, pods) {
  const {story, frame, revisions} = shot;
  const [{key, card: pod}, keys, isGroup] = [pods[0], pods.map((one) => one.key), pods.length > 1];
  const kin = kinOf(shot, pods);
  const revision = kin && revisionOf(revisions, pod);
  const isGone = frame.gone.has(key);
  const isDetailed = story.mostPods <= MOST_DETAILED_PODS && !isGroup;
  const phase = isGroup ? sharedState(pod).phase : pod.phase;
  const name = isGroup
    ? [h('b.s-amount', null, pods.length), h('span', null, h('b.s-name', null, kin?.name ?? 'other'), ' pods')]
    : [!revision && h('span.s-minor', null, 'pod'), h('b.s-name', null, shortName(key))];
  return h(
    'button.s-pod',
    {
      ...standsFor(shot, ...keys),
      'data-with': (isGroup && kin?.opens) || key,
      'data-phase': phase,
      'data-colour': kin && (revision?.colour ?? colourOfOwner(shot, pod.owner)),
      'data-guarded': !isGroup && policyTags(shot, key).length > 0,
      'data-replica': Boolean(revision) && !isGroup,
      'data-small': !isDetailed && !shot.groupsPods,
      'data-victim': pod.victim === 'PreemptionByScheduler',
      'data-aside': Boolean(frame.single?.followed) && key !== frame.single?.followed,
      'title': !isGroup && 'pod ' + shortName(key),
    },
    h('span.s-pod-head', null, !isGone && phaseSign(phase), name),
    h(
      'span.s-status',
      null,
      isGone ? h('b', null, 'gone') : statusWords(pod, isGroup),
      !isGroup && shot.groupsNodes && pod.node && h('span', {'data-node': pod.node}, 'on ' + pod.node),
      revisionBadge(revision),
    ),
    isDetailed && !isGone && insides(shot, key, pod),
    !isGroup && traces(shot, key),
    waitsAndNote(shot, ...keys),
  );
}

/**
 * @param {Shot} shot
 * @param {Entry[]} pods of one box of nodes, or those without a node
 */
export function podsOn(shot, pods) {
  const {gone, notes, picture, actor} = shot.frame;
  // Whatever has happened to a pod before, it is gone like the others.
  const ended = {phase: 'terminating', deleting: true, statusPhase: 'Succeeded'};
  const seen = pods.map(({key, card}) => ({key, card: gone.has(key) ? {...card, ...ended} : card}));
  const apart = (/** @type {string} */ key) => [
    actor && shot.targets.has(key),
    gone.has(key) || [notes.get(key), shot.timers.get(key)?.map(({name}) => name), picture.get(key)?.victim],
  ];
  if (!shot.groupsPods) return pods.map((pod) => podBox(shot, [pod]));
  const order = (/** @type {Entry[]} */ [{key, card}]) =>
    (gone.has(key) ? Infinity : shot.owners.indexOf(card.owner ?? '') * 2) + Number(card.phase !== 'ready');
  const groups = podGroups(seen, shot.named, apart).sort((a, b) => order(a) - order(b) || 0);
  return groups.map((group) => podBox(shot, group));
}
