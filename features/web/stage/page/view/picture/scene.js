// The picture of one frame, without its arrows: who acts, the API server with its objects, and the nodes with their
// pods.
/** @import {Shot} from './pieces.js' */
import {OFF} from '../../model/picture.js';
import {sideOf} from '../../model/route.js';
import {bearerOfRemark} from '../../model/story.js';
import {controllerName, lengthText} from '../../model/words.js';
import {h, selects} from '../elements.js';
import {apiServer} from './hub.js';
import {nodes} from './nodes.js';
import {deed} from './pieces.js';
import {services} from './services.js';

const SHORTEST_JUMP = 4e6; // microseconds; after a longer one, the clock says how much later it is
const MOST_ACTORS = 5; // of more, those that do not act give way where room is short

/** @param {string} actor */
function actorName(actor) {
  const {side, name} = sideOf(actor);
  if (name === 'garbage-collector') return controllerName(name);
  if (side === 'controllers') return name ? controllerName(name) + ' controller' : 'controllers';
  if (side === 'scheduler') return 'scheduler';
  return name === 'kubeloop' ? 'user' : name;
}

/** @param {Shot} shot */
function actors({story, frame}) {
  const chip = (/** @type {string} */ actor) => {
    const [program, {side}] = [actor.split('/')[0], sideOf(actor)];
    const isOff = frame.picture.has(OFF + program);
    const attributes = {'data-side': side, 'data-active': actor === frame.actor, 'data-off': isOff};
    return side === 'client'
      ? h('span.s-part', attributes, actorName(actor))
      : h('button.s-part', {...selects('@' + program), ...attributes}, actorName(actor), isOff && ': stopped');
  };
  const jump = frame.now - frame.before;
  return h(
    'div.s-actors',
    null,
    h('span.s-cast', {'data-many': story.actors.length > MOST_ACTORS}, story.actors.map(chip)),
    story.origin !== undefined &&
      h(
        'span.s-clock',
        null,
        jump >= SHORTEST_JUMP && h('b', {'data-key': frame.now}, `▸▸ ${lengthText(jump / 1e6)} later`),
        'time ' + lengthText(Math.max(0, frame.now - story.origin) / 1e6, true),
      ),
  );
}

/**
 * Between the API server and a pod that the step has created, and that is on its node already.
 * @param {Shot} shot
 */
function binding({frame: {step, picture}, records}) {
  const {kind, facts} = step.moment ?? {};
  const places = new Set(records.flatMap((key) => picture.get(key)?.node ?? []));
  if (kind !== 'created' || facts?.node || places.size === 0) return undefined;
  const words = 'scheduler: bind to ' + (places.size > 1 ? places.size + ' nodes' : [...places][0]);
  return h('span.s-binding', {'data-side': 'scheduler'}, words);
}

/** @param {Shot} shot */
export function sceneOf(shot) {
  const {story, frame} = shot;
  const isAbove = frame.mark.label !== '' && sideOf(frame.actor).side !== 'kubelet' && !bearerOfRemark(story, frame);
  return h(
    'div.s-scene',
    {'data-side': sideOf(frame.actor).side, 'data-single': Boolean(frame.single)},
    actors(shot),
    h('div.s-lane', null, isAbove && deed(frame)),
    apiServer(shot),
    services(shot),
    story.usedNodes.size > 0 && [h('div.s-way', null, binding(shot)), nodes(shot)],
  );
}
