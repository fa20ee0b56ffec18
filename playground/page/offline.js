// Installs the service worker, and keeps the files of earlier builds for as long as saved work needs them.
import {ENGINE_DIGEST} from './engine.js';
import {SITE, listWorks} from './storage.js';

// Browsers have service workers only for HTTPS and localhost.
export async function keepOffline() {
  if (!('serviceWorker' in navigator)) return;
  await navigator.serviceWorker.register('service_worker.js');
  await navigator.serviceWorker.ready;
  const needed = [ENGINE_DIGEST, ...(await listWorks()).map((work) => work.engine)].map((one) => `${SITE} ${one}`);
  const names = (await caches.keys()).filter((name) => name.startsWith(SITE + ' '));
  // The last one may be that of a newer build than this page.
  for (const name of names.slice(0, -1)) {
    if (!needed.includes(name)) await caches.delete(name);
  }
}

/**
 * The build that continues work which this one has saved.
 * @param {string} digest
 */
export async function engineFor(digest) {
  if (digest === ENGINE_DIGEST || !('caches' in self) || !(await caches.match(`engine-${digest}.bin`)))
    return ENGINE_DIGEST;
  // A forced reload bypasses the service worker.
  if (!navigator.serviceWorker?.controller) throw new Error('To continue this work, reload the page without Shift.');
  return digest;
}
