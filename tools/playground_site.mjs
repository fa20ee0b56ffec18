// Puts the site of the playground together, for tools/playground: the engine, the bundled page, the recorded
// scenarios, the manual, the service worker and the notices.
// usage: node tools/playground_site.mjs FOLDER_OF_THE_ENGINE CACHE OUTPUT
import {execFileSync} from 'node:child_process';
import {createHash} from 'node:crypto';
import fs from 'node:fs';
import {createRequire} from 'node:module';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import {gzipSync} from 'node:zlib';

import {startModule} from '../features/playground/page/module.js';
import {OTHER_TOPIC, TOPICS} from '../features/playground/page/topics.js';

const [built, cache, output] = process.argv.slice(2);
const checkout = path.join(import.meta.dirname, '..');
const page = path.join(checkout, 'features/playground/page');
const esbuild = createRequire(page + '/')('esbuild');
const read = (...parts) => fs.readFileSync(path.join(...parts), 'utf8');
const filesIn = (folder) =>
  fs
    .readdirSync(folder)
    .sort()
    .map((name) => path.join(folder, name));

function digestOf(...contents) {
  return contents
    .reduce((hash, one) => hash.update(one), createHash('sha256'))
    .digest('hex')
    .slice(0, 12);
}

function bundle(name) {
  const options = {entryPoints: [path.join(page, name)], bundle: true, minify: true, format: 'esm', write: false};
  return esbuild.buildSync(options).outputFiles[0].text;
}

function styles() {
  const views = path.join(checkout, 'features/web');
  const xterm = path.join(checkout, 'features/playground/node_modules/@xterm/xterm/css/xterm.css');
  const files = [views + '/report/page/page.css', ...filesIn(views + '/stage/page/style'), xterm, page + '/style.css'];
  files.push(page + '/saved_work.css');
  return files.map((file) => read(file)).join('\n');
}

function notices() {
  const locked = Object.entries(JSON.parse(read(checkout, 'features/playground/package-lock.json')).packages);
  const ofPackages = locked
    .filter(([folder, about]) => folder && !about.dev)
    .map(([folder]) => {
      const licence = filesIn(path.join(checkout, 'features/playground', folder)).find((file) =>
        /\/licen[cs]e[^/]*$/i.test(file),
      );
      return [folder.replace('node_modules/', ''), read(licence)];
    });
  const emscripten = filesIn(cache + '/emscripten/lib').find((folder) => /\/emscripten-[\d.]+$/.test(folder));
  const runtime = ['LICENSE', 'system/lib/libc/musl/COPYRIGHT', 'system/lib/libcxx/LICENSE.TXT'];
  const python = path.join(filesIn(cache + '/mkdocs/lib')[0], 'site-packages');
  const theme = filesIn(python).find((folder) => /\/mkdocs_material-[\d.]+dist-info$/.test(folder));
  return [
    ['Material for MkDocs', read(theme, 'licenses/LICENSE')],
    ...ofPackages,
    ...filesIn(cache + '/wasm-libraries/notices').map((file) => [path.basename(file), read(file)]),
    ...runtime.map((file) => ['Emscripten: ' + file, read(emscripten, file)]),
  ]
    .map(([name, text]) => `======== ${name}\n\n${text}\n`)
    .join('\n');
}

/** @param {Buffer} wasm */
async function startEngine(wasm) {
  const send = await startModule(pathToFileURL(path.join(built, 'engine.mjs')).href, new WebAssembly.Module(wasm));
  return async (/** @type {object} */ call) => {
    const {value, problem} = await send(call);
    if (problem) throw new Error(problem);
    return value;
  };
}

/**
 * The scenario as one text for the editor, with the manifest that a step reads from a file.
 * @param {string} file in the source tree
 */
function editableText(file) {
  const inlined = (/** @type {string} */ _, /** @type {string} */ indent, /** @type {string} */ name) => {
    const manifest = read(checkout, path.dirname(file), name).trimEnd();
    return `${indent}- apply:\n${manifest.replace(/^/gm, indent + '    ')}`;
  };
  return read(checkout, file)
    .replace(/^# yaml-language-server.*\n/, '')
    .replace(/^( *)- apply: \{file: ([\w.-]+)\}$/gm, inlined);
}

/**
 * @param {{name: string, question: string, path: string}[]} scenarios
 * @returns {import('../features/playground/page/types.js').ScenarioEntry[]}
 */
function byTopic(scenarios) {
  const topics = new Map(
    Object.entries(TOPICS).flatMap(([topic, all]) => all.split(/\s+/).map((name) => [name, topic])));
  return [...new Set([...topics.keys(), ...scenarios.map(({name}) => name)])].map((name) => {
    const scenario = scenarios.find((each) => each.name === name);
    if (!scenario) throw new Error(`page/topics.js names ${name}, which is no scenario in virtual time`);
    const topic = topics.get(name) ?? OTHER_TOPIC;
    return {name, topic, question: scenario.question, text: editableText(scenario.path)};
  });
}

/** @param {string} directory */
function buildManual(directory) {
  const options = ['build', '--quiet', '--no-directory-urls', '--site-dir', path.resolve(directory)];
  const env = {...process.env, KUBELOOP_PLAYGROUND_LINK: '../'};
  execFileSync(path.join(checkout, 'tools/manual_site'), options, {env, stdio: 'inherit'});
}

// Reports are shown in frames, which inherit this policy; so it has the hash of their script. xterm.js and CodeMirror
// write style elements, but no style can load anything.
function policy(report) {
  const [script] = /'sha256-[^']+'/.exec(/script-src [^;"]*/.exec(report.replaceAll('&#39;', "'"))[0]);
  return (
    `default-src 'none'; script-src 'self' 'wasm-unsafe-eval' ${script}; style-src 'self' 'unsafe-inline'; ` +
    "img-src 'self' data:; connect-src 'self'; worker-src 'self'; frame-src blob:; base-uri 'none'; form-action 'none'"
  );
}

const wasm = fs.readFileSync(path.join(built, 'engine.wasm'));
const loader = esbuild.transformSync(read(built, 'engine.mjs'), {minify: true}).code;
const [worker, script, style] = [bundle('worker.js'), bundle('main.js'), styles()];
const engine = digestOf(wasm, loader, worker);
const call = await startEngine(wasm);
const scenarios = await call({call: 'scenarios'});
const lessons = scenarios.filter(({isLesson}) => isLesson).map(({name}) => name);
const recordings = await call({call: 'runScenarios', names: ['pod-creation', ...lessons]});
const values = {
  address: process.env.KUBELOOP_PLAYGROUND_URL?.replace(/([^/])$/, '$1/') ?? '',
  engine,
  policy: policy(recordings),
  script: `page-${digestOf(script)}.js`,
  style: `page-${digestOf(style)}.css`,
};
const site = {
  'index.html': read(page, 'index.html').replace(/\{\{(\w+)\}\}/g, (whole, name) => values[name]),
  'icon.svg': read(checkout, 'docs/images/icon.svg'),
  'welcome.bin': gzipSync(await call({call: 'runScenarios', names: ['pod-creation']})),
  'scenarios.bin': gzipSync(JSON.stringify(byTopic(scenarios))),
  'labs.json': '{"archives": []}\n',
  [values.script]: script,
  [values.style]: style,
  [`worker-${engine}.js`]: worker,
  [`engine-${engine}.js`]: loader,
  [`engine-${engine}.bin`]: execFileSync('libdeflate-gzip', ['-12'], {input: wasm, maxBuffer: wasm.length}),
};
const kept = JSON.stringify({engine, files: ['./', ...Object.keys(site)]});
site['service_worker.js'] = read(page, 'service_worker.js')
  .replace("'SITE_FILES'", `'${kept}'`)
  .replace('export {};', '');
// Like the manual, these are loaded only when they are opened.
site['recordings.html'] = recordings;
site['notices.txt'] = notices();

fs.rmSync(output, {recursive: true, force: true});
fs.mkdirSync(output, {recursive: true});
for (const [name, content] of Object.entries(site)) fs.writeFileSync(path.join(output, name), content);
buildManual(path.join(output, 'manual'));
const compressed = Object.values(site).reduce((sum, content) => sum + gzipSync(content).length, 0);
const megabytes = (compressed / 1e6).toFixed(1);
console.log(`${output}: the manual and ${Object.keys(site).length} files, ${megabytes} MB with gzip`);
