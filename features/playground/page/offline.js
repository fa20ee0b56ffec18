// Installs the service worker, and keeps the files of earlier builds for as long as saved work needs them.
// Announces an update of the site.
import {ENGINE_DIGEST} from './engine.js';
import {actionButton, showNotice} from './notices.js';
import {SITE, listWorks} from './storage.js';

const LOOK_FOR_UPDATE = 3600e3; // ms

/** @param {MessageEvent} message of a service worker that has taken over, with the build that it serves */
function announceUpdate({data: {engine, files}}) {
  const isListed = (/** @type {Element} */ file) =>
    files.includes(file.getAttribute('src') ?? file.getAttribute('href'));
  if (engine === ENGINE_DIGEST && [...document.querySelectorAll('script[src], link[rel=stylesheet]')].every(isListed))
    return;
  const reload = actionButton('Reload', () => location.reload());
  showNotice('update', 'The playground has been updated. Reload the page for the new version.', [reload]);
}

// Browsers have service workers only for HTTPS and localhost.
export async function keepOffline() {
  if (!('serviceWorker' in navigator)) return;
  navigator.serviceWorker.onmessage = announceUpdate;
  const registration = await navigator.serviceWorker.register('service_worker.js');
  // Without a connection, there is no update to announce.
  setInterval(() => registration.update().catch(() => {}), LOOK_FOR_UPDATE);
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
