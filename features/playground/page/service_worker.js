// Serves the site from the browser's cache when the server cannot be reached. A file with a digest in its name never
// changes, and always comes from the cache. tools/playground_site.mjs fills in SITE_FILES.

/** @type {{engine: string, files: string[]}} */
const {engine, files} = JSON.parse('SITE_FILES');
const CACHE = `kubeloop ${new URL('.', location.href).pathname} ${engine}`;
const SERVER_PATIENCE = 4000; // ms
const scope = /** @type {any} */ (self);

async function install() {
  const cache = await caches.open(CACHE);
  await cache.addAll(files);
  // A mistake in a teacher's list must not keep the site from working offline; the page reports it.
  const listed = await (await cache.match('labs.json'))?.json().catch(() => undefined);
  await Promise.allSettled([listed?.archives ?? []].flat().map((name) => cache.add(name)));
  await scope.skipWaiting();
}

// An open page of another build announces the update.
async function activate() {
  await scope.clients.claim();
  for (const page of await scope.clients.matchAll()) page.postMessage({engine, files});
}

/** @param {Request} request */
async function answer(request) {
  const cache = await caches.open(CACHE);
  const cached = (await cache.match(request, {ignoreSearch: true})) ?? (await caches.match(request));
  if (cached && /-[0-9a-f]{12}\.\w+$/.test(request.url)) return cached;
  try {
    const stopping = new AbortController();
    const timer = cached && setTimeout(() => stopping.abort(), SERVER_PATIENCE);
    const response = await fetch(request.url, {cache: 'no-cache', signal: stopping.signal});
    clearTimeout(timer);
    if (cached && response.status >= 500) return cached;
    // The page itself stays that of this build, whose other files are in the cache.
    const isOwnPage = request.mode === 'navigate' && !request.url.includes('/manual/');
    if (response.ok && !isOwnPage) await cache.put(request, response.clone()).catch(() => {});
    return response.redirected ? new Response(response.body, response) : response;
  } catch (error) {
    if (cached) return cached;
    throw error;
  }
}

scope.oninstall = (/** @type {any} */ event) => event.waitUntil(install());
scope.onactivate = (/** @type {any} */ event) => event.waitUntil(activate());
scope.onfetch = (/** @type {any} */ event) => event.respondWith(answer(event.request));

export {};
