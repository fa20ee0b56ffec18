// Loads the labs that a teacher has added to the site: the archives that labs.json lists.
/** @import {Archive} from './types.js' */
import {toBase64} from './parts.js';

const MAX_ARCHIVES = 20;
const MAX_BYTES = 8 << 20; // of all

/** @param {string} name */
async function fetchFile(name) {
  const response = await fetch(name);
  if (!response.ok) throw new Error(`${name} cannot be loaded: HTTP ${response.status}.`);
  return response;
}

/** @returns {Promise<Archive[]>} */
export async function siteArchives() {
  const list = await (await fetchFile('labs.json')).json().catch(() => undefined);
  const names = list?.archives;
  if (!Array.isArray(names) || names.length > MAX_ARCHIVES || !names.every((name) => /^\w[\w.-]*$/.test(name)))
    throw new Error(`labs.json must be {"archives": [...]}, with at most ${MAX_ARCHIVES} names of files beside it.`);
  const archives = [];
  let size = 0;
  for (const name of names) {
    const file = await (await fetchFile(name)).blob();
    if ((size += file.size) > MAX_BYTES) throw new Error('The archives in labs.json may have at most 8 MiB together.');
    archives.push({name, bytes: toBase64(new Uint8Array(await file.arrayBuffer()))});
  }
  return archives;
}
