// Where a Service sends requests, and what has become of a request that the story tells of. Pure.
/** @import {Card, Facts, Picture, Step} from './types.js' */
import {partsOf} from './picture.js';

/**
 * @typedef {object} Request
 * @property {string} from the key of a pod; "" if the client is none of the picture
 * @property {string} to as the client names it: "web:80"
 * @property {string} service its key; "" if `to` names none
 * @property {string} pod the key of the pod that a lost request was sent to
 * @property {string} fate arrives, refused (by a policy), fails or lost
 */

/**
 * The keys of the pods in the Service's EndpointSlices, each with whether it is ready.
 * @param {Picture} picture
 * @param {string} service
 * @returns {Map<string, boolean>}
 */
export function endpointsOf(picture, service) {
  const slices = [...picture.values()].filter((card) => card.service === service);
  const prefix = `pods/${partsOf(service).namespace}/`;
  return new Map(slices.flatMap(({endpoints = []}) => endpoints.map(({pod, ready}) => [prefix + pod, ready])));
}

/**
 * @param {string[]} selector as "app=web"
 * @param {Card} pod
 */
export function hasLabels(selector, pod) {
  return selector.every((label) => pod.labels?.includes(label));
}

/**
 * The NetworkPolicies that may select the pod. One without a selector in its card has expressions, which are not read.
 * @param {Picture} picture
 * @param {string} key of the pod
 */
export function policiesOf(picture, key) {
  const [prefix, pod] = [`networkpolicies/${partsOf(key).namespace}/`, picture.get(key)];
  return [...picture].filter(([other, {selector = []}]) => other.startsWith(prefix) && pod && hasLabels(selector, pod));
}

/**
 * The pod that a check has asked: by its name, or the first running one with the labels.
 * @param {Picture} picture
 * @param {Facts} facts of the check
 */
export function podOfCheck(picture, {about, selector, namespace}) {
  if (about || !selector) return about ?? '';
  const fits = (/** @type {[string, Card]} */ [key, card]) =>
    key.startsWith(`pods/${namespace}/`) &&
    ['ready', 'started'].includes(card.phase ?? '') &&
    hasLabels(selector.split(','), card);
  return (
    [...picture]
      .filter(fits)
      .map(([key]) => key)
      .sort()[0] ?? ''
  );
}

/**
 * @param {Step} step
 * @param {Picture} picture
 * @returns {Request | undefined}
 */
export function requestOf({moment, about = ''}, picture) {
  const facts = moment?.facts ?? {};
  if (moment?.kind === 'proxy' && facts.lost > 0) {
    const [from, pod] = ['pods/' + facts.client, 'pods/' + facts.pod];
    return {
      from: picture.has(from) ? from : '',
      to: partsOf(about).name,
      service: about,
      pod,
      fate: 'lost',
    };
  }
  if (moment?.kind !== 'check' || !facts.to) return undefined;
  const [name, namespace = facts.namespace] = facts.to
    .replace(/^\w+:\/\//, '')
    .split(/[:/]/)[0]
    .split('.');
  const service = `services/${namespace}/${name}`;
  const words = String(facts.because).split(/[\s/,:]+/);
  const isNamed = (/** @type {string} */ key) =>
    key.startsWith('networkpolicies/') && words.includes(partsOf(key).name);
  const isRefused = facts.blocked && [...picture.keys()].some(isNamed);
  return {
    from: podOfCheck(picture, facts),
    to: facts.to,
    service: picture.has(service) ? service : '',
    pod: '',
    fate: isRefused ? 'refused' : facts.blocked ? 'fails' : 'arrives',
  };
}
