// The editor alone, for vim_test.py, which plays the part of the engine.
import {answerEditor, openEditor} from '../../features/playground/page/editor.js';
import {NAMED_KEYS} from '../../features/playground/page/vim/keys.js';
import {REGISTERS} from '../../features/playground/page/vim/vim.js';

const root = document.querySelector('.p-editor');
const settled = () => new Promise((done) => setTimeout(done));
let state;
let remove = () => {};

// Returns what the editor has sent since the last call.
async function news() {
  await settled();
  const message = root.querySelector('.cm-vim-panel [role=status]')?.textContent;
  return {...state, sent: state.sent.splice(0), message};
}

function eventOf(key) {
  const named = [...NAMED_KEYS].find(([, character]) => character === key)?.[0];
  if (named || key >= ' ') return {key: named ?? key};
  return {key: String.fromCharCode(key.charCodeAt(0) + 96), ctrlKey: true};
}

window.editor = {
  news,
  async open(request, draft) {
    remove();
    REGISTERS.clear();
    state = {sent: [], isOpen: true};
    remove = openEditor(root, {
      title: request.name,
      text: draft ?? request.text,
      suggestsVim: true,
      saving: 'Save and close',
      request,
      send: (text) => state.sent.push(text),
      changed: (text) => (state.draft = text),
      done: (result) => Object.assign(state, {isOpen: false, result}),
    });
    while (!root.querySelector('.cm-vim-panel')) await settled();
    return news();
  },
  press(keys) {
    for (const key of keys)
      document.activeElement.dispatchEvent(new KeyboardEvent('keydown', {...eventOf(key), cancelable: true}));
    return news();
  },
  answer(request) {
    if (!answerEditor(root, request)) throw new Error('the editor did not wait for a request');
    return news();
  },
};
