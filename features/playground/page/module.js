// Starts an instance of the WebAssembly module, in a Worker or in Node.js.

/**
 * Returns the function that makes a call (../engine/calls.hpp). Calls must not overlap. After one has thrown,
 * the instance is broken.
 * @param {string} loader the URL of the script that Emscripten has written
 * @param {WebAssembly.Module} compiled
 * @returns {Promise<(call: object) => Promise<{value?: any, problem?: string}>>}
 */
export async function startModule(loader, compiled) {
  const {default: create} = await import(loader);
  let lastLine = '';
  const keep = (/** @type {string} */ line) => (lastLine = line.startsWith('Aborted(') ? lastLine : line);
  const instance = await new Promise((started, failed) => {
    create({
      print: keep,
      printErr: keep,
      instantiateWasm: (/** @type {WebAssembly.Imports} */ imports, /** @type {Function} */ done) =>
        void WebAssembly.instantiate(compiled, imports).then((made) => done(made, compiled), failed),
    }).then(started, failed);
  });
  return async (call) => {
    instance.call = new TextEncoder().encode(JSON.stringify(call));
    try {
      await instance._serve_call();
    } catch (error) {
      throw new Error(`${error} ${lastLine}`.trim(), {cause: error});
    }
    return JSON.parse(instance.answer);
  };
}
