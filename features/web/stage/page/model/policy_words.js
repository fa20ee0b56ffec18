// The rule of a NetworkPolicy in words, from the trait of its card (views/moments/traits.cpp). Pure.
/** @import {Facts} from './types.js' */

/**
 * @param {string} noun
 * @param {Facts} selector
 */
function selected(noun, {matchLabels = {}, matchExpressions = []}) {
  const terms = [
    ...Object.entries(matchLabels).map(([key, value]) => `${key}=${value}`),
    ...matchExpressions.map(
      (/** @type {Facts} */ {key, operator, values}) =>
        `${key} ${operator}` + (values ? ` (${values.join(', ')})` : ''),
    ),
  ];
  return terms.length > 0 ? `${noun} with ${terms.join(' and ')}` : 'all ' + noun;
}

/** @param {Facts} peer */
function peerWords({podSelector, namespaceSelector, ipBlock}) {
  if (ipBlock) return ipBlock.cidr + (ipBlock.except ? ' except ' + ipBlock.except.join(', ') : '');
  const pods = selected('pods', podSelector ?? {});
  if (namespaceSelector) return `${pods} in ${selected('namespaces', namespaceSelector)}`;
  return pods === 'all pods' ? 'all pods in its namespace' : pods;
}

/** @param {Facts} port */
function portWords({protocol = 'TCP', port, endPort}) {
  return protocol + (port ? ' ' + port : '') + (endPort ? '-' + endPort : '');
}

/**
 * "allows {from: [{podSelector: {matchLabels: {role: member}}}]}" -> "allows from pods with role=member". Any other
 * trait stays as it is, and so does a rule that was cut off, because a part of a rule means something else.
 * @param {string} trait
 */
export function policyWords(trait) {
  const rule = /^allows (\{.*\})$/.exec(trait)?.[1];
  if (!rule) return trait;
  const quoted = (/** @type {string} */ word) => (word.endsWith(':') ? `"${word.slice(0, -1)}":` : `"${word}"`);
  try {
    const {from, to, ports} = JSON.parse(rule.replace(/[^\s{}[\],]+/g, quoted));
    const peers = (from ?? to)?.map(peerWords).join(', or ');
    const on = ports?.length ? ', on ' + ports.map(portWords).join(', ') : '';
    return 'allows ' + (peers ? `${from ? 'from' : 'to'} ${peers}` : 'any address') + on;
  } catch {
    return trait;
  }
}
