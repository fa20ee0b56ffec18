// The panel that describes the chosen line of the story: why it happened, what it caused, and what it changed.

function hints() {
  const key = (name, what) => h('div', null, h('dt', null, name.split(' ').map((one) => h('kbd', null, one))), h('dd', null, what));
  return h('details', {class: 'hints'}, h('summary', null, 'How to read it'),
      h('p', null, 'Time runs downwards. A solid arrow is a request to the API server, a dashed one an event of a ' +
          'watch; a diamond is a decision of an actor, a cross a request that was refused. In the raw log, the lane “process” is the ' +
          'program itself: all its parts share its watches.'),
      h('p', null, 'Choose a line to see why it happened, what followed from it, and which fields it changed.'),
      h('dl', {class: 'keys'}, key('j k', 'next and previous line'), key('h l', 'to its cause, to its first effect'),
          key('/', 'search'), key('Esc', 'close the chosen line')));
}

class Inspector {
  constructor(page) {
    this.page = page;
    this.run = page.run;
    this.element = h('aside', {class: 'inspector', 'aria-label': 'The chosen line'});
    this.show(null);
  }

  show(line) {
    this.element.classList.toggle('is-open', Boolean(line));
    replace(this.element, line ? this.about(line) : null);
    this.element.scrollTop = 0;
  }

  about(line) {
    const move = (to, name, text) => h('button', {
      type: 'button', class: 'step-button', disabled: !to, 'aria-label': name, title: name, onclick: () => to && this.page.choose(to, true),
    }, text);
    const [before, after] = this.page.neighbours(line);
    const logged = line.write || line;
    return [
      h('div', {class: 'inspector-bar'}, h('span', {class: 'eyebrow'}, 'Line ' + line.n + ' · ' + (line.clock || clock(line.t))),
          move(before, 'Previous line', '↑'), move(after, 'Next line', '↓'),
          h('button', {type: 'button', class: 'step-button', 'aria-label': 'Close', title: 'Close', onclick: () => this.page.choose(null)}, '✕')),
      h('h3', {class: 'inspector-title'}, this.title(line)), this.causes(line), this.effects(line), this.details(logged),
      this.changes(logged), this.stages(logged), this.access(logged),
      line.write ? h('section', null, h('h4', null, 'In the raw log'), this.linkTo(line.write)) : null,
    ];
  }

  title(line) {
    if (line.isSentence) return line.object;
    return [h('span', {class: 'who', 'data-family': line.lane.family}, line.who), ' ',
      h('b', {class: 'verb', 'data-verb': line.code ? 'refused' : line.action}, line.action), ' ',
      h('span', {class: 'object'}, line.object), line.rev ? h('span', {class: 'rev'}, ' → rev ' + line.rev) : null];
  }

  linkTo(line) {
    return h('a', {
      class: 'line-link', href: this.page.link(placeOf(line)),
    }, h('span', {class: 'n'}, line.n), h('span', null, this.title(line)));
  }

  causes(line) {
    const because = line.because;
    let text = null;
    if (line.isContinued) text = 'A timer that this actor had set. Its previous line is:';
    else if (line.cause === 'timer') text = 'A timer fired.';
    else if (line.cause && !because) text = 'Revision ' + line.cause + ', which is not in the log.';
    else if (!because && line.action !== 'works on' && line.lane.family === 'user') text = 'The scenario, or another user of the cluster.';
    if (!text && !because) return null;
    return h('section', null, h('h4', null, line.inferred ? 'Because of (inferred)' : 'Because of'), text ? h('p', null, text) : null,
        because ? this.linkTo(because) : null);
  }

  effects(line) {
    if (!line.effects.length) return null;
    return h('section', null, h('h4', null, 'What followed'), growing(line.effects, 6, (effect) => this.linkTo(effect), 'line'));
  }

  details(line) {
    if (!line.details || line.isSentence) return null;
    return h('section', null, h('h4', null, line.action === 'decides' ? 'How it decided' : 'In words'),
        h('ul', {class: 'details'}, line.details.map((detail) => h('li', null, withArrows(detail)))));
  }

  access(line) {
    if (!line.rule) return null;
    return h('section', null, h('h4', null, 'Who, and by which rule'), h('p', null, withArrows(line.rule)));
  }

  stages(line) {
    if (!line.stages) return null;
    const most = Math.max(1, ...line.stages.map(([, us]) => us));
    return h('section', null, h('h4', null, 'Through the API server'),
        h('table', {class: 'stages'}, h('caption', {class: 'out-of-sight'}, 'The stages of this request and what each took'),
            h('tbody', null, line.stages.map(([name, us]) => {
              const bar = h('span', {class: 'took'});
              bar.style.width = Math.max(1.5, 100 * us / most) + '%';
              return h('tr', null, h('th', {scope: 'row'}, name.replace('mutating-admission/', '')),
                  h('td', {class: 'number'}, duration(us)), h('td', {class: 'bars', 'aria-hidden': 'true'}, bar));
            }))));
  }

  changes(line) {
    const write = this.run.writes.get(line.rev);
    if (!write || !write.sets) return null;
    return h('section', null, h('h4', null, 'What is stored, as revision ' + line.rev), write.diff && diffLines(write.diff),
        h('p', null, h('a', {href: this.page.link('object/' + write.about)}, 'History of ' + write.about)));
  }
}
