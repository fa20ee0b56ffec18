// Finds labs by topic. Pure.
/** @import {LabEntry} from './types.js' */

// What kubectl and its users call things for short.
const SHORT_NAMES = new Map(
  Object.entries({
    cm: 'configmap',
    crd: 'customresourcedefinition',
    csr: 'certificatesigningrequest',
    ds: 'daemonset',
    hpa: 'horizontalpodautoscaler',
    netpol: 'networkpolicy',
    pdb: 'poddisruptionbudget',
    psa: 'podsecurity',
    pv: 'persistentvolume',
    pvc: 'persistentvolumeclaim',
    rbac: 'rolebinding',
    sa: 'serviceaccount',
    sts: 'statefulset',
    svc: 'service',
  }),
);
const SYNONYMS = [...SHORT_NAMES].flatMap((pair) => [pair, pair.toReversed()]);
const MOST_MENTIONS = 8; // that count
const HEADING_SCORE = 10;

/**
 * "policies" and "policy" both give "polic".
 * @param {string} word
 */
function stemOf(word) {
  return word.replace(/(?<=.{4})(ies|ing|e?s|y)$|(?<=^.{3})(?<!s)s$/, '');
}

/**
 * Matches the words as one name: "config map" finds "ConfigMap", and "configmaps" finds "config-map".
 * @param {string} name in lower case, only letters and digits
 */
function patternOf(name) {
  const names = [name, ...SYNONYMS.filter(([short]) => stemOf(short) === stemOf(name)).map(([, long]) => long)];
  const spelled = names.map((each) => [...stemOf(each)].join('[ -]?') + (each.length <= 3 ? 's?\\b' : ''));
  return new RegExp(spelled.map((pattern) => (name.length < 7 ? '\\b' : '') + pattern).join('|'), 'gi');
}

/**
 * The labs that mention the words as one name, or else each of them; the best first.
 * @param {LabEntry[]} labs
 * @param {(lab: LabEntry) => string} topicsOf the titles of its domains and objectives
 * @param {string} query
 */
export function searchLabs(labs, topicsOf, query) {
  const words = query.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
  if (words.length === 0) return labs;
  const find = (/** @type {RegExp[]} */ patterns) => {
    const scored = labs.map((lab) => {
      const count = (/** @type {string} */ text, /** @type {RegExp} */ pattern) => text.match(pattern)?.length ?? 0;
      const scores = patterns.map(
        (pattern) =>
          HEADING_SCORE * Math.sign(count(`${lab.id} ${lab.title}`, pattern)) +
          HEADING_SCORE * Math.sign(count(topicsOf(lab), pattern)) +
          Math.min(count(lab.text, pattern), MOST_MENTIONS),
      );
      return {lab, score: scores.includes(0) ? 0 : scores.reduce((sum, score) => sum + score)};
    });
    return scored.filter(({score}) => score > 0).sort((a, b) => b.score - a.score);
  };
  const asName = find([patternOf(words.join(''))]);
  return (asName.length > 0 ? asName : find(words.map(patternOf))).map(({lab}) => lab);
}
