// What the page says about its storage: export and import, the risk that the browser deletes it, and work that an
// earlier version has saved.
/** @import {WorkHead} from './types.js' */
import {ENGINE_DIGEST} from './engine.js';
import {actionButton, showNotice} from './notices.js';
import {download, h, showMessage} from './parts.js';
import {deleteWork, storageEvents} from './storage.js';
import {exportedText, importFile} from './work_file.js';

const MAY_DELETE =
  'This browser may delete your work: when space is short, with a private window, or after a week in Safari.';
const CONFLICT =
  'The file and this browser have different work in these clusters. ' +
  "OK takes the file's. Cancel keeps this browser's, and imports the rest.";

let hasClosedWarning = false;
/** @type {Promise<boolean> | undefined} Firefox asks the user, so the page asks only once */
let isPersistent;

function exportButton() {
  const name = () => `kubeloop-work-${new Date().toLocaleDateString('sv')}.json`; // Swedish dates are 2027-01-31
  return actionButton('Export all work', async () => download(name(), await exportedText()));
}

storageEvents.addEventListener('restored', () => {
  const text =
    'The browser has cleared its storage. What you have opened in this tab is saved again; the rest is gone.';
  showNotice('cleared', text, [exportButton()]);
});

/**
 * Asks for persistent storage, and warns if the browser declines. Call it once there is work to lose.
 * @param {AbortSignal} left
 */
export async function protectWork(left) {
  // Without HTTPS, there is no navigator.storage.
  isPersistent ??= navigator.storage?.persist?.().catch(() => false) ?? Promise.resolve(false);
  if ((await isPersistent) || hasClosedWarning || left.aborted) return;
  const notice = showNotice('persistence', MAY_DELETE, [exportButton()], () => (hasClosedWarning = true));
  left.addEventListener('abort', () => notice.remove());
}

/**
 * Says if the work runs on an earlier version.
 * @param {WorkHead} head
 * @param {AbortSignal} left
 */
export function announceOldVersion(head, left) {
  if (head.engine === ENGINE_DIGEST || left.aborted) return;
  const restart = actionButton('Start again with the new version', async () => {
    if (!confirm('Delete this cluster and your files, and begin again?')) return;
    await deleteWork(head.key);
    location.reload();
  });
  const text = 'The playground has been updated. This work continues with the version that saved it.';
  const notice = showNotice('version', text, head.task ? [] : [restart]);
  left.addEventListener('abort', () => notice.remove());
}

/**
 * The buttons for export and import. The element can be mounted anywhere.
 * @param {boolean} hasWork without any, it only offers the import
 * @param {() => unknown} imported is called when the saved work has changed
 */
export function savedWorkSection(hasWork, imported) {
  const input = /** @type {HTMLInputElement} */ (h('input', {type: 'file', accept: '.json', hidden: true}));
  input.onchange = async () => {
    const [file] = input.files ?? [];
    input.value = '';
    if (!file) return;
    try {
      const {count, leftOut} = await importFile(file, (titles) => confirm([CONFLICT, ...titles].join('\n')));
      showMessage('');
      await imported();
      const text = `Imported ${file.name}: its progress, and ${count} cluster${count === 1 ? '' : 's'}.`;
      showNotice('imported', [text, ...leftOut].join(' '), []);
    } catch (error) {
      const {message, name} = /** @type {Error} */ (error);
      showMessage(`${file.name} was not imported: ${message || name}.`);
    }
  };
  const importButton = actionButton('Import a file', () => input.click());
  if (!hasWork) return h('p.p-saved-work', null, 'Have you exported work from another browser? ', importButton, input);
  const warning = h('span', null, ' ' + MAY_DELETE);
  void navigator.storage?.persisted?.().then((isGranted) => (warning.hidden = isGranted));
  return h(
    'section.p-saved-work',
    null,
    h('h2', null, 'Keep your work'),
    h('p', null, 'Your work is saved only here. One exported file holds all clusters and your progress.', warning),
    h('p.s-buttons', null, exportButton(), importButton, input),
  );
}
