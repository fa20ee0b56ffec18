// The panel for what the viewer has clicked on or searched for: an object, a node or a component, with its buttons.
/** @import {Card, Step} from '../model/types.js' */
/** @import {Moment} from './moment.js' */
import {nodesOf} from '../model/layout.js';
import {OFF, partsOf, shortName} from '../model/picture.js';
import {cpuText, memoryText} from '../model/words.js';
import {DOCUMENTS, pastWrites} from './documents.js';
import {button, h, list, section, selects} from './elements.js';
import {podDetails} from './pod_details.js';
import {phaseSign} from './signs.js';
import {ownFinding} from './problems.js';

const SHOWN_LINKS = 30;
const DECIDING = ['wait', 'no-action', 'decision', 'unschedulable', 'nominated', 'scaled', 'terminating', 'refused'];
const SHOWN_PORTS = 3;
/** @type {Record<string, [string, string]>} */
const COMPONENTS = {
  '@apiserver': [
    'API server',
    'The only entry point. It checks each request, stores the objects, and notifies watchers. No ' +
      'other component talks to the store, or to another component.',
  ],
  '@etcd': [
    'Store',
    'It holds every object, and gives each write the next revision. Only the API server reads and writes it.',
  ],
  '@scheduler': [
    'Scheduler',
    'It watches for pods without a node, filters and scores the nodes, and writes the name of the best one into ' +
      'the pod. It starts nothing.',
  ],
  '@controller-manager': [
    'Controllers',
    'Each watches some kinds of objects, compares what is wanted with what exists, and writes the difference. ' +
      'None calls another.',
  ],
};

/**
 * @param {Moment} moment
 * @param {string} name of a daemon, or the key of a node
 * @param {string} words
 */
function switchButton({source, picture, player}, name, words) {
  if (!source.act) return undefined;
  // The past may show it otherwise than it is now.
  const turned = player.timeline.steps.findLast(({sets}) => sets && OFF + name in sets);
  const isOff = turned ? turned.sets?.[OFF + name] : picture.has(OFF + name);
  return h('span.s-buttons', null, button(isOff ? 'start' : 'stop', name, (isOff ? 'Start ' : 'Stop ') + words));
}

/**
 * @param {Moment} moment
 * @param {string[]} keys
 */
function links({picture}, keys) {
  const items = keys.toSorted().slice(0, SHOWN_LINKS).map((key) => {
    const card = picture.get(key);
    const kind = card?.kind ?? `${partsOf(key).resource}, deleted:`;
    const sign = card?.phase ? phaseSign(card.phase) : h('span.s-faint', null, kind);
    return h('button', selects(key), sign, ' ' + shortName(key));
  });
  const more = keys.length - SHOWN_LINKS;
  return list('ul.s-links', [...items, more > 0 && h('span.s-faint', null, `and ${more.toLocaleString('en')} more`)]);
}

/**
 * @param {Moment} moment
 * @param {string} key
 * @param {Card} card
 */
function nodeDetails(moment, key, card) {
  const node = nodesOf(moment.picture).find((one) => one.key === key);
  if (!node) return [];
  return [
    section(
      'Requested by its pods',
      h(
        'p',
        null,
        `CPU ${cpuText(node.cpu)} of ${cpuText(card.cpu ?? 0)}, memory ` +
          `${memoryText(node.memory)} of ${memoryText(card.memory ?? 0)}, ${node.pods.length} of ${card.pods} pods`,
      ),
    ),
    card.taints && section('Taints', list('ul.s-list', card.taints)),
    node.pods.length > 0 && section('Pods', links(moment, node.pods)),
  ];
}

/**
 * @param {Moment} moment
 * @param {string} key
 * @param {Card} service
 */
function serviceDetails({picture, source, answers}, key, service) {
  const {namespace, name} = partsOf(key);
  const endpoints = [...picture.values()]
    .filter((card) => card.service === key)
    .flatMap((card) => card.endpoints ?? []);
  const items = endpoints.slice(0, SHOWN_LINKS).map(({address, pod, ready}) => {
    const words = `${ready ? '✓' : '✕'} ${address} ${pod}${ready ? '' : ', not ready'}`;
    return h('button', pod ? selects(`pods/${namespace}/${pod}`) : {disabled: true}, words);
  });
  return [
    section('Endpoints', endpoints.length === 0 && h('p', null, 'None.'), list('ul.s-links', items)),
    ...(source.ask ? (service.ports ?? []) : [])
      .slice(0, SHOWN_PORTS)
      .map((port) =>
        section(
          `kubeloop reach - ${name}:${port}, now`,
          answers.show('reach', {namespace, pod: '-', target: `${name}:${port}`}),
        ),
      ),
  ];
}

/**
 * What the components of a running cluster have decided about the object.
 * @param {Moment} moment
 * @param {string} key
 */
function presentDecisions({source, answers}, key) {
  if (!source.ask) return undefined;
  /** @type {{text: string, since: string, current: boolean, fields: Record<string, string>[]}[]} */
  const all = JSON.parse(answers.peek('decisions', {key}).text ?? '[]');
  answers.refresh('decisions', {key});
  const entries = all.map(({text, since, current, fields}) => [
    h('p', null, !current && h('b', null, 'Outdated, as its author seems to have stopped: '), text),
    list('ul.s-list.s-faint', [
      `since ${since.slice(11, 19)} UTC`,
      ...fields.map(({object, path, value}) => `${path} of ${shortName(object)} is ${value ?? 'not set'}`),
    ]),
  ]);
  return all.length > 0 && section('Decisions, now', entries.flat(), answers.age('decisions', {key}));
}

/**
 * What the components of a recording have decided about the object up to this step, the latest first.
 * @param {Moment} moment
 * @param {string} key
 */
function recordedDecisions({source, player}, key) {
  const isDecision = (/** @type {Step} */ {kind, about, moment}) =>
    moment ? DECIDING.includes(moment.kind) && moment.keys.includes(key) : kind === 'remark' && about === key;
  const texts = source.ask ? [] : [...new Set([...player.timeline.past()].filter(isDecision).map(({text}) => text))];
  const items = texts.slice(0, SHOWN_LINKS).map((text) => h('li', null, text));
  return items.length > 0 && section('Decisions, up to this step', h('ul.s-list', {'data-route': 'decided'}, items));
}

/**
 * @param {Moment} moment
 * @param {string} key
 */
function componentDetails(moment, key) {
  const [title, words] = COMPONENTS[key];
  const daemons = moment.source.daemons.filter((name) => name.startsWith(key.slice(1)));
  return [
    h('h2', null, title),
    h('p', null, words),
    h(
      'p.s-buttons',
      null,
      daemons.map((name) => switchButton(moment, name, name)),
    ),
  ];
}

/**
 * @param {Moment} moment
 * @param {string} view Overview, or one of DOCUMENTS
 */
function selectedDetails(moment, view) {
  const key = moment.selected;
  if (key in COMPONENTS) return componentDetails(moment, key);
  const card = moment.picture.get(key);
  if (!key) return [h('p.s-faint', null, 'Click on anything in the diagram, or type a name.')];
  if (!card) return [h('p', null, `At this step, ${shortName(key)} does not exist.`), ...pastWrites(moment, key)];
  const views = ['Overview', ...Object.keys(DOCUMENTS)].map((name) =>
    button('view', name, name, {'data-key': name, 'aria-pressed': String(name === view)}),
  );
  return [
    h('h2', null, h('span.s-faint', null, card.kind + ' '), shortName(key)),
    view === 'Overview' && ownFinding(moment, key),
    h('p.s-buttons', {'data-key': 'views'}, views),
    ...(DOCUMENTS[view] ?? overview)(moment, key, card),
  ];
}

/**
 * @param {Moment} moment
 * @param {string} key
 * @param {Card} card
 */
function overview(moment, key, card) {
  const {resource} = partsOf(key);
  const isFollowed = moment.player.choice.followed === key;
  const columns = card.columns
    .map((column, place) => [column, card.cells[place]])
    .filter(([column]) => !['NAME', 'AGE'].includes(column));
  const relatives = [...moment.picture].flatMap(([other, {owner, uid, system, kind}]) =>
    kind && kind !== 'Node' && !system && (owner === card.uid || uid === card.owner) ? other : [],
  );
  return [
    h(
      'p.s-buttons',
      null,
      resource === 'pods' && button('follow', key, isFollowed ? 'Show all again' : 'Follow this pod'),
      resource === 'pods' && moment.source.act && button('delete', key, 'Delete it'),
      resource === 'nodes' && switchButton(moment, key, 'its kubelet'),
    ),
    h(
      'dl.s-cells',
      null,
      columns.map(([column, cell]) => h('div', null, h('dt', null, column), h('dd', null, cell))),
    ),
    presentDecisions(moment, key),
    recordedDecisions(moment, key),
    ...(resource === 'pods' ? podDetails(moment, key, card) : []),
    ...(resource === 'nodes' ? nodeDetails(moment, key, card) : []),
    ...(resource === 'services' ? serviceDetails(moment, key, card) : []),
    relatives.length > 0 && section('Its owner, and what it owns', links(moment, relatives)),
  ];
}

/**
 * @param {Moment} moment
 * @param {string} searched
 * @param {string} view
 */
export function objectDetails(moment, searched, view) {
  const field = h('input.s-find', {
    'type': 'search',
    'placeholder': 'Find by name (/)',
    'aria-label': 'Find an object by name',
    'spellcheck': 'false',
  });
  if (!searched) return [field, ...selectedDetails(moment, view)];
  // Objects that are gone still have a history.
  const written = [...moment.player.timeline.past()].flatMap((step) => Object.keys(step.sets ?? {}));
  const found = [...new Set([...moment.picture.keys(), ...written])].filter(
    (key) => key.toLowerCase().includes(searched.toLowerCase()) && !key.startsWith(OFF),
  );
  return [field, found.length ? links(moment, found) : h('p.s-faint', null, 'No object has such a name.')];
}
