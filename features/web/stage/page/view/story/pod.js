// A pod in the picture of the short story. Its colour is that of its revision or its owner; its outline and its sign
// say how it is.
/** @import {Card, Container} from '../../model/types.js' */
/** @import {Shot} from './pieces.js' */
import {cellOf, partsOf, shortName} from '../../model/picture.js';
import {COLOURS, labelsOfRevision, revisionOf} from '../../model/revisions.js';
import {hasLabels} from '../../model/traffic.js';
import {counted} from '../../model/words.js';
import {fittingName, h} from '../elements.js';
import {phaseSign, revisionBadge} from '../pod_tile.js';
import {fate, standsFor, tags, waitsAndNote} from './pieces.js';

const MOST_DETAILED_PODS = 8;
const SHOWN_CONTAINERS = 4;

/**
 * The colour of what has no revision, and of its pods.
 * @param {Shot} shot
 * @param {string | undefined} uid
 */
export function colourOfOwner({story: {cast}}, uid) {
  const owners = new Set([...cast.values()].filter(({phase, mirror}) => phase && !mirror).map(({owner}) => owner));
  owners.delete(undefined);
  const place = [...owners].indexOf(uid);
  return place < 0 ? undefined : (place % COLOURS) + 1;
}

/**
 * What `kubectl get` shows, and the phase where that is another word.
 * @param {Card} pod
 */
function statusLine(pod) {
  const status = cellOf(pod, 'STATUS');
  const restarts = parseInt(cellOf(pod, 'RESTARTS'));
  const readiness = pod.phase === 'ready' ? 'Ready' : status === 'Running' && 'not Ready';
  const isOtherPhase = pod.statusPhase !== status && !pod.owner;
  return h(
    'span.s-status',
    {'data-clean': status === 'Completed'},
    h('b', null, status, readiness && ', ' + readiness),
    restarts > 0 && h('span.s-restarts', null, '↻ ' + counted(restarts, 'restart')),
    isOtherPhase && h('span.s-status-phase', null, 'phase ', h('strong', null, pod.statusPhase)),
  );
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
 * The NetworkPolicies that select the pod.
 * @param {Shot} shot
 * @param {string} key
 * @param {Card} pod
 */
function policiesOf({frame}, key, pod) {
  const prefix = `networkpolicies/${partsOf(key).namespace}/`;
  return [...frame.picture]
    .filter(([other, {selector}]) => other.startsWith(prefix) && selector && hasLabels(selector, pod))
    .map(([other]) => 'policy ' + partsOf(other).name);
}

/**
 * @param {Shot} shot
 * @param {string} key
 * @param {Card} pod
 */
function ownerTag({story, frame}, key, pod) {
  if (pod.mirror) return 'mirror of a static pod';
  const owner = pod.owner && [...frame.picture].find(([, card]) => card.uid === pod.owner);
  if (owner) return owner[1].revision ? '' : `of ${owner[1].kind} ${partsOf(owner[0]).name}`;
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
  const request = frame.request?.from === key && frame.request;
  return [
    containers.length > 1 && h('span.s-containers', null, containers.slice(0, SHOWN_CONTAINERS).map(containerBox)),
    tags([ownerTag(shot, key, pod), ...traits].filter(Boolean), 'trait'),
    tags(toldLabels(shot, pod), 'label'),
    tags(policiesOf(shot, key, pod), 'policy'),
    request && fate(request),
  ];
}

/**
 * @param {Shot} shot
 * @param {string} key
 * @param {Card} pod
 */
export function podBox(shot, key, pod) {
  const {story, frame, revisions} = shot;
  const revision = revisionOf(revisions, pod);
  const isGone = frame.gone.has(key);
  const isDetailed = story.mostPods <= MOST_DETAILED_PODS;
  // The badge says what the hash of the template would.
  const name = revision ? shortName(key).replace(/-[a-z0-9]{6,10}(-[a-z0-9]{5})$/, '…$1') : shortName(key);
  const trail = frame.trails.get(key) ?? [];
  const reading = frame.readings.get(key);
  return h(
    'button.s-big-pod',
    {
      ...standsFor(shot, key),
      'data-state': pod.phase,
      'data-colour': revision?.colour ?? colourOfOwner(shot, pod.owner),
      'data-guarded': policiesOf(shot, key, pod).length > 0,
      'data-replica': Boolean(revision),
      'data-small': !isDetailed,
      'title': 'pod ' + shortName(key),
    },
    h(
      'span.s-pod-head',
      null,
      !isGone && phaseSign(pod.phase),
      !revision && h('span.s-minor', null, 'pod'),
      fittingName(name),
      revisionBadge(revision),
    ),
    isGone ? h('span.s-status', null, h('b', null, 'gone')) : statusLine(pod),
    isDetailed && !isGone && insides(shot, key, pod),
    reading && h('span.s-reading', null, reading),
    trail.length > 0 &&
      h(
        'span.s-trail',
        null,
        trail.map((sign) => h('span', {'data-bad': /SIGKILL|OOM|✕|exit [1-9]/.test(sign)}, sign)),
      ),
    waitsAndNote(shot, key),
  );
}

/**
 * In the order in which they have appeared.
 * @param {Shot} shot
 * @param {string | undefined} node its name; undefined for the pods without a node
 */
export function podsOn(shot, node) {
  const {picture, gone} = shot.frame;
  return [...shot.story.cast.keys()].flatMap((key) => {
    const card = picture.get(key) ?? gone.get(key);
    return card?.phase && card.node === node ? podBox(shot, key, card) : [];
  });
}
