// The panel for the present step: what it has changed, and what lies behind it.
/** @import {Step} from '../model/types.js' */
/** @import {Moment} from './moment.js' */
import {lifeOf} from '../model/pod_life.js';
import {isTooLong} from './caption.js';
import {decisionDetails} from './decision.js';
import {button, h, list, section} from './elements.js';
import {insidePod} from './pod_details.js';

/** @type {Record<string, [string, string]>} by the gate, or else by the kind of the step */
const BACKGROUND = {
  ask: [
    'A request',
    'A client never talks to a node, a controller or the store. It sends an HTTPS request to the API server, ' +
      'which checks it in three stages before storing it.',
  ],
  authentication: [
    'The first stage',
    'A certificate or a token says who has sent the request. If it is not valid, the response is 401.',
  ],
  authorization: [
    'The second stage',
    'Roles say which verbs a user may use on which resources. If no role allows it, the response is 403.',
  ],
  admission: [
    'The third stage',
    'Plugins, policies and webhooks see the object itself. First they may change it, then they may reject it.',
  ],
  filter: [
    'Filtering',
    'The scheduler compares what the pod requests and demands with each node, and rules out those where it cannot run.',
  ],
  watch: [
    'A watch event',
    'No component gives orders. Each keeps a watch open, on which the API server reports every ' +
      'change, and decides by itself what to do.',
  ],
};

/** @param {string} diff */
export function diffLines(diff) {
  return h(
    'pre.s-diff',
    null,
    diff
      .trimEnd()
      .split('\n')
      .map((line) => {
        const name = line.startsWith('+') ? 'ins' : line.startsWith('-') ? 'del' : 'span';
        return h(
          name,
          {'--indent': line.slice(1).search(/[^ -]|$/) + 3},
          line[0] === '.' ? '  …' : line[0] + ' ' + line.slice(1),
        );
      }),
  );
}

/** @param {Step} step */
function change(step) {
  if (step.kind !== 'write')
    return step.kind !== 'remark' && h('p.s-faint', null, 'This step changes nothing in the store.');
  if (step.diff) return section(`What is stored, as revision ${step.rev}`, diffLines(step.diff));
  const isGone = step.sets?.[step.about ?? ''] === null;
  return section(
    `Revision ${step.rev}`,
    h(
      'p',
      null,
      isGone
        ? 'The object is gone from the store.'
        : step.event
          ? 'An Event is an object of its own, for people to read. It expires after an hour.'
          : 'Nothing that the diagram shows has changed.',
    ),
  );
}

/** @param {Moment} moment */
export function stepDetails(moment) {
  const {step, player} = moment;
  if (!step) return [];
  const {about = ''} = step;
  const card = moment.picture.get(about);
  const background = BACKGROUND[step.gate ?? step.kind];
  const decides = step.kind === 'filter' || step.kind === 'score';
  const decision = decides && lifeOf(player.timeline.past(), about, card?.uid ?? '').decision;
  return [
    isTooLong(step.text) && h('p', null, step.text),
    step.why && section('kubeloop why', h('pre.s-output', {'tabindex': 0, 'data-route': 'why'}, step.why)),
    background && !step.why && section(background[0], h('p', null, background[1])),
    ...(decision ? decisionDetails(decision, step.kind === 'score') : []),
    ...(step.kind === 'deed' && card ? insidePod(moment, about, card) : []),
    step.kind === 'write' && change(step),
    Boolean(step.facts?.length) &&
      section(step.code ? `Rejected with code ${step.code}` : 'Request checks', list('ul.s-list', step.facts ?? [])),
    step.kind !== 'write' && change(step),
    step.timer && h('p.s-faint', null, 'A timer has caused this, not a write.'),
    step.inferred && h('p.s-faint', null, 'The cause is inferred from the watch events that this client received.'),
    h(
      'p.s-buttons',
      null,
      player.causeIndex >= 0 && button('cause', '', 'Go to its cause', {title: 'C'}),
      card?.phase && player.choice.followed !== about && button('follow', about, 'Follow this pod', {title: 'F'}),
    ),
  ];
}
