// The diagnosis: the list of what is wrong, and the entry with which an object's panel begins.
/** @import {Cause, Field, Finding, Problems} from '../model/types.js' */
/** @import {Content} from './elements.js' */
/** @import {Moment} from './moment.js' */
import {beginningOf, entriesOf, recordedProblems, severityOf} from '../model/problems.js';
import {counted, spanText} from '../model/words.js';
import {button, h, selects} from './elements.js';

const SHOWN_ENTRIES = 50;
const SHOWN_AFFECTED = 8;
const RECHECK = 30e6; // microseconds; a restarted container counts as well only after a while
const POLICY_NOTE = 'That a NetworkPolicy refuses clients may be intended, so only the details of a Service show it.';
/** @type {Record<string, string>} */
const SEVERITY_WORDS = {'error': 'Not ready', 'waiting': 'Waiting', 'warning': 'Warning', '': 'Note'};

/**
 * @param {Pick<Moment, 'picture'>} moment
 * @param {Finding | Field} object
 */
function objectLink({picture}, {key = '', kind, namespace, name}) {
  const words = `${kind} ${namespace && namespace !== 'default' ? namespace + '/' : ''}${name}`;
  return picture.has(key) ? h('button.s-link', selects(key), words) : words;
}

/**
 * @param {Pick<Moment, 'picture'>} moment
 * @param {Cause} cause
 * @param {string} state of the object, or ""
 */
function causeRows(moment, {cause, fields, remedy, chain}, state) {
  const effects = [state && 'it ' + state, ...chain].filter(Boolean);
  const row = (/** @type {string} */ name, /** @type {Content[]} */ ...content) =>
    h('div', {'data-row': name}, h('dt', null, name), h('dd', null, ...content));
  return h(
    'dl.s-cause',
    null,
    row('Cause', cause),
    fields.map((field, place) =>
      row(
        place === 0 ? 'Field' : 'Or',
        field.file && h('b', null, `${field.file}:${field.line} `),
        field.kind && [
          h('code', null, ...field.field.split(/(?=\.)/).flatMap((name) => [name, h('wbr', null)])),
          ' of ',
          objectLink(moment, field),
        ],
        field.template && `, from ${field.template}`,
      ),
    ),
    remedy && row('Remedy', remedy),
    effects.length > 0 && row('Effect', effects.join('; ')),
  );
}

/**
 * @param {Pick<Moment, 'picture' | 'player'>} moment
 * @param {Finding & Partial<Record<'affected', Finding[]>>} finding
 * @param {number} last the index of a stop at which it is true
 */
export function findingCard(moment, finding, last) {
  const {affected = []} = finding;
  const severity = severityOf(finding);
  const beginning = beginningOf(moment.player, finding, last);
  return h(
    'div.s-finding',
    {'data-severity': severity, 'data-key': 'finding ' + (finding.key ?? finding.name)},
    h('p', null, h('b.s-severity', null, SEVERITY_WORDS[severity]), ' ', objectLink(moment, finding)),
    finding.causes.map((cause, place) => causeRows(moment, cause, place === 0 ? finding.state : '')),
    affected.length > 0 &&
      h(
        'p',
        null,
        'Also affected: ',
        affected.slice(0, SHOWN_AFFECTED).flatMap((other, place) => [place > 0 && ', ', objectLink(moment, other)]),
        affected.length > SHOWN_AFFECTED && ` and ${affected.length - SHOWN_AFFECTED} more`,
      ),
    beginning >= 0 && button('began', beginning, `Go to step ${beginning + 1}, where it began`),
  );
}

/**
 * A running cluster is asked, and answers for the present. Nothing until it has answered.
 * @param {Moment} moment
 * @param {string} key of one object, or "" for all
 * @returns {Problems | undefined}
 */
export function problemsOf({source, player, answers}, key) {
  if (!source.ask) return recordedProblems(player, source.scenario ?? []);
  /** @type {Record<string, string>} */
  const query = key ? {key} : {};
  const {text, problem} = answers.peek('problems', query);
  /** @type {Problems | undefined} */
  const known = problem ? {objects: [], problem} : text ? JSON.parse(text) : undefined;
  const isOpen = problem !== undefined || known?.objects.some((finding) => !finding.ready);
  answers.refresh('problems', query, isOpen ? RECHECK : Infinity);
  return known;
}

/**
 * @param {Moment} moment
 * @param {Problems | undefined} problems
 * @returns {Content[]}
 */
export function problemList(moment, problems) {
  const {source, player} = moment;
  if (!problems) return [h('p.s-faint', null, 'Examining the cluster …')];
  const entries = entriesOf(problems.objects);
  const when = source.isLive ? 'now' : `at ${spanText((problems.t ?? source.began) - source.began)}`;
  const last = source.isLive ? Infinity : player.index;
  const hasPolicy = [...moment.picture.keys()].some((key) => key.startsWith('networkpolicies/'));
  return [
    problems.problem
      ? h('p.s-alarm', null, 'There is no diagnosis: ' + problems.problem)
      : h('h2', null, `${entries.length > 0 ? 'What is wrong' : 'No problem found'} ${when}`),
    entries.slice(0, SHOWN_ENTRIES).map((entry) => findingCard(moment, entry, last)),
    entries.length > SHOWN_ENTRIES && h('p', null, `${entries.length - SHOWN_ENTRIES} more are not shown.`),
    Boolean(problems.unexamined) && h('p', null, `Not examined: ${counted(problems.unexamined ?? 0, 'more object')}.`),
    hasPolicy && h('p.s-faint', null, POLICY_NOTE),
    source.isLive
      ? [button('ask-again', 'problems{}', 'Examine again'), moment.answers.age('problems', {})]
      : h('p.s-faint', null, 'An entry without a file is made from the recorded objects, without logs or connections.'),
  ];
}

/**
 * Nothing if the object is well.
 * @param {Moment} moment
 * @param {string} key
 */
export function ownFinding(moment, key) {
  const finding = problemsOf(moment, key)?.objects.find((other) => other.key === key && other.causes.length > 0);
  return finding && findingCard(moment, finding, moment.source.isLive ? Infinity : moment.player.index);
}
