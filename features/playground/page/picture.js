// Shows the stage of `kubeloop ui` for a session.
/** @import {Source} from '../../web/stage/page/model/types.js' */
/** @import {Session} from './session.js' */
/** @import {News} from './types.js' */
import {Player} from '../../web/stage/page/model/player.js';
import {Timeline} from '../../web/stage/page/model/timeline.js';
import {Stage} from '../../web/stage/page/view/stage.js';

const KEPT_STEPS = 5000;
// The diagnosis of pasted manifests (../engine/live_diagnosis.cpp), whose requests are not the learner's.
const DRY_RUN_ACTOR = 'kubeloop/dry-run';

export class Picture {
  /**
   * @param {HTMLElement} root
   * @param {Session} session
   */
  constructor(root, session) {
    const isFree = !session.head.lab;
    /** @type {Source} */
    const source = {
      title: 'playground',
      opening: isFree
        ? 'Type in the terminal: kubectl create deployment web --image=nginx'
        : 'Work on the task in the terminal.',
      store: 'memory',
      daemons: ['apiserver', 'scheduler', 'controller-manager', 'kubelet-sim'],
      isLive: true,
      began: 0,
      now: () => this.date * 1000,
      skipTo: (time) => session.skip(Math.ceil(time / 1000 - this.date), session.head.until),
      ask: (route, query) => session.request(route, query),
      act: isFree ? (route, query) => session.request(route, query) : undefined,
    };
    this.session = session;
    this.stage = new Stage(root, source, new Player(new Timeline(KEPT_STEPS), true));
    this.date = 0;
    /** @type {number | null} */
    this.last = null;
    this.isFetching = false;
    root.dataset.embedded = ''; // it fills its parent, whatever size that has
    session.ending.addEventListener('abort', () => this.stage.close());
  }

  /** @param {Pick<News, 'date' | 'lastStep'>} news */
  async take({date, lastStep}) {
    this.date = date;
    if (!this.session.isLive || this.isFetching || lastStep === this.last) return;
    this.isFetching = true;
    const {player} = this.stage;
    // What has happened before the page was opened is history, not news.
    for (let [more, isHistory] = [true, false]; more;) {
      const answer = JSON.parse(await this.session.engine?.call('steps', {after: this.last}));
      const steps = answer.steps.filter((/** @type {{actor: string}} */ {actor}) => actor !== DRY_RUN_ACTOR);
      player.take(steps, performance.now(), answer.picture && new Map(Object.entries(answer.picture)));
      isHistory ||= answer.picture !== undefined;
      if (isHistory && player.mode === 'live') player.goLive();
      [this.last, more] = [answer.last, answer.more];
    }
    this.isFetching = false;
    this.stage.update();
  }
}
