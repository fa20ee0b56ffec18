// What the buttons and keys of the stage do.
/** @import {Stage} from './stage.js' */
import {partsOf} from '../model/picture.js';
import {SPEEDS} from '../model/player.js';

const AFTERMATH = 1e6; // microseconds after a wait, in which the components act
/** @type {Record<string, [string, string?]>} the action and its argument */
export const KEY_ACTIONS = {
  ' ': ['play'],
  'ArrowLeft': ['back'],
  'ArrowRight': ['forward'],
  'PageUp': ['skip', '-10'],
  'PageDown': ['skip', '10'],
  'Home': ['first'],
  'End': ['last'],
  '+': ['faster', '1'],
  '=': ['faster', '1'],
  '-': ['faster', '-1'],
  '[': ['chapter', '-1'],
  ']': ['chapter', '1'],
  'p': ['tab', 'problems'],
  'c': ['cause'],
  'f': ['follow'],
  'a': ['all'],
  'h': ['quiet'],
  'o': ['select'],
  '/': ['find'],
  '?': ['tab', 'keys'],
  'Escape': ['close'],
};

/**
 * @param {Stage} stage
 * @returns {Record<string, (argument: string) => void>}
 */
export function actionsOf(stage) {
  const {player, panel} = stage;
  const select = (/** @type {string} */ key) => {
    stage.selected = key;
    Object.assign(panel, {tab: 'object', searched: '', view: 'Overview'});
  };
  const act = (/** @type {string} */ route, /** @type {Record<string, string>} */ query) => {
    if (player.mode === 'paused') player.goLive();
    void stage.source.act?.(route, query).then((answer) => {
      panel.problem = answer.problem ?? '';
      stage.update();
    });
  };
  return {
    'play': () => player.togglePlay(performance.now()),
    'back': () => player.pauseAt(player.index - 1),
    'forward': () => player.pauseAt(player.index + 1),
    'skip': (count) => player.pauseAt(player.index + Number(count)),
    'go': (index) => player.pauseAt(Number(index)),
    'began': (index) => {
      player.pauseAt(Number(index));
      Object.assign(panel, {tab: 'step', isChosen: true});
    },
    'chapter': (by) => {
      const starts = stage.chapters().map((chapter) => chapter.index);
      const next = starts.find((index) => index > player.index) ?? Infinity;
      player.pauseAt(by === '1' ? next : (starts.findLast((index) => index < player.index) ?? -1));
    },
    'view': (view) => Object.assign(panel, {view}),
    'first': () => player.pauseAt(-1),
    'last': () => player.goLive(),
    'cause': () => player.pauseAt(player.causeIndex < 0 ? player.index : player.causeIndex),
    'speed': () => {
      player.speed = SPEEDS[(SPEEDS.indexOf(player.speed) + 1) % SPEEDS.length];
      if (player.mode === 'live') player.mode = 'playing';
    },
    'faster': (by) => {
      player.speed = SPEEDS[SPEEDS.indexOf(player.speed) + Number(by)] ?? player.speed;
      if (player.mode === 'live') player.mode = 'playing';
    },
    'all': () => player.choose({isShort: !player.choice.isShort}),
    'quiet': () => player.choose({showsQuiet: !player.choice.showsQuiet}),
    'follow': (key) => {
      const {followed} = player.choice;
      const pod = key || followed || [stage.selected, player.step?.about].find((one) => one?.startsWith('pods/'));
      player.choose({followed: pod === followed ? '' : (pod ?? '')});
    },
    'select': (key) => select(key || (player.step?.about ?? '')),
    'find': () => {
      select(stage.selected);
      stage.draw();
      stage.root.querySelector('input[type=search]')?.closest('input')?.focus();
    },
    'tab': (tab) => Object.assign(panel, {tab, isChosen: true}),
    'close': () => {
      stage.selected = '';
      Object.assign(panel, {tab: 'step', searched: '', isChosen: false});
    },
    'skip-to': (time) => stage.source.skipTo?.(Number(time) + AFTERMATH),
    'ask-again': (id) => stage.answers.expire(id),
    'stop': (name) => act('stop', {name}),
    'start': (name) => act('start', {name}),
    'delete': (key) => {
      const uid = player.timeline.picture.get(key)?.uid;
      if (uid) act('delete', {namespace: partsOf(key).namespace, pod: partsOf(key).name, uid});
    },
  };
}
