// The Worker of one engine. Its first message has the module, and each further one is a call.
import {startModule} from './module.js';

/** @type {ReturnType<typeof startModule> | undefined} */
let started;

onmessage = async ({data}) => {
  try {
    if (!started) return void (started = startModule(data.loader, data.compiled));
    postMessage(await (await started)(data));
  } catch (error) {
    postMessage({crash: error instanceof Error ? error.message : String(error)});
  }
};
