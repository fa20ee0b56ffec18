// The viewer's controls of time.
/** @import {Chapter} from '../model/chapters.js' */
/** @import {Moment} from './moment.js' */
import {shortName} from '../model/picture.js';
import {runningTimers, timersAt} from '../model/timers.js';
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

/**
 * The slider with a mark for each chapter, and the list of the chapters.
 * @param {number} stops how many there are
 * @param {Chapter[]} chapters
 * @param {boolean} isShort the short story needs no list
 */
function track(stops, chapters, isShort) {
  const marks = chapters.map(({index, title, failed}) =>
    h('span', {'data-do': 'go', 'data-with': index, 'data-failed': failed, '--at': (index + 1) / stops, title}),
  );
  const options = chapters.map(({index, title, failed}) =>
    h('option', {value: index}, `${failed ? '✕ ' : ''}${shortened(title, 90)}`),
  );
  return [
    h(
      'div.s-track',
      null,
      h('input.s-slider', {'type': 'range', 'min': 0, 'max': stops, 'aria-label': 'Step'}),
      h('div.s-marks', {'aria-hidden': 'true'}, marks),
    ),
    !isShort &&
      h(
        'select.s-chapters',
        {'aria-label': 'Chapter', 'title': 'Chapters ([ and ])'},
        h('option', {value: -1}, 'Chapters'),
        options,
      ),
  ];
}

/**
 * @param {Moment} moment
 * @param {Chapter[]} chapters
 */
export function controls({player, source, picture, now}, chapters) {
  const {
    mode,
    speed,
    choice: {followed, showsQuiet, isShort = false},
  } = player;
  const pressed = (/** @type {boolean} */ is) => ({'aria-pressed': String(is)});
  const timers = source.skipTo && mode !== 'paused' ? runningTimers(player.timeline.past(), picture, now) : [];
  const [wait] = timersAt(timers, source.now?.() ?? now, now).sort((a, b) => a.until - b.until);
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
    wait && button('skip-to', wait.until, 'Skip the wait', {title: `To the end of the next wait (${wait.name})`}),
    track(player.stops.length, chapters, isShort),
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
    !isShort &&
      button('quiet', '', (showsQuiet ? '☑' : '☐') + ' Heartbeats', {
        'data-key': 'quiet',
        'title': 'Also heartbeats, Events and the start of the cluster (H)',
        ...pressed(showsQuiet),
      }),
    player.hasStory &&
      button('all', '', (isShort ? '☐' : '☑') + ' All steps', {
        'data-key': 'all',
        'title': 'Each request and each watch event, between the components (A)',
        ...pressed(!isShort),
      }),
    button('tab', 'keys', '?', {'data-key': 'keys', 'aria-label': 'Keys and icons', 'title': 'Keys and icons (?)'}),
  );
}
