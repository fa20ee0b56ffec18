// The menu "Share" of a report: it saves the present step, and writes the code that embeds the story in an article.
/** @import {Stage} from '../view/stage.js' */
import {h, section} from '../view/elements.js';
import {placeText} from './place.js';
import {fileStem, saveStep} from './saving.js';
import {Viewing} from './viewing.js';

// On a phone, the parts of the cluster stand below one another, so the frame is taller there.
const FRAME_STYLE =
  'width: 100%; height: clamp(540px, 1000px - 64vw, 750px); border: 1px solid #8886; box-sizing: border-box';

/**
 * @param {string} address
 * @param {string} title
 */
function embeddingCode(address, title) {
  const escaped = (/** @type {string} */ text) => text.replace(/[&"<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  const attributes = Object.entries({src: address, title, width: '720', height: '540', style: FRAME_STYLE});
  return `<iframe ${attributes.map(([name, value]) => `${name}="${escaped(value)}"`).join(' ')}></iframe>`;
}

/**
 * How an article can refer to this report, and what its author has to do for that.
 * @param {string} title
 */
function whereItIs(title) {
  const {protocol, origin, pathname, search} = location;
  const name = protocol === 'file:' ? pathname.slice(pathname.lastIndexOf('/') + 1) : fileStem(title) + '.html';
  if (protocol === 'file:') return {address: name, advice: 'Put this report beside the article, on any static site.'};
  if (protocol === 'blob:') return {address: name, advice: 'Save the report, and put it beside the article.'};
  // `kubeloop run --ui` serves it only for a while, and only with the token.
  if (search.includes('token='))
    return {address: name, advice: `Write the report with --report html=${name}, and put it beside the article.`};
  return {address: origin + pathname, advice: ''};
}

/**
 * @param {Viewing} viewing
 * @param {string} prefix of the fragments of this run
 */
function embeddingSection(viewing, prefix) {
  const {source, player} = viewing.stage;
  const count = player.stops.length;
  const {address, advice} = whereItIs(source.title);
  const [from, to] = [1, count].map(
    (value) => /** @type {HTMLInputElement} */ (h('input', {type: 'number', min: 1, max: count, value})),
  );
  const code = /** @type {HTMLTextAreaElement} */ (h('textarea', {'readonly': true, 'rows': 6, 'aria-label': 'Code'}));
  const status = h('span.s-faint', {role: 'status'});
  const write = () => {
    const [step, lastStep] = [from.valueAsNumber || 1, to.valueAsNumber || count]
      .map((number) => Math.max(1, Math.min(count, Math.round(number))))
      .sort((a, b) => a - b);
    const range = step === 1 && lastStep === count ? {step: undefined} : {step, lastStep};
    const place = placeText({...viewing.place, isEmbedded: true, ...range});
    code.value = embeddingCode(`${address}#${prefix}${place}`, source.title);
    status.textContent = '';
  };
  const copy = () => copyField(code, status);
  // A blob: page cannot read its own text, but the page that has made it has it.
  const save = () => parent.postMessage({kubeloop: 'save', name: address}, '*');
  write();
  return section(
    'The story, in an article',
    h('p.s-range', {oninput: write}, h('label', null, 'From step ', from), h('label', null, 'to ', to)),
    code,
    advice && h('p.s-faint', null, advice),
    h(
      'p.s-buttons',
      null,
      h('button.s-button', {'data-share': 'copy', 'onclick': copy}, 'Copy the code'),
      location.protocol === 'blob:' &&
        h('button.s-button', {'data-share': 'report', 'onclick': save}, 'Save the report'),
      status,
    ),
  );
}

/**
 * Unlike navigator.clipboard, this also works in a sandboxed frame and without TLS.
 * @param {HTMLTextAreaElement} field
 * @param {HTMLElement} status
 */
function copyField(field, status) {
  field.select();
  status.textContent = document.execCommand('copy') ? 'Copied.' : 'It is selected. Copy it with the keyboard.';
}

/**
 * A blob: page has no address of its own. The playground names its frame after the link to it.
 * @param {string} place
 */
function linkSection(place) {
  const start = location.protocol === 'blob:' ? window.name : location.href.split('#')[0] + '#';
  const link = h('textarea', {'readonly': true, 'rows': 1, 'aria-label': 'Link'}, start + place);
  const status = h('span.s-faint', {role: 'status'});
  const onclick = () => copyField(/** @type {HTMLTextAreaElement} */ (link), status);
  const copy = h('button.s-button', {'data-share': 'link', onclick}, 'Copy link');
  return start ? [section('This step, as a link', link, h('p.s-buttons', null, copy, status))] : [];
}

/** @param {Stage} stage */
function savingSection(stage) {
  const problem = h('p.s-alarm', {role: 'alert'});
  const saveAs = (/** @type {'svg' | 'png'} */ format) => {
    const onclick = () =>
      saveStep(stage, format).catch((error) => (problem.textContent = 'Not saved: ' + error.message));
    return h('button.s-button', {'data-share': format, onclick}, 'Save as ' + format.toUpperCase());
  };
  return section('This step, for a slide', h('p.s-buttons', null, saveAs('svg'), saveAs('png')), problem);
}

/**
 * Connects a stage to the URL, and makes its menu.
 * @param {Stage} stage
 * @param {string} prefix of the fragments of this run: "" or "run-2/"
 * @param {(place: string) => void} onMoved
 */
export function share(stage, prefix, onMoved) {
  const viewing = new Viewing(stage, (place) => onMoved(prefix + place));
  // Keys that are typed here are not meant for the stage.
  const menu = h('div.s-share', {id: 'share', popover: true, onkeydown: (event) => event.stopPropagation()});
  menu.addEventListener('beforetoggle', () => {
    if (menu.matches(':popover-open')) return;
    stage.run('go', String(stage.player.index));
    const link = linkSection(prefix + placeText(viewing.place));
    menu.replaceChildren(savingSection(stage), embeddingSection(viewing, prefix), ...link);
  });
  return {viewing, elements: [h('button.s-button', {popovertarget: 'share'}, 'Share'), menu]};
}
