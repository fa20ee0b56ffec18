// Starts the playground's engine in Node.js, for the tests and the benchmark. It needs the Node.js of Emscripten.
import fs from 'node:fs';
import path from 'node:path';
import {pathToFileURL} from 'node:url';

import {startModule} from '../../features/playground/page/module.js';

export const ROOT = path.join(import.meta.dirname, '../..');
export const KUBELOOP = process.env.KUBELOOP ?? path.join(ROOT, 'build/bin/kubeloop');
const built = path.join(ROOT, 'build-wasm/bin');
const compiled = new WebAssembly.Module(fs.readFileSync(path.join(built, 'engine.wasm')));

// Returns a function that makes a call, and throws its problem.
export async function startEngine() {
  const send = await startModule(pathToFileURL(path.join(built, 'engine.mjs')).href, compiled);
  return async (call, members) => {
    const {value, problem} = await send({call, ...members});
    if (problem !== undefined) throw new Error(problem);
    return value;
  };
}
