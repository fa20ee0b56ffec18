// The viewer's controls of time.
/** @import {Moment} from './moment.js' */
import {shortName} from '../model/picture.js';
import {shortened} from '../model/words.js';
import {button, h} from './elements.js';

/**
 * @param {string} action
 * @param {string} sign
 * @param {string} name
 * @param {string} key
 */
function control(action, sign, name, key) {
  return button(action, '', sign, {'data-key': action, 'aria-label': name, 'title': `${name} (${key})`});
}

/** @param {Moment} moment */
export function controls({player, source}) {
  const {
    mode,
    speed,
    choice: {followed, showsQuiet},
  } = player;
  const pressed = (/** @type {boolean} */ is) => ({'aria-pressed': String(is)});
  return h(
    'div.s-controls',
    {'role': 'group', 'aria-label': 'Time', 'data-mode': mode},
    control('first', '⇤', 'To the beginning', 'Home'),
    control('back', '←', 'One step back', '←'),
    button('play', '', mode === 'paused' ? '▶ Play' : '❚❚ Pause', {'data-key': 'play', 'title': 'Space'}),
    control('forward', '→', 'One step forwards', '→'),
    source.isLive
      ? button('last', '', '● Live', {
          'data-key': 'live',
          'title': 'Keep up with the cluster (End)',
          ...pressed(mode === 'live'),
        })
      : control('last', '⇥', 'To the end', 'End'),
    h('input.s-slider', {'type': 'range', 'min': 0, 'max': player.stops.length, 'aria-label': 'Step'}),
    followed &&
      button('follow', followed, `Following ${shortened(shortName(followed), 20)} ✕`, {
        'data-key': 'follow',
        'title': 'Show all again (F)',
        ...pressed(true),
      }),
    button('speed', '', speed < 1 ? 'Slow motion' : `Speed ${speed}×`, {
      'data-key': 'speed',
      'title': 'The speed of Play (+ and -)',
    }),
    button('quiet', '', (showsQuiet ? '☑' : '☐') + ' Heartbeats', {
      'data-key': 'quiet',
      'title': 'Also heartbeats, Events and the start of the cluster (H)',
      ...pressed(showsQuiet),
    }),
    button('tab', 'keys', '?', {'data-key': 'keys', 'aria-label': 'Keys and icons', 'title': 'Keys and icons (?)'}),
  );
}
