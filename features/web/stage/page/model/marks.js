// The few words that the picture of the short story puts on an arrow, made from the facts of a moment
// (views/moments/moment.hpp). The caption has the whole sentence. Pure.
/** @import {Facts, Told} from './types.js' */
import {counted, lengthText, shortened} from './words.js';

/**
 * @typedef {object} Mark
 * @property {string} label
 * @property {string} tone act, bad, ok, or idle for what waits or does not happen
 * @property {string} [response] of the API server, to a request that it rejects
 * @property {string} [note] a cause that stays on the object while it is not well
 * @property {string[]} [trail] what stays on the pod for the rest of the story
 */

/** @type {Record<number, string>} */
const CODE_NAMES = {401: 'Unauthorized', 403: 'Forbidden', 409: 'Conflict', 422: 'Invalid', 429: 'Too Many Requests'};

/** @type {Record<string, (facts: Facts) => string>} by the rule */
const RULE_LABELS = {
  'deleted-again': () => 'delete again: no effect',
  'changes-nothing': () => 'patch: no change',
  'no-rollout': () => 'no rollout',
  'rollout-limits': ({most, least}) => `at most ${most}, at least ${least} available`,
  'whole-volume': ({capacity}) => `all ${capacity}`,
  'template-for-new-pods': () => 'no pod is replaced',
  'variables-stay': () => 'no restart: old variables stay',
  'files-follow': () => 'no restart: files follow',
  'sub-path-stays': () => 'no restart: old file stays',
  'tolerates-for-ever': () => 'no eviction',
  'pods-stay': () => 'no eviction: pods stay',
  'no-return': () => 'no pod moves back',
  'all-nodes-down': () => 'no eviction',
  'no-owner': () => 'no owner: not replaced',
  'only-a-mirror': () => 'container keeps running',
  'gated': ({gate, fields}) => 'scheduling gate ' + (gate ?? fields?.[0]?.value),
  'names-its-node': () => 'not asked',
  'stays-terminating': () => 'no kubelet confirms: stays Terminating',
  'crash-back-off': ({seconds}) => 'back off ' + lengthText(seconds),
  'pull-back-off': ({seconds}) => 'back off ' + lengthText(seconds),
  'waits-back-off': ({seconds}) => 'back off ' + lengthText(seconds),
  'toleration': ({seconds}) => `wait ${lengthText(seconds)}, then evict`,
  'waits-rollout': () => 'wait for the new pods',
  'waits-ordinal': ({pod}) => 'wait for ' + pod,
  'drains': () => 'drain',
  'undoes': () => 'rollout undo',
  'node-stops': () => 'power off',
  'node-starts': () => 'power on',
  'kills': ({text}) => 'kill ' + text,
  'starts': ({text}) => 'start ' + text,
  'runs': ({text}) => '$ ' + text,
  'does': ({text}) => text,
  'fault': ({text}) => 'fault: ' + text,
};

/** @param {unknown} value */
function valueText(value) {
  return typeof value === 'string' ? value : JSON.stringify(value).replaceAll('"', '');
}

/**
 * "template.image: nginx:1.26 → nginx:1.27"
 * @param {Facts} change
 */
function changeText({path, from, to, gains}) {
  const field = String(path)
    .replace(/(^|\.)containers\[[^\]]*\]/, '')
    .replace(/\[[^\]/]*\/([^\]]*)\]/, '.$1')
    .split('.')
    .filter((part) => !['', 'spec', 'metadata'].includes(part))
    .join('.');
  if (gains) return `${field} + ${valueText(gains)}`;
  if (to === null || to === undefined) return 'remove ' + field;
  return from === null || typeof to === 'object' ? `${field} = ${valueText(to)}` : `${field}: ${from} → ${to}`;
}

/** @param {Facts} facts */
function changeLabel(facts) {
  const taint = (/** @type {string[]} */ taints) => taints.join(', ').replaceAll('node.kubernetes.io/', '');
  if (facts.cordoned !== undefined) return facts.cordoned ? 'cordon' : 'uncordon';
  if (facts.taints_added?.length) return 'taint ' + taint(facts.taints_added);
  if (facts.taints_removed?.length) return 'remove taint ' + taint(facts.taints_removed);
  if (facts.claim) return 'bind to ' + facts.claim;
  if (facts.was_revision) return `reuse: rev ${facts.was_revision} → rev ${facts.revision}`;
  return facts.changes?.length ? changeText(facts.changes[0]) : 'change';
}

/**
 * The end of a message's first line, where Kubernetes puts the cause; if that is too long, what stands before it.
 * @param {string} message
 */
function causeIn(message = '') {
  const parts = message.split('\n')[0].split(/\s*: /);
  if (parts.length > 1 && parts[parts.length - 1].length > 200) parts.pop();
  let cause = parts.pop() ?? '';
  while (parts.length > 0 && cause.length < 20) cause = parts.pop() + ': ' + cause;
  cause = cause.split('. ')[0];
  return shortened(cause, 200);
}

/**
 * @param {Told} told
 * @returns {Mark}
 */
function kubeletMark({facts: {name, detail, exit_code: code, signal = 'SIGTERM'}, reason, trouble}) {
  const exit = reason.rule === 'out-of-memory' ? 'OOMKilled' : 'exit ' + (reason.code ?? detail);
  /** @type {Record<string, string[]>} */
  const trails = {
    'signalled': code === undefined ? [signal] : [signal, 'exit ' + code],
    'killed': ['SIGKILL'],
    'pre-stop-begins': ['preStop hook'],
    'stopped': [exit],
    'exited': [exit],
    'crashed': [exit],
    'started': ['start'],
    'restarting': ['restart'],
    'replacing': [reason.probe ? `${reason.probe} probe ✕` : 'stop'],
    'probed': [`${detail} probe ✓`],
    'probe-failed': [`${detail} probe ✕`],
  };
  const trail = Object.hasOwn(trails, name) ? trails[name] : undefined;
  return {
    label: trail?.join(' → ') ?? String(name),
    tone: trouble || name === 'replacing' ? 'bad' : 'act',
    note: trail || !trouble ? undefined : causeIn(detail),
    trail,
  };
}

/** @param {Told} told */
function deletionLabel({facts}) {
  if (facts.how === 'finalizer') return 'remove finalizer';
  if (facts.how === 'confirmed') return 'remove';
  return facts.is_eviction ? 'evict' : 'delete';
}

/**
 * @param {Told} told
 * @returns {Mark}
 */
function ruleMark({kind, facts, reason}) {
  const values = kind === 'wait' && reason.rule ? reason : facts;
  const label = RULE_LABELS[values.rule]?.(values) ?? (kind === 'wait' ? 'wait' : kind === 'step' ? '' : 'decide');
  const isIdle = kind !== 'step' && values.rule !== 'rollout-limits';
  const stays = ['gated', 'stays-terminating', 'no-owner'].includes(values.rule);
  return {label, tone: isIdle ? 'idle' : 'act', note: stays ? label : undefined};
}

/** @param {Told} told */
function endpointsLabel({facts}) {
  if (facts.removed?.length) return 'remove ' + counted(facts.removed.length, 'endpoint');
  if (facts.added?.length) return 'add ' + counted(facts.added.length, 'endpoint');
  return facts.unready?.length ? 'endpoint not ready' : 'no pod matches';
}

/**
 * Of some Events, the beginning of the message says more than the reason: which probe, or what has failed.
 * @param {Told} told
 * @returns {Mark}
 */
function eventMark({facts: {why, message = ''}, trouble}) {
  const beginning = message.split(': ')[0];
  return {
    label: why === 'Unhealthy' || why === 'Failed' ? beginning : why,
    tone: trouble ? 'bad' : 'idle',
    note: why === 'Unhealthy' ? beginning : causeIn(message),
  };
}

/** @param {Facts} decision */
function refusalsOf({filtered = []}) {
  return [...new Set(filtered.map((/** @type {Facts} */ one) => one.reason))].join(', ');
}

/** @type {Record<string, (told: Told) => string | Mark>} by the kind of the moment */
const MARKS = {
  'created': ({facts, keys}) =>
    facts.is_mirror ? 'create mirror pod' : keys.length > 1 ? `create ×${keys.length}` : 'create',
  'changed': ({facts}) => changeLabel(facts),
  'scaled': ({facts}) => `scale ${facts.from} → ${facts.to}`,
  'terminating': deletionLabel,
  'removed': deletionLabel,
  'adopted': () => 'adopt',
  'released': () => 'release',
  'bound': ({facts}) => 'bind to ' + facts.node,
  'nominated': ({facts}) => 'nominate ' + facts.node,
  'pod-state': ({facts}) =>
    facts.is_ready
      ? {label: 'Ready', tone: 'ok'}
      : facts.trouble || (facts.phase === 'Running' ? 'not Ready' : facts.phase),
  'condition': ({facts: {type, status, why, is_bad: isBad}}) => {
    const label = type === 'phase' ? status : type === 'Ready' ? 'Ready = ' + status : why || `${type} = ${status}`;
    return {label, tone: isBad ? 'bad' : 'ok', note: isBad && type !== 'Ready' ? label : ''};
  },
  'rolled-out': () => ({label: 'rollout complete', tone: 'ok', note: ''}),
  'endpoints': endpointsLabel,
  'budget-used': () => 'count the eviction',
  'takeover': () => 'becomes the leader',
  'refused': ({facts: {label = 'request', code, message}}) => ({
    label,
    tone: 'bad',
    response: [code, CODE_NAMES[code]].join(' ').trim() + (message ? ': ' + causeIn(message) : ''),
  }),
  'admission': () => 'admission',
  'decision': ({facts}) => 'choose ' + (facts.selected ?? 'a node'),
  'unschedulable': ({facts}) => ({label: 'no node fits', tone: 'bad', note: refusalsOf(facts)}),
  'kubelet': kubeletMark,
  'proxy': ({facts}) => (facts.name === 'lost' ? 'request lost' : `stop using the pod: ${facts.lost} lost`),
  'wait': ruleMark,
  'no-action': ruleMark,
  'step': ruleMark,
  'event': eventMark,
  'summary': () => '↻ this keeps repeating',
  'check': ({facts: {user, may, verbs, on}}) =>
    user ? {label: `${user} ${may ? 'may' : 'may not'} ${verbs} ${on}`, tone: may ? 'ok' : 'bad'} : '',
};

/**
 * @param {Told} told
 * @returns {Mark}
 */
export function markOf(told) {
  const made = MARKS[told.kind]?.(told) ?? '';
  const mark = typeof made === 'string' ? {label: made, tone: told.trouble ? 'bad' : 'act'} : made;
  return {...mark, label: shortened(String(mark.label ?? ''), 200)};
}
