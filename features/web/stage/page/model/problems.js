// What is wrong at a step, and at which step it began. The causes come from the server (stage/problems.hpp). Pure.
/** @import {Card, Cause, Finding, Problems, ScenarioStep, Step} from './types.js' */
/** @import {Player} from './player.js' */
import {cellOf, partsOf} from './picture.js';
import {isAnswerToClient, sideOf} from './route.js';

/**
 * How bad it is: "error", "warning", "waiting" for what may only need time, or "" if nothing is known to be wrong.
 * @param {Finding} finding
 */
export function severityOf({causes}) {
  const real = causes.filter((cause) => cause.rule !== 'not-checked');
  const errors = real.filter((cause) => !cause.warning);
  if (errors.length === 0) return real.length > 0 ? 'warning' : '';
  return errors.every((cause) => cause.rule === 'unfinished' && cause.fields.length === 0) ? 'waiting' : 'error';
}

/**
 * The worst first. An object whose only cause is that of an earlier one is listed under that, as `affected`.
 * @param {Finding[]} findings
 */
export function entriesOf(findings) {
  /** @type {(Finding & Record<'affected', Finding[]>)[]} */
  const entries = [];
  const isWorkload = (/** @type {Finding} */ finding) => !['Node', 'Service', 'Ingress'].includes(finding.kind);
  for (const severity of ['error', 'waiting', 'warning']) {
    for (const finding of findings.filter((other) => !other.owned && severityOf(other) === severity)) {
      const [first, ...others] = finding.causes;
      const tells = (/** @type {Finding} */ entry) =>
        entry.causes[0].cause === first.cause ||
        (!first.remedy && first.cause.endsWith(` ${entry.kind} ${entry.name}`));
      // Two workloads with the same mistake have two fields to correct.
      const same = others.length === 0 && !(isWorkload(finding) && first.fields.length > 0) && entries.find(tells);
      if (same) same.affected.push(finding);
      else entries.push({...finding, affected: []});
    }
  }
  return entries;
}

/**
 * The diagnosis of a recording before its next stop. That of a scenario's step goes first: it has seen the logs, and
 * knows the files.
 * @param {Pick<Player, 'timeline' | 'stops' | 'index'>} player
 * @param {ScenarioStep[]} scenario
 * @returns {Problems}
 */
export function recordedProblems({timeline, stops, index}, scenario) {
  const end = stops[index + 1] ?? timeline.end;
  const place = timeline.steps.findLastIndex((other, number) => number < end && other.problems);
  const step = timeline.steps[place];
  // What only needed time may have had it since.
  const changed = new Set(timeline.steps.slice(place + 1, end).flatMap(({sets}) => Object.keys(sets ?? {})));
  const holds = (/** @type {Finding} */ one) => severityOf(one) !== 'waiting' || !changed.has(one.key ?? '');
  const recorded = (step?.problems?.objects ?? []).filter(holds);
  const diagnosed = scenario.filter((other) => other.findings);
  const told = (diagnosed.find((other) => other.to >= (step?.t ?? 0)) ?? diagnosed.at(-1))?.findings ?? [];
  const isTheEnd = end === timeline.end && diagnosed.at(-1) === scenario.at(-1);
  const isCurrent = (/** @type {Finding} */ {key, causes}) =>
    isTheEnd || recorded.some((other) => other.key === key && other.causes[0].rule === causes[0]?.rule);
  const current = told.filter(isCurrent);
  const objects = [...current, ...recorded.filter(({key}) => !current.some((other) => other.key === key))];
  return {objects, unexamined: step?.problems?.unexamined, t: step?.t};
}

/** @param {Card | null | undefined} card */
export function isNodeDown(card) {
  return card?.kind === 'Node' && !cellOf(card, 'STATUS').startsWith('Ready');
}

/**
 * Whether this step has set the field at fault, or taken away an object that the cause names.
 * @param {Step} step
 * @param {Cause} cause
 */
function isToBlame({kind, about = '', actor = '', diff = '', sets}, {rule, cause, fields}) {
  const isNamed = () => cause.split(/[\s,;:"=]+/).includes(partsOf(about).name);
  if (rule === 'node-unavailable' && about.startsWith('nodes/') && kind === 'remark' && sets) return isNamed();
  if (kind !== 'write' || sideOf(actor).side !== 'client') return false;
  if (sets?.[about] === null) return ['missing-object', 'empty-selector'].includes(rule) && isNamed();
  // A diff has only the changed fields, and those around them.
  const isInDiff = (/** @type {string} */ name) => diff.includes(` ${name}:`);
  return fields.some(
    ({key, field}) =>
      key === about &&
      field
        .match(/[A-Za-z]\w*/g)
        ?.slice(-2)
        .every(isInDiff),
  );
}

/**
 * The index of the stop at which the problem began; -1 if the page no longer has it.
 * @param {Pick<Player, 'timeline' | 'stops'>} player
 * @param {Finding} finding
 * @param {number} last the index of a stop at which the problem exists
 */
export function beginningOf({timeline, stops}, {key, name, causes: [cause]}, last) {
  const latest = (/** @type {(step: Step) => unknown} */ fits) =>
    stops.findLastIndex((number, index) => index <= last && fits(timeline.at(number) ?? {t: 0, kind: ''}));
  const keys = [key, ...cause.fields.map((field) => field.key)];
  const isAbout = (/** @type {Step} */ step) => step.about !== undefined && keys.includes(step.about);
  const guesses = [
    (/** @type {Step} */ step) => isToBlame(step, cause),
    (/** @type {Step} */ step) => isAbout(step) && isNodeDown(step.sets?.[step.about ?? '']),
    (/** @type {Step} */ step) => isAbout(step) && isAnswerToClient(step),
    (/** @type {Step} */ step) => isAbout(step) && step.label?.startsWith('create'),
    // A rejected create has no key.
    (/** @type {Step} */ step) => step.kind === 'refusal' && [step.text, step.facts].join().includes(name),
  ];
  return guesses.reduce((found, fits) => (found >= 0 ? found : latest(fits)), -1);
}
