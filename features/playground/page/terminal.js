// The terminal on the page.
import {FitAddon} from '@xterm/addon-fit';
import {Terminal} from '@xterm/xterm';

import {showMessage} from './parts.js';

const MAX_PASTE = 1 << 20; // characters

/**
 * @param {HTMLElement} root
 * @param {AbortSignal} ending
 * @param {(kind: 'keys' | 'size', value: unknown) => void} send
 */
export function openTerminal(root, ending, send) {
  const terminal = new Terminal({
    fontFamily: getComputedStyle(root).getPropertyValue('--mono'),
    fontSize: innerWidth >= 1800 ? 16 : 14,
    scrollback: 5000,
    theme: {background: '#11151e', foreground: '#e6e9f0', cursor: '#aebbff'},
    linkHandler: {activate: () => {}}, // what a pod prints must not open pages
  });
  const fitting = new FitAddon();
  terminal.loadAddon(fitting);
  terminal.open(root);
  terminal.onData((keys) =>
    keys.length > MAX_PASTE ? showMessage('At most 1 MiB can be pasted at once.') : send('keys', keys),
  );
  terminal.onResize(({cols, rows}) => send('size', [cols, rows]));
  // The browser handles these: Ctrl-V pastes, and Ctrl-C copies if there is a selection.
  terminal.attachCustomKeyEventHandler(
    ({ctrlKey, key}) => !(ctrlKey && (key === 'v' || (key === 'c' && terminal.hasSelection()))),
  );
  // If xterm.js shrinks while it is off the screen, it scrolls up, hides the prompt and stops following the output.
  let isOnScreen = true;
  const fit = () => isOnScreen && root.clientHeight > 0 && fitting.fit();
  const sizes = new ResizeObserver(fit);
  const visibility = new IntersectionObserver((entries) => {
    isOnScreen = entries[entries.length - 1].isIntersecting;
    fit();
  });
  sizes.observe(root);
  visibility.observe(root);
  ending.addEventListener('abort', () => {
    sizes.disconnect();
    visibility.disconnect();
    terminal.dispose();
  });
  return terminal;
}
