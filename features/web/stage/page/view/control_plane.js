// The upper half of the stage: the client, the scheduler and the controllers, and below them the API server with its
// gates.
/** @import {Content} from './elements.js' */
/** @import {Moment} from './moment.js' */
import {OFF} from '../model/picture.js';
import {GATES, sideOf} from '../model/route.js';
import {controllerName, counted, shortened} from '../model/words.js';
import {h, selects} from './elements.js';
import {podTile} from './pod_tile.js';
import {wire} from './wire.js';

const SHOWN_CONTROLLERS = 4;
const SHOWN_QUEUE = 2;
const GATE_QUESTIONS = ['Who is it?', 'May they?', 'Is it acceptable?'];
/** @type {Record<string, string>} */
const GATE_SIGNS = {passed: '✓', busy: '✓', refuses: '✕'};

/**
 * The heading of a part, which opens it in the panel.
 * @param {Moment} moment
 * @param {string} program
 * @param {string} title
 */
export function partTitle(moment, program, title) {
  const stopped = [...moment.source.daemons, program].filter(
    (name, place, all) => name.startsWith(program) && all.indexOf(name) === place && moment.picture.has(OFF + name),
  );
  const words = stopped.length === 1 && stopped[0] === program ? 'stopped' : stopped.length + ' stopped';
  return h(
    'h2.s-title',
    {'data-stopped': stopped.includes(program)},
    h('button', selects('@' + program), title),
    stopped.length > 0 && h('span.s-alarm', null, words),
  );
}

/**
 * @param {Moment} moment
 * @param {string} side
 * @param {HTMLElement} title
 * @param {Content[]} content
 */
function part(moment, side, title, ...content) {
  const isActive = moment.route.side === side;
  return h(
    'section.s-part',
    {'data-side': side, 'data-key': side, 'data-active': isActive},
    title,
    ...content,
    wire(moment, 'above', isActive),
  );
}

/**
 * The latest actors of a side.
 * @param {Moment} moment
 * @param {string} side
 * @param {number} most
 */
function latestActors(moment, side, most) {
  const names = new Set();
  const seen = new Set();
  for (const step of moment.player.timeline.past()) {
    if (!step.actor || seen.has(step.actor) || (step.quiet && step !== moment.step)) continue;
    seen.add(step.actor);
    const actor = sideOf(step.actor);
    if (actor.side === side && actor.name) names.add(actor.name);
    if (names.size === most) break;
  }
  return [...names];
}

/** @param {Moment} moment */
function client(moment) {
  const name = latestActors(moment, 'client', 1)[0] ?? (moment.source.isLive ? 'kubectl' : 'kubeloop');
  return part(
    moment,
    'client',
    h('h2.s-title', null, 'Client'),
    h(
      'p.s-client',
      null,
      h('span', {'aria-hidden': 'true'}, '$ '),
      name === 'kubeloop' ? 'the user' : shortened(name, 11),
    ),
  );
}

/** @param {Moment} moment */
function scheduler(moment) {
  const {step, about} = moment;
  // The scheduler learns of a new pod only in the next step.
  const waiting = moment.picture.has(OFF + 'scheduler') ? [] : moment.layout.queue;
  const queue = waiting.filter(({key}) => key !== about || step?.label !== 'create pod');
  const busy = step?.label === 'bind pod' ? 'bind' : step?.kind === 'watch' ? 'queue' : step?.kind;
  const first = [
    ...queue.filter(({key}) => key === about),
    ...queue.slice(0, SHOWN_QUEUE).filter(({key}) => key !== about),
  ];
  const isActive = moment.route.side === 'scheduler';
  return part(
    moment,
    'scheduler',
    partTitle(moment, 'scheduler', 'Scheduler'),
    h(
      'ol.s-cycle',
      null,
      ['queue', 'filter', 'score', 'bind'].map((name) =>
        h(
          'li',
          {'data-active': isActive && name === busy},
          name === 'queue' && queue.length ? 'queue ' + queue.length : name,
        ),
      ),
    ),
    h(
      'div.s-queue',
      null,
      first.slice(0, SHOWN_QUEUE).map((entry) => podTile(moment, entry, 'named')),
      queue.length === 0 && h('p.s-faint', null, 'Its queue is empty.'),
    ),
  );
}

/** @param {Moment} moment */
function controllers(moment) {
  const names = latestActors(moment, 'controllers', SHOWN_CONTROLLERS).sort();
  const active = moment.route.side === 'controllers' ? moment.route.name : '';
  return part(
    moment,
    'controllers',
    partTitle(moment, 'controller-manager', 'Controllers'),
    h(
      'ul.s-chips',
      null,
      names.map((name) =>
        h('li.s-chip', {'data-key': name, 'data-active': name === active}, shortened(controllerName(name), 24)),
      ),
    ),
    names.length === 0 && h('p.s-faint', null, 'No controller has acted yet.'),
  );
}

/** @param {Moment} moment */
function hub(moment) {
  const {route} = moment;
  const hubs = moment.source.daemons.filter((name) => name.startsWith('apiserver')).length;
  return h(
    'section.s-hub',
    {'data-active': route.way !== ''},
    partTitle(moment, 'apiserver', hubs > 1 ? counted(hubs, 'API server') : 'API server'),
    h(
      'ol.s-gates',
      null,
      GATES.map((gate, place) =>
        h(
          'li.s-gate',
          {'data-state': route.gates[place] || undefined, 'data-gate': gate},
          h('span.s-gate-sign', null, GATE_SIGNS[route.gates[place]] ?? place + 1),
          h('span', null, h('b', null, gate), h('small', null, GATE_QUESTIONS[place])),
        ),
      ),
    ),
    wire(moment, 'beside', true),
  );
}

/** @param {Moment} moment */
export function controlPlane(moment) {
  return [h('div.s-plane', null, client(moment), scheduler(moment), controllers(moment)), hub(moment)];
}
