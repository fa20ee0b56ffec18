// The picture of one frame of the short story, without its arrows: who acts, the API server with its objects, and the
// nodes with their pods.
/** @import {Frame, Story} from '../../model/story.js' */
/** @import {NodeBox} from '../../model/layout.js' */
/** @import {Shot} from './pieces.js' */
import {layOut} from '../../model/layout.js';
import {OFF} from '../../model/picture.js';
import {revisionsIn} from '../../model/revisions.js';
import {sideOf} from '../../model/route.js';
import {bearerOfRemark} from '../../model/story.js';
import {controllerName, cpuText, lengthText, memoryText, shortened} from '../../model/words.js';
import {fittingName, h} from '../elements.js';
import {statusWord} from '../node_box.js';
import {apiServer} from './objects.js';
import {deed, standsFor, tags, waitsAndNote} from './pieces.js';
import {podsOn} from './pod.js';
import {services} from './services.js';

const SHORTEST_JUMP = 4e6; // microseconds; after a longer one, the clock says how much later it is

/** @param {string} actor */
function actorName(actor) {
  const {side, name} = sideOf(actor);
  if (name === 'garbage-collector') return controllerName(name);
  if (side === 'controllers') return name ? controllerName(name) + ' controller' : 'controllers';
  if (side === 'scheduler') return 'scheduler';
  return name === 'kubeloop' ? 'user' : shortened(name, 24);
}

/** @param {Shot} shot */
function actors({story, frame}) {
  const chip = (/** @type {string} */ actor) =>
    h(
      'span.s-actor',
      {
        'data-key': actor,
        'data-side': sideOf(actor).side,
        'data-active': actor === frame.actor,
        'data-off': frame.picture.has(OFF + actor.split('/')[0]),
      },
      actorName(actor),
    );
  const jump = frame.now - frame.before;
  return h(
    'div.s-actors',
    null,
    h('span.s-cast', null, story.actors.map(chip)),
    h(
      'span.s-clock',
      null,
      jump >= SHORTEST_JUMP && h('b', {'data-key': frame.now}, `▸▸ ${lengthText(jump / 1e6)} later`),
      'time ' + lengthText(Math.max(0, frame.now - story.origin) / 1e6, true),
    ),
  );
}

/**
 * What the scheduler has found about the node.
 * @param {Frame} frame
 * @param {string} name
 */
function verdict({step}, name) {
  const {filtered = [], selected} = step.moment?.facts ?? {};
  const reason = filtered.find((/** @type {{node: string}} */ {node}) => node === name)?.reason;
  if (reason) return h('span.s-note', null, '✕ ' + shortened(String(reason), 60));
  return selected === name && h('span.s-fate', {'data-fate': 'arrives'}, '★ chosen');
}

/**
 * @param {Shot} shot
 * @param {NodeBox} node
 */
function nodeBox(shot, node) {
  const {story, frame} = shot;
  const {key, name, card, isSilent} = node;
  const hasTarget = frame.targets.some((pod) => (frame.picture.get(pod) ?? frame.gone.get(pod))?.node === name);
  const isActing = sideOf(frame.actor).side === 'kubelet' && (hasTarget || sideOf(frame.actor).name === name);
  const hasRequests = [...story.cast.values()].some(({phase, cpu, memory}) => phase && (cpu || memory));
  const isUsed = story.usedNodes.has(key);
  const cpu = `${cpuText(node.cpu)} of ${cpuText(card?.cpu ?? 0)} CPU`;
  const use = `${cpu}, ${memoryText(node.memory)} of ${memoryText(card?.memory ?? 0)}`;
  return h(
    'section.s-big-node',
    {
      ...standsFor(shot, key),
      'data-absent': false,
      'data-silent': isSilent,
      'data-unused': !isUsed,
      'data-alone': isUsed && story.usedNodes.size === 1,
    },
    h('div.s-pods', null, podsOn(shot, name)),
    tags(
      (card?.taints ?? []).map((taint) => 'taint ' + taint.replace('node.kubernetes.io/', '')),
      'taint',
    ),
    waitsAndNote(shot, key),
    verdict(frame, name),
    h(
      'div.s-node-foot',
      {'data-side': 'kubelet'},
      h(
        'span.s-node-name',
        null,
        h('button', null, fittingName(name)),
        h(node.status === 'Ready' ? 'span.s-minor' : 'span.s-flag', null, statusWord(node)),
        card?.zone && h('span.s-minor', null, 'zone ' + shortened(card.zone, 20)),
        isUsed && hasRequests && h('span.s-minor', null, use),
      ),
      isUsed &&
        h(
          'span.s-kubelet',
          null,
          h(
            'span.s-actor',
            {'data-active': isActing, 'data-off': isSilent},
            isSilent ? 'kubelet is silent' : 'kubelet',
          ),
          isActing && deed(frame),
        ),
    ),
  );
}

/**
 * @param {Story} story
 * @param {Frame} frame
 */
export function storyScene(story, frame) {
  // The pods of a deleted ReplicaSet keep its revision.
  const revisions = new Map([...revisionsIn(story.cast), ...revisionsIn(frame.picture)]);
  const shot = {story, frame, revisions};
  const isAbove = frame.mark.label !== '' && sideOf(frame.actor).side !== 'kubelet' && !bearerOfRemark(story, frame);
  const nodes = story.usedNodes.size > 0 ? layOut(frame.picture).nodes : [];
  return h(
    'div.s-story',
    {'data-side': sideOf(frame.actor).side},
    actors(shot),
    h('div.s-lane', null, isAbove && deed(frame)),
    apiServer(shot),
    services(shot),
    nodes.length > 0 &&
      h(
        'div.s-big-nodes',
        null,
        nodes.map((node) => nodeBox(shot, node)),
      ),
  );
}
