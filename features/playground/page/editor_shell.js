// Runs commands through the `vi` that has opened the editor. libs/os/terminal/edit_message.hpp describes the messages.
/** @import {EditRequest} from './types.js' */
import {shellQuoted} from './vim/ex_files.js';

const MAX_COMMAND = 256 << 10; // bytes; the simulated bash needs a hundred times as much memory for a script
const COMMAND_MARK = '\0!';

/** @param {string} command */
function isPossible(command) {
  return new Blob([command]).size <= MAX_COMMAND && !command.includes('\0');
}

export class EditorShell {
  /**
   * @param {EditRequest} request its text is kept equal to the file's
   * @param {(text: string) => void} send makes the event `edited`, or throws an Error
   */
  constructor(request, send) {
    this.request = request;
    this.send = send;
    /** @type {((result: {code: number, output: string}) => void) | undefined} */
    this.resolve = undefined;
    /** @type {Promise<unknown>} settles when no command is running */
    this.idle = Promise.resolve();
  }

  /**
   * An older engine, which saved work may still use, takes no commands.
   * @param {EditRequest} request
   */
  static isOffered({name, text}) {
    return name.startsWith('/') && !text.startsWith(COMMAND_MARK);
  }

  /**
   * @param {string} command for bash
   * @returns {Promise<{code: number, output: string}>}
   */
  run(command) {
    if (!isPossible(command)) throw new Error('kubeloop: this command takes at most 256 KiB, and no NUL character');
    const result = this.idle.then(
      () =>
        new Promise((resolve) => {
          this.send(COMMAND_MARK + command);
          this.resolve = resolve;
        }),
    );
    this.idle = result.catch(() => {});
    return result;
  }

  /**
   * Returns false, and writes nothing, if no command can carry the text.
   * @param {string} text
   */
  async write(text) {
    const command = `printf %s ${shellQuoted(text)} > ${shellQuoted(this.request.name)}`;
    if (!isPossible(command)) return false;
    const {code, output} = await this.run(command);
    if (code !== 0) throw new Error(`E212: Can't open file for writing\n${output}`);
    return true;
  }

  /**
   * Returns false if no command is running.
   * @param {EditRequest & {terminal?: number}} request
   */
  take(request) {
    const {resolve} = this;
    if (!resolve) return false;
    /** @type {typeof request} */
    const own = this.request;
    const [, code, output] = /^.*\n(\d+)\n([^]*)$/.exec(request.program) ?? [];
    if (request.name !== own.name || request.terminal !== own.terminal) {
      // The vi of another terminal was waiting for the editor. An empty command sends it to the end of the queue.
      this.send(COMMAND_MARK + ':');
      return true;
    }
    own.text = request.text;
    this.resolve = undefined;
    resolve(code === undefined ? {code: 1, output: 'kubeloop: vi has ended'} : {code: Number(code), output});
    return true;
  }
}
