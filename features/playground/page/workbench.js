// The screen of an open cluster: the task at the side, the picture, the terminal with its editor, and the clock.
/** @import {Archive, EditRequest, LabNews, News, Place, WorkChoice} from './types.js' */
import {divider} from './divider.js';
import {answerEditor, openEditor} from './editor.js';
import {button, clockText, download, h, morph, showMessage} from './parts.js';
import {Picture} from './picture.js';
import {announceOldVersion, protectWork} from './saved_work.js';
import {Session, isLearnersWork} from './session.js';
import {TakenOver, deleteWork} from './storage.js';
import {Terminals} from './terminals.js';

const LAYOUTS = {terminal: 'Terminal', both: 'Both', picture: 'Diagram', answer: 'Answer'};
const SKIPS = {'+1 min': 60e3, '+5 min': 300e3};
const NARROW_WINDOW = 960; // px, as in style.css
const PHONE_WINDOW = 600; // px, likewise
const TALL_WINDOW = 900; // px; a lower one begins a lab without the picture

export class Workbench {
  /**
   * @param {Place} place
   * @param {WorkChoice} choice
   * @param {(lab: LabNews) => void} [onLab]
   */
  constructor(place, choice, onLab) {
    this.place = place;
    this.onLab = onLab;
    /** @type {LabNews | undefined} */
    this.lab = undefined;
    this.side = h('aside.p-side', {'aria-label': 'Task', 'hidden': !choice.lab, 'tabindex': -1});
    this.terminals = new Terminals(place, (kind, value) => this.isLocked || this.session.send(kind, value));
    this.editor = this.terminals.editor;
    this.removeEditor = () => {};
    this.waiting = h('p.p-waiting', {role: 'status'}, 'Starting the cluster …');
    const stage = h('section.s-page', {'aria-label': 'Diagram of the cluster'});
    const frame = h('div.p-picture', null, stage);
    this.answer = h('div.p-answer', null);
    const panes = [this.answer, frame, divider(frame, 'Height of the diagram', 68), this.terminals.root, this.waiting];
    this.main = h('div.p-panes', null, panes);
    const isSmall = innerHeight < TALL_WINDOW || innerWidth < NARROW_WINDOW;
    this.isPhone = innerWidth < PHONE_WINDOW;
    this.main.dataset.layout = choice.task || (choice.lab && isSmall) || this.isPhone ? 'terminal' : 'both';
    const sideDivider = divider(this.side, 'Size of the side panel', innerWidth < NARROW_WINDOW ? 48 : 32);
    place.root.replaceChildren(h('div.p-workbench', null, this.side, sideDivider, this.main));
    // The stage takes keys from the whole window.
    for (const part of [this.terminals.root, this.side])
      part.addEventListener('keydown', (key) => key.stopPropagation());
    addEventListener('keydown', (key) => this.moveFocus(key), {capture: true, signal: place.left});
    this.session = new Session(choice, place.left, {
      news: (news) => this.take(news),
      restoring: (share) => this.showRestoring(share),
      warning: (text) => (showMessage(text), this.drawTools()),
    });
    this.picture = choice.task ? undefined : new Picture(stage, this.session);
    this.isLocked = false;
    this.hasWork = false;
    /** @type {(news: News) => void} also while saved work is restored */
    this.onNews = () => {};
    /** @type {EditRequest | undefined} */
    this.edit = undefined;
    /** @type {() => import('../../web/stage/page/view/elements.js').Content[]} */
    this.moreTools = () => []; // made anew each time: a button that is moved loses the focus
    this.main.addEventListener('pointerdown', () => this.session.touch());
    this.defineActions();
    this.terminals.screen(0);
  }

  get terminal() {
    return this.terminals.terminal;
  }

  /**
   * The terminal and the editor keep Tab for themselves, so F6 goes from one part of the page to the next.
   * @param {KeyboardEvent} event
   */
  moveFocus(event) {
    if (event.key !== 'F6') return;
    event.preventDefault();
    event.stopPropagation();
    const {area, tabs} = this.terminals;
    const parts = [area, this.side, this.place.tools, tabs].filter((part) => part.checkVisibility());
    if (event.shiftKey) parts.reverse();
    const next = parts[(parts.findIndex((part) => part.contains(document.activeElement)) + 1) % parts.length];
    if (next === area) this.terminals.focus();
    else (next === this.side ? next : next.querySelector('button'))?.focus();
  }

  defineActions() {
    const {session, place} = this;
    /** @type {Record<string, (argument: string) => unknown>} */
    const tools = {
      pause: () => session.keep({isPaused: (session.isPaused = !session.isPaused)}),
      skip: (milliseconds) => session.skip(Number(milliseconds)),
      layout: (layout) => (this.main.dataset.layout = layout),
    };
    for (const [name, action] of Object.entries(tools)) {
      place.actions[name] = (argument) => (action(argument), session.touch(), this.drawTools(), this.terminals.focus());
    }
    Object.assign(place.actions, {
      'restart': async () => {
        if (!confirm('Delete this cluster and your files, and begin again?')) return;
        await deleteWork(session.head.key);
        location.reload();
      },
      'go-back': () => session.forgetLastCommand().then(() => location.reload()),
      'reload': () => location.reload(),
      'typed': () => download('typed.txt', this.typedText()),
    });
  }

  typedText() {
    const texts = this.session.events.map(([, kind, value]) =>
      kind === 'keys'
        ? String(value)
        : value && (kind === 'edited' || kind === 'file')
          ? `\n${[value].flat().join('\n')}\n`
          : '',
    );
    return texts.join('').replaceAll('\r', '\n');
  }

  /**
   * Returns when the cluster runs; false if it does not start.
   * @param {Archive[]} archives
   */
  async open(archives) {
    const {session} = this;
    try {
      await session.open(archives);
    } catch (error) {
      // A lab that does not start leaves nothing behind.
      if (session.isNew && !this.place.left.aborted) await deleteWork(session.head.key).catch(() => {});
      this.fail(error);
      return false;
    } finally {
      delete this.main.dataset.restoring;
    }
    this.waiting.hidden = true;
    announceOldVersion(session.head, this.place.left);
    if (this.lab) this.onLab?.(this.lab);
    this.terminals.connect();
    this.showEditor();
    this.drawTools();
    session.run().catch((error) => this.fail(error));
    return true;
  }

  /**
   * Drawing would cost as much as the replay itself, so the page changes only ten times.
   * @param {number} share
   */
  showRestoring(share) {
    const percent = String(Math.floor(share * 10) * 10);
    if (this.main.dataset.restoring === percent) return;
    this.main.dataset.restoring = percent;
    this.waiting.textContent = `Restoring your work: ${percent} %`;
  }

  /** @param {unknown} error */
  fail(error) {
    const {session} = this;
    session.isLive = false;
    session.engine?.end();
    if (this.place.left.aborted) return;
    Object.assign(this.waiting, {hidden: false, textContent: 'The cluster is not running.'});
    if (error instanceof TakenOver)
      return showMessage('Another tab has opened or deleted this work.', button('reload', '', 'Continue here'));
    const text = error instanceof Error ? error.message : String(error);
    if (session.events.length === 0) return showMessage(text);
    if (!session.engine) return showMessage(text, button('reload', '', 'Try again'));
    const isSaved = session.hasStorage && !session.isFull;
    showMessage(
      `${text.replace(/[.]?$/, '.')} Your ${isSaved ? 'work is' : 'latest work is not'} saved.`,
      isSaved && button('go-back', '', 'Continue from before the last command'),
      button('typed', '', 'Download what you typed'),
      !session.head.task && button('restart', '', 'Start again'),
    );
  }

  /** @param {News} news */
  take(news) {
    this.terminals.take(news);
    this.picture?.take(news).catch((error) => this.fail(error));
    this.edit ??= news.edit;
    this.lab = news.lab ?? this.lab;
    this.onNews(news);
    if (!this.session.isLive) return;
    if (!this.hasWork && this.session.events.some(isLearnersWork)) {
      this.hasWork = true;
      void protectWork(this.place.left);
    }
    if (news.lab) this.onLab?.(news.lab);
    if (news.edit && !answerEditor(this.editor, news.edit)) this.showEditor();
    this.drawTools();
  }

  /**
   * Shows the run that answers the questions of a prediction lab, in place of the terminal.
   * @param {HTMLElement} frame
   */
  showAnswer(frame) {
    this.answer.replaceChildren(frame);
    this.main.dataset.layout = 'answer';
    this.drawTools();
    frame.scrollIntoView({block: 'nearest'});
  }

  showEditor() {
    const {session, edit} = this;
    if (!edit) return;
    this.removeEditor();
    this.terminals.placeEditor(edit.terminal ?? 0);
    this.removeEditor = openEditor(this.editor, {
      title: edit.name,
      text: session.head.draft ?? edit.text,
      suggestsVim: edit.program !== 'nano',
      saving: 'Save and close',
      request: edit,
      send: (text) => {
        if (this.isLocked) throw new Error('The time is up.');
        session.send('edited', text);
      },
      changed: (draft) => session.keep({draft}),
      done: (text) => {
        this.edit = session.head.draft = undefined;
        session.send('edited', this.isLocked || text === edit.text ? null : (text ?? null));
        this.terminals.placeEditor(undefined);
      },
    });
    this.place.left.addEventListener('abort', this.removeEditor);
  }

  drawTools() {
    const {session} = this;
    if (this.place.left.aborted) return;
    const leftOut = this.answer.hasChildNodes() ? 'both' : 'answer'; // so that the bar stays one row
    const offered = Object.entries(LAYOUTS).filter(([layout]) => layout !== leftOut);
    const layouts = offered.map(([layout, name]) =>
      button('layout', layout, name, {'data-key': layout, 'aria-pressed': String(this.main.dataset.layout === layout)}),
    );
    const clock = [
      h(
        'span.p-clock',
        {title: 'How long the cluster has run'},
        h('span', null, 'Cluster time '),
        h('b', null, clockText(session.head.until)),
      ),
      button('pause', '', session.isPaused ? 'Resume clock' : 'Pause clock', {
        'data-key': 'pause',
        'aria-pressed': String(session.isPaused),
      }),
      ...Object.entries(SKIPS).map(([name, time]) =>
        button('skip', time, name, {'data-key': name, 'title': 'Skip ahead'}),
      ),
    ];
    const restart = !session.head.task && button('restart', '', 'Start again', {'data-key': 'restart'});
    const groups = [[...this.moreTools().flat(), restart], clock, this.picture ? layouts : []];
    morph(
      this.place.tools,
      h(
        'div',
        null,
        groups.map((group, key) => h('span.p-group', {'data-key': key}, group)),
      ),
    );
  }
}
