// Gives random commands to the playground's Vim and to the real one, and compares the files and the cursors. A sequence
// in which the playground refuses a command is not compared. usage: node vim_random_test.mjs [COUNT [FIRST_SEED]]
import assert from 'node:assert/strict';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {fileURLToPath} from 'node:url';

import {REGISTERS, Vim} from '../../features/playground/page/vim/vim.js';

const [count = 300, firstSeed = 1] = process.argv.slice(2).map(Number);
const MAX_SHOWN = 40; // differences
const TEXT = `kind: Pod
metadata:
  name: web-1
  labels: {app: web, tier: "front end"}

spec:
  containers:
  - name: Web
    image: nginx:1.27
    args: ["-c", "sleep 10"]
 x
    ports:
    - containerPort: 80

  # the end.
`;
const words = (/** @type {string} */ text) => text.split(/[ \n]+/).map((word) => word.replaceAll('·', ' '));
const MOTIONS =
  words(`h l j k j k 2j 3j 2k 4l w w b e W B E 2w 3w 2e 2b ge 0 ^ $ 2$ gg G 4G 9G 12G + - \r { } % f: t: fe
  Fa Ta 2fe ; , /name\r /e\r ?a\r /\\d\\+\r n N * # 5| 'a \`a`);
const OBJECTS = words('iw aw iW aW 2aw i" a" i{ a{ i[ a[ ip ap');
const TYPED = words('k:·1 ·· #· 1\r2 \r \t1 12\b3 \b\b ·1·2\x17 1\x15 \x141 \x04');
const SIMPLE = words(`x 3x X D J 3J gJ dd 2dd yy 3yy Y p P 2p >> 3>> << 2<< ~ 4~ r1 2r1 r\r u u \x12 . . 2. \x01 5\x18
  ma "ayy "Ayy "ap "_dd "0p "1p gUU & gvd`);
const RANGES = ['', '', '%', '3', '2,4', '.,+2', '.,$', '$', '/image/', '6;+1', "'<,'>"];
const EX = words(`d y d·2 t. t0 t$ m0 m$ m+1 m-2 j j! > >> < pu pu! s/e/E/ s/e/E/g s/^/#·/ s/^··// s/$/;/ s/·*$//
  s/\\(\\w\\+\\):·\\(.*\\)/\\2=\\1/ s/\\v(a|e)+/<&>/g s/:·/:\\r/ s/web/\\u&/gi s/x*/-/g s/\\<./\\U&/g s//1/ g/name/d
  v/:/d g/^$/d g/-/m0 g/e$/t. g/a/s/e/1/ g/:$/j g/name/norm·A1 norm·I#· norm·wD sort sort! sort·u sort·n
  retab retab!·4`);
const SETTINGS = words('ai ai sw=4 sw=3 noet ts=4 sts=4 paste nopaste ic');

/** @param {number} seed */
function sequenceOf(seed) {
  const random = () => ((seed = (Math.imul(seed ^ (seed >>> 15), 2246822507) + 1013904223) >>> 0) >>> 8) / 2 ** 24;
  const pick = (/** @type {any[]} */ choices) => choices[Math.floor(random() * choices.length)];
  const visual = () => pick(['v', 'V', '\x16']) + pick(MOTIONS) + pick(['', 'j', 'o', pick(MOTIONS)]);
  const commands = [
    () => pick(MOTIONS),
    () => pick(MOTIONS),
    () => pick(SIMPLE),
    () => pick(SIMPLE),
    () => pick(words('d d y > < gU g~ 2d')) + pick(pick([MOTIONS, OBJECTS])),
    () => 'c' + pick(pick([MOTIONS, OBJECTS])) + pick(TYPED),
    () => pick(words('i a I A o O s S C cc R 2i 2o')) + pick(TYPED),
    () => visual() + pick(words('d x y > < 2> U ~ J r1 p D Y c1 C1 S1')),
    () => `\x16${pick(['j', '3j', '2k', '2jl', 'j$'])}${pick(['I', 'A', 'c'])}${pick(['#', '  '])}`,
    () => `v${pick(OBJECTS)}${pick(['d', 'y'])}`,
    () => `:${pick(RANGES)}${pick(EX)}\r`,
    () => `:set ${pick(SETTINGS)}\r`,
    () => `qq${pick(SIMPLE)}${pick(MOTIONS)}q${pick(['@q', '3@q'])}`,
  ];
  random();
  const first = `${1 + Math.floor(random() * 15)}G${pick(['', 'w', '$', '0', 'ee'])}`;
  return [first, ...Array.from({length: 5}, () => pick(commands)())];
}

/** @param {string[]} commands */
function keysOf(commands) {
  return '"ayy"1yyyy' + commands.join('\x1b') + '\x1b\x1bi@\x1b:wq\r';
}

/**
 * Undefined if it has refused a command.
 * @param {string} keys
 */
function ourText(keys) {
  REGISTERS.clear();
  let hasScrolled = false; // how far depends on the window
  const host = {
    path: 'f',
    write() {},
    quit() {},
    draw() {},
    scroll() {},
    pageLines: () => Number((hasScrolled = true)),
  };
  const vim = new Vim(TEXT, TEXT, host);
  for (const key of keys) {
    vim.feed(key);
    if (hasScrolled || /not simulated|only the first line|Backwards/.test(vim.error)) return undefined;
  }
  return vim.text;
}

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'kubeloop-vim-'));
process.on('exit', () => fs.rmSync(directory, {recursive: true}));

/** @param {string} keys */
async function realText(keys) {
  fs.writeFileSync(path.join(directory, 'f'), TEXT);
  fs.writeFileSync(path.join(directory, 'keys'), keys);
  const vimrc = fileURLToPath(new URL('real.vimrc', import.meta.url));
  const options = [
    '-u',
    vimrc,
    '--noplugin',
    '--not-a-term',
    '-c',
    'call feedkeys(readfile("keys", "b")[0], "t")',
    'f',
  ];
  // Vim ends at once if its input does.
  await once(spawn('vim', options, {cwd: directory, stdio: ['pipe', 'ignore', 'ignore'], timeout: 30e3}), 'exit');
  return fs.readFileSync(path.join(directory, 'f'), 'utf8');
}

/** @param {string[]} commands */
async function differs(commands) {
  const ours = ourText(keysOf(commands));
  return ours !== undefined && ours !== (await realText(keysOf(commands)));
}

let [compared, different] = [0, 0];
for (let seed = firstSeed; seed < firstSeed + count && different < MAX_SHOWN; ++seed) {
  let commands = sequenceOf(seed);
  if (ourText(keysOf(commands)) !== undefined) ++compared;
  if (!(await differs(commands))) continue;
  ++different;
  for (let at = commands.length - 1; at >= 0; --at) {
    const fewer = commands.filter((_, index) => index !== at);
    if (await differs(fewer)) commands = fewer;
  }
  const [ours, real] = [ourText(keysOf(commands)), await realText(keysOf(commands))].map((text) =>
    String(text).split('\n'),
  );
  const at = ours.findIndex((line, index) => line !== real[index]);
  const [shownOurs, shownReal] = [ours, real].map((lines) => JSON.stringify(lines.slice(at, at + 2)));
  console.log(`seed ${seed}: ${JSON.stringify(commands)}\n  line ${at + 1}: ${shownOurs}, but Vim has ${shownReal}`);
}
console.log(
  `${count} sequences: ${count - compared} refused, ${compared - different} as in Vim, ${different} different`,
);
assert.equal(different, 0);
assert.ok(compared > count * 0.8, 'too many are refused');
