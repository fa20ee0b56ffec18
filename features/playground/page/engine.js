// Loads the WebAssembly module, and runs an instance of it in a Worker, which is ended when it crashes or hangs.
/** @import {Archive} from './types.js' */

export const ENGINE_DIGEST = document.querySelector('meta[name=engine]')?.getAttribute('content') ?? '';
export const HAS_JSPI = typeof WebAssembly === 'object' && 'Suspending' in WebAssembly;
const PATIENCE = 60; // seconds, for one call

/** @type {Map<string, Promise<WebAssembly.Module>>} */
const modules = new Map();

/**
 * The large files of the site are compressed, because a plain file server would not do that.
 * @param {string} name
 */
async function unpacked(name) {
  const response = await fetch(name);
  if (!response.ok || !response.body) throw new Error(`The simulation cannot be loaded: HTTP ${response.status}.`);
  return response.body.pipeThrough(new DecompressionStream('gzip'));
}

/**
 * What the engine has written when the site was built, so that the page can show it without the engine.
 * @param {'welcome' | 'scenarios'} name a report in HTML, or a list of ScenarioEntry in JSON
 */
export async function recorded(name) {
  return new Response(await unpacked(`${name}.bin`)).text();
}

/** @param {string} digest */
async function download(digest) {
  const bytes = await unpacked(`engine-${digest}.bin`);
  return WebAssembly.compileStreaming(new Response(bytes, {headers: {'Content-Type': 'application/wasm'}}));
}

/** @param {string} digest */
export function compile(digest) {
  const compiled = modules.get(digest) ?? download(digest);
  modules.set(digest, compiled);
  compiled.catch(() => modules.delete(digest));
  return compiled;
}

/** @param {string} crash what the browser says */
function describeCrash(crash) {
  if (/call stack|recursion|within its stack/i.test(crash))
    return 'The simulation has stopped: the recursion is too deep.';
  if (/memory|alloc|OOM/i.test(crash) && !/out of bounds/.test(crash)) return 'The simulation has run out of memory.';
  return `The simulation has crashed: ${crash}`;
}

export class Engine {
  /** @param {AbortSignal} ending */
  constructor(ending) {
    this.worker = new Worker(`worker-${ENGINE_DIGEST}.js`, {type: 'module'});
    /** @type {Promise<unknown>} */
    this.queue = Promise.resolve();
    this.ending = ending;
    this.hasEnded = false;
    ending.addEventListener('abort', () => this.end());
  }

  /**
   * @param {AbortSignal} ending
   * @param {Archive[]} [archives] with further labs
   * @param {string} [digest]
   */
  static async start(ending, archives = [], digest = ENGINE_DIGEST) {
    const engine = new Engine(ending);
    const compiled = await compile(digest);
    ending.throwIfAborted();
    engine.worker.postMessage({loader: new URL(`engine-${digest}.js`, location.href).href, compiled});
    for (const archive of archives) await engine.call('addArchive', archive);
    return engine;
  }

  end() {
    this.hasEnded = true;
    this.worker.terminate();
  }

  /**
   * Throws an Error with a sentence for the user.
   * @param {string} call
   * @param {object} [members]
   * @returns {Promise<any>}
   */
  call(call, members) {
    const answer = this.queue.then(() => this.send({call, ...members}));
    this.queue = answer.catch(() => {});
    return answer;
  }

  /** @param {object} message */
  send(message) {
    this.ending.throwIfAborted();
    return new Promise((resolve, reject) => {
      // It counts ticks: a timeout would also end when the computer wakes from sleep.
      let seconds = 0;
      const watchdog = setInterval(() => {
        if (this.ending.aborted || ++seconds >= PATIENCE)
          fail(`The simulation has not answered for ${PATIENCE} seconds.`);
      }, 1000);
      const fail = (/** @type {string} */ text) => {
        clearInterval(watchdog);
        this.end();
        reject(new Error(text));
      };
      this.worker.onerror = () => fail('The simulation cannot be started.');
      this.worker.onmessage = ({data: {value, problem, crash}}) => {
        if (crash !== undefined) return fail(describeCrash(crash));
        clearInterval(watchdog);
        if (problem === undefined) resolve(value);
        else reject(new Error(problem));
      };
      this.worker.postMessage(message);
    });
  }
}

/**
 * Makes one call in an engine of its own.
 * @param {AbortSignal} ending
 * @param {Archive[]} archives
 * @param {string} call
 * @param {object} [members]
 */
export async function callOnce(ending, archives, call, members) {
  const engine = await Engine.start(ending, archives);
  try {
    return await engine.call(call, members);
  } finally {
    engine.end();
  }
}
