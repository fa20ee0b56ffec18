// The API server in the picture: its gates and its store, its objects, and the pods that have no node.
/** @import {Shot} from './pieces.js' */
import {OFF, partsOf, shortName} from '../../model/picture.js';
import {GATES} from '../../model/route.js';
import {counted} from '../../model/words.js';
import {button, h, selects} from '../elements.js';
import {objectBoxes} from './objects.js';
import {podsOn} from './pod.js';

/** @type {Record<string, string>} */
const SIGNS = {passed: '✓', busy: '✓', refuses: '✕', '': '○'};

/**
 * Each process of the program, if there are several.
 * @param {Shot} shot
 * @param {string} program
 */
function processes({source, frame}, program) {
  const chip = (/** @type {string} */ name) => {
    const isOff = frame.picture.has(OFF + name);
    return h('button.s-part', {...selects('@' + program), 'data-off': isOff}, name, isOff && ': stopped');
  };
  return source.daemons.filter((name) => name.startsWith(program + '-')).map(chip);
}

/** @param {Shot} shot */
function head(shot) {
  const {source, frame} = shot;
  const [servers, members] = [processes(shot, 'apiserver'), processes(shot, 'etcd')];
  const {gates, storeWay} = frame.single?.route ?? {};
  const gate = (/** @type {string} */ name, /** @type {number} */ at) =>
    h('li.s-gate', {'data-state': gates?.[at] || null, 'data-gate': name}, SIGNS[gates?.[at] ?? ''], ' ' + name);
  const words = 'store: ' + source.store + (source.store.includes('etcd') ? '' : ' instead of etcd');
  const store = gates && h('button.s-part', {...selects('@etcd'), 'data-active': storeWay === 'to'}, words);
  return h(
    'div.s-hub-head',
    null,
    h('button.s-name', selects('@apiserver'), 'API server', frame.picture.has(OFF + 'apiserver') && ': stopped'),
    servers.length > 0 && h('span.s-processes', null, servers),
    gates && h('ol.s-gates', null, GATES.map(gate)),
    members.length > 0 ? h('span.s-processes', null, members) : store,
  );
}

/**
 * Nobody but a kubelet touches a node or its pods. The others act on these records.
 * @param {Shot} shot
 */
function record({records: [first, ...others], frame}) {
  const kind = (frame.picture.get(first) ?? frame.gone.get(first))?.kind ?? partsOf(first).resource;
  return h(
    'span.s-record',
    {'data-target': frame.mark.tone},
    h('span.s-minor', null, kind + ' '),
    h('b.s-name', null, shortName(first)),
    others.length > 0 && ` and ${others.length} more`,
  );
}

/** @param {Shot} shot */
export function apiServer(shot) {
  const {story, frame, records} = shot;
  const waiting = podsOn(shot, shot.podsByNode.get(undefined) ?? []);
  const more = frame.single?.more;
  return h(
    'section.s-hub',
    {'data-off': frame.picture.has(OFF + 'apiserver')},
    head(shot),
    h(
      'div.s-store',
      null,
      objectBoxes(shot),
      Boolean(more) && button('find', '', counted(more ?? 0, 'more object'), {title: 'Find by name (/)'}),
      waiting.length > 0 && h('div.s-no-node', null, h('span.s-minor', null, 'no node'), waiting),
    ),
    (story.usedNodes.size > 0 || records.length > 0) && h('div.s-records', null, records.length > 0 && record(shot)),
  );
}
