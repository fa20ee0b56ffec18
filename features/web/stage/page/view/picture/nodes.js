// The nodes in the picture, by zone or pool. A box is one node, or in a large cluster all that are in the same state.
/** @import {NodeBox} from '../../model/layout.js' */
/** @import {Shot} from './pieces.js' */
import {zonesOf} from '../../model/groups.js';
import {nodesOf} from '../../model/layout.js';
import {hasEnded} from '../../model/picture.js';
import {sideOf} from '../../model/route.js';
import {counted, cpuText, memoryText} from '../../model/words.js';
import {h, selects} from '../elements.js';
import {deed, standsFor, tags, waitsAndNote} from './pieces.js';
import {podsOn} from './pod.js';

const MOST_LISTED = 10; // of a group that the step is about, by name
const MOST_SQUARES = 100;

/**
 * What the scheduler has found about the nodes.
 * @param {Shot} shot
 * @param {NodeBox[]} nodes
 */
function verdict({frame}, nodes) {
  const found = frame.verdicts?.get(nodes[0].name);
  if (found?.reason) return h('span.s-verdict.s-note', null, '✕ ' + found.reason);
  if (!found || nodes.length > 1) return undefined;
  const {points, wins, share} = found;
  const words = points === undefined ? !wins && '✓ the pod fits' : points + ' points';
  const bar = share !== undefined && h('i.s-score', {'--share': share});
  return h('span.s-verdict', null, words, wins && ' ★ chosen', bar);
}

/**
 * What their pods request, of what they have.
 * @param {NodeBox[]} nodes
 * @param {boolean} hasEndedPods
 */
function meter(nodes, hasEndedPods) {
  const sum = (/** @type {(node: NodeBox) => number | undefined} */ of) =>
    nodes.reduce((all, node) => all + (of(node) ?? 0), 0);
  const [cpu, allCpu] = [sum((node) => node.cpu), sum((node) => node.card?.cpu)];
  const [memory, allMemory] = [sum((node) => node.memory), sum((node) => node.card?.memory)];
  return h(
    'span.s-meter.s-minor',
    null,
    `${cpuText(cpu)} of ${cpuText(allCpu)} CPU, ${memoryText(memory)} of ${memoryText(allMemory)}`,
    hasEndedPods && ', without ended pods',
    h('i.s-score', {'--share': Math.min(1, Math.max(cpu / allCpu || 0, memory / allMemory || 0))}),
  );
}

/**
 * The nodes of a group, each of which a click opens.
 * @param {Shot} shot
 * @param {NodeBox[]} nodes
 */
function members({targets}, nodes) {
  const isListed = nodes.length <= MOST_LISTED && nodes.some(({key}) => targets.has(key));
  const member = (/** @type {NodeBox} */ {key, name}) =>
    isListed ? h('button.s-tag', selects(key), name) : h('i', {...selects(key), title: name});
  return h('span.s-members', null, nodes.slice(0, MOST_SQUARES).map(member));
}

/**
 * @param {Shot} shot
 * @param {NodeBox[]} nodes
 * @param {boolean} hasRequests
 */
function nodeBox(shot, nodes, hasRequests) {
  const {story, frame} = shot;
  const [{key, name, card, isSilent, status}, isGroup] = [nodes[0], nodes.length > 1];
  const [keys, names] = [nodes.map((node) => node.key), nodes.map((node) => node.name)];
  const pods = names.flatMap((one) => shot.podsByNode.get(one) ?? []);
  const actor = sideOf(frame.actor);
  const isMeant = names.includes(actor.name) || pods.some((pod) => shot.targets.has(pod.key));
  const isActing = actor.side === 'kubelet' && isMeant;
  const isUsed = shot.groupsNodes || story.usedNodes.has(key) || pods.length > 0;
  const hasEndedPods = pods.some((pod) => pod.card.cpu && hasEnded(pod.card) && !frame.gone.has(pod.key));
  const taints = (card?.taints ?? []).map((taint) => 'taint ' + taint.replace('node.kubernetes.io/', ''));
  const kubelet = (isGroup ? 'kubelets' : 'kubelet') + (!isSilent ? '' : isGroup ? ' are silent' : ' is silent');
  const states = status.replace('SchedulingDisabled', 'cordoned').split(',');
  return h(
    'section.s-node',
    {
      ...standsFor(shot, ...keys),
      'data-absent': false,
      'data-silent': isSilent,
      'data-unused': !isUsed,
      'data-refused': Boolean(frame.verdicts?.get(name)?.reason),
      'data-ill': !status.startsWith('Ready'),
    },
    h('div.s-pods', null, podsOn(shot, pods)),
    tags(taints, 'taint'),
    waitsAndNote(shot, ...keys),
    verdict(shot, nodes),
    h(
      'div.s-node-foot',
      {'data-side': 'kubelet'},
      h(
        'span.s-node-name',
        null,
        isGroup ? h('b', null, counted(nodes.length, 'node')) : h('button.s-name', selects(key), name),
        states.map((word) => h(word === 'Ready' ? 'span.s-minor' : 'span.s-flag', null, word)),
        isGroup && members(shot, nodes),
      ),
      isUsed &&
        (!shot.groupsNodes || isActing || isSilent) &&
        h(
          'span.s-kubelet',
          null,
          h('span.s-part', {'data-active': isActing, 'data-off': isSilent}, kubelet),
          isActing && deed(frame),
        ),
    ),
    isUsed && hasRequests && meter(nodes, hasEndedPods),
  );
}

/** @param {Shot} shot */
export function nodes(shot) {
  const {story, frame, named} = shot;
  const requests = [...story.cast.values()].some(({phase, cpu, memory}) => phase && (cpu || memory));
  const hasRequests = requests || Boolean(frame.single);
  const apart = (/** @type {NodeBox} */ {key, name}) => {
    const {wins, reason} = frame.verdicts?.get(name) ?? {};
    return named.has(key) || wins ? key : [reason, frame.notes.get(key)].join();
  };
  const zone = (/** @type {ReturnType<typeof zonesOf>[0]} */ {title, count, boxes}) =>
    h(
      'div.s-zone',
      {'data-key': title, '--boxes': boxes.length},
      h(
        'div.s-boxes',
        null,
        boxes.map((box) => nodeBox(shot, box, hasRequests)),
      ),
      title && h('h3', null, title, h('span.s-minor', null, ' ' + counted(count, 'node'))),
    );
  return h('div.s-nodes', null, zonesOf(nodesOf(frame.picture), apart).map(zone));
}
