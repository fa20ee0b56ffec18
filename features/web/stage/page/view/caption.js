// Below the stage: the sentence of the step, and what kubectl would print at that moment.
/** @import {Moment} from './moment.js' */
import {sideOf} from '../model/route.js';
import {spanText} from '../model/words.js';
import {h} from './elements.js';

const LONGEST_SENTENCE = 250; // the panel has the rest
const LONGEST_STORY_SENTENCE = 320; // the short story has no panel beside it
const KEPT_END = 50; // of a longer one

/** @param {Moment} moment */
function clockText({step, source, player}) {
  if (!step) return '';
  // The clock of the short story, which begins after the setup.
  const time = step.t - (player.question?.t ?? source.began);
  if (!source.isLive) return time < 0 ? 'setup' : time < 120e6 ? (time / 1e6).toFixed(3) + ' s' : spanText(time);
  return new Date(step.t / 1000).toLocaleTimeString('en-GB', {
    hour: '2-digit',
    minute: '2-digit',
    second: '2-digit',
    fractionalSecondDigits: 3,
  });
}

/** @param {Moment} moment */
function heading(moment) {
  const {step, player, source} = moment;
  const question = player.question?.question;
  const aside = (/** @type {string | undefined} */ text) => text && h('span.s-aside', null, ' · ' + text);
  const isPaused = player.mode === 'paused';
  if (!step) return [source.title, question && isPaused && aside('Press Play, or → for the first step.')];
  const count = `Step ${player.index + 1} of ${player.stops.length}`;
  if (step.kind === 'answer') return [count + ' · The answer', aside(question)];
  // The picture of the short story has a clock of its own.
  if (player.choice.isShort) return [count, aside(question)];
  return `${count} · ${clockText(moment)}${source.isCut ? ' · To keep this page small, it lacks most steps' : ''}`;
}

/** @param {string | undefined} text */
export function isTooLong(text) {
  return (text?.length ?? 0) > LONGEST_SENTENCE;
}

/** @param {Moment} moment */
export function caption(moment) {
  const {step, player, source} = moment;
  const {question, given} = player.question ?? {};
  const whole = step?.text ?? (question || source.opening);
  // Kubernetes' messages end with their cause.
  const isLong = player.choice.isShort ? whole.length > LONGEST_STORY_SENTENCE : isTooLong(whole);
  const isCut = isLong && step?.kind !== 'answer';
  const text = isCut ? `${whole.slice(0, LONGEST_SENTENCE - 2 * KEPT_END)} … ${whole.slice(-KEPT_END)}` : whole;
  const [command, ...output] = (step?.output ? 'kubectl …\n' + step.output : step?.get)?.split('\n') ?? [];
  const width = Math.max(command?.length ?? 0, ...output.map((line) => line.length));
  const wraps = output.length === 1; // an error, not a table
  const length = text.length * (width > 90 && !wraps ? 1.6 : 1); // a wide table takes room from the sentence
  return h(
    'div.s-caption',
    {'data-kind': step ? step.kind === 'answer' && 'answer' : Boolean(question) && 'question'},
    h(
      'div.s-saying',
      {'data-side': sideOf(step?.actor ?? '').side},
      h('p.s-count', null, heading(moment)),
      // A screen reader could not keep up with a running cluster.
      h(
        'p.s-sentence',
        {
          'tabindex': 0,
          'aria-live': player.mode === 'live' ? 'off' : 'polite',
          'data-length': length > 200 ? 'longest' : length > 115 ? 'long' : undefined,
        },
        text,
      ),
      !step && player.choice.isShort && given && h('p.s-given', null, given),
    ),
    command &&
      h(
        'pre.s-terminal',
        {
          '--width': wraps ? width / 1.8 : width + 2,
          'data-wraps': wraps,
          'tabindex': 0,
          'aria-label': 'What kubectl would print',
        },
        h('span', null, '$ ' + command + '\n'),
        output.join('\n'),
      ),
  );
}
