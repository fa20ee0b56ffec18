// Shows a report that the engine has written, and answers its messages.
/** @import {Place} from './types.js' */
import {download, h} from './parts.js';

/**
 * The frame has no origin, so the report cannot reach the saved work.
 * @param {string} html
 * @param {object} options
 * @param {string} options.title
 * @param {string} options.start the report's URL fragment, such as "step-5" or "embed/play"
 * @param {AbortSignal} options.left
 * @param {string} [options.name] the link to the report, to which it adds its step
 * @param {(fragment: string) => void} [options.moved] is called when the viewer goes to another step or tab
 */
export function reportFrame(html, {title, start, left, name, moved}) {
  const url = URL.createObjectURL(new Blob([html], {type: 'text/html'}));
  const attributes = {src: start ? `${url}#${start}` : url, title, name, sandbox: 'allow-scripts allow-downloads'};
  const frame = /** @type {HTMLIFrameElement} */ (h('iframe.p-report', attributes));
  const take = (/** @type {MessageEvent} */ {source, data}) => {
    if (!source || source !== frame.contentWindow) return;
    if (data?.kubeloop === 'place') moved?.(String(data.place));
    if (data?.kubeloop === 'save') download(String(data.name), html);
  };
  addEventListener('message', take, {signal: left});
  left.addEventListener('abort', () => URL.revokeObjectURL(url));
  return frame;
}

/**
 * Fills the page with the report. The key `at` of the page's address names its step.
 * @param {Place} place
 * @param {string} html
 * @param {string} title
 */
export function showReport(place, html, title) {
  place.left.throwIfAborted();
  const address = () => new URLSearchParams(location.hash.slice(1));
  const moved = (/** @type {string} */ fragment) => {
    const link = address();
    link.set('at', fragment);
    history.replaceState(null, '', '#' + String(link).replaceAll('%2F', '/'));
  };
  const name = location.href.replace(/&at=[^&]*/, '') + '&at=';
  const frame = reportFrame(html, {title, start: address().get('at') ?? '', left: place.left, name, moved});
  frame.onload = () => frame.focus(); // for the keys of its diagram
  place.root.replaceChildren(frame);
}
