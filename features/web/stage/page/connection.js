// The requests of the live page to the server of `kubeloop ui`.
/** @import {Answer} from './model/types.js' */

export const TOKEN = new URLSearchParams(location.search).get('token') ?? '';

/**
 * Never fails: what has gone wrong is the `problem` of the answer.
 * @template {Answer} T
 * @param {string} method
 * @param {string} route
 * @param {Record<string, string>} [query]
 * @returns {Promise<Partial<T> & Answer>}
 */
export async function request(method, route, query = {}) {
  const failure = (/** @type {string} */ problem) => /** @type {Partial<T> & Answer} */ ({problem});
  try {
    const response = await fetch(`/${route}?${new URLSearchParams(query)}`, {
      method,
      headers: {Authorization: 'Bearer ' + TOKEN},
    });
    return response.ok ? await response.json() : failure(await response.text());
  } catch {
    return failure('kubeloop ui does not answer. Start it again, and open the URL that it prints.');
  }
}

/** @param {number} milliseconds */
export function pause(milliseconds) {
  return new Promise((done) => setTimeout(done, milliseconds));
}
