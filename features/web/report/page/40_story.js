// The story or the raw log as a sequence diagram: a lane for each actor, a row for each line.

class Story {
  constructor(page) {
    this.page = page;
    this.run = page.run;
    this.head = h('div', {class: 'lane-heads', 'aria-hidden': 'true'});
    this.list = h('ol', {class: 'rows'});
    this.rows = new Rows(this.list, (row) => this.heightOf(row), (row) => this.render(row));
    this.opening = h('div', {class: 'story-words'});
    this.ending = h('div', {class: 'story-words'});
    this.element = h('div', {class: 'diagram'}, this.opening, this.head, this.list, this.ending);
    this.chain = null;
    this.hovered = null;
    addEventListener('resize', () => this.layOut());
  }

  // Computes the widths of the lanes from the width of the window. On a phone, the parts of a program share a lane.
  layOut() {
    const diagram = this.page.diagram, few = isNarrow() ? sharedLanes(diagram) : diagram;
    Object.assign(this, {lanes: few.lanes, places: few.places, hub: few.hub, etcd: few.etcd, isShared: few !== diagram});
    const lanes = this.lanes.length;
    const room = this.element.clientWidth || 800;
    const most = isNarrow() ? 22 : 7 * rem(), least = isNarrow() ? 14 : 1.5 * rem();
    // Leaves room for the number, the time and the text of each line.
    const forLanes = isNarrow() ? 0.28 * room : Math.min(0.5 * room, room - 27 * rem());
    this.laneWidth = Math.floor(Math.max(least, Math.min(most, forLanes / lanes)));
    this.element.style.setProperty('--lanes', this.laneWidth * lanes + 'px');
    this.element.style.setProperty('--lane', this.laneWidth + 'px');
    // The longest word in the heads of the lanes must fit; else the heads get a smaller font, and then vertical text.
    const parts = this.lanes.flatMap((lane) => lane.name.split(/(?<=-)/));
    const widest = (size) => Math.max(...parts.map((word) => widthOf(word, 650, size * rem())));
    this.element.classList.toggle('is-snug', widest(0.8125) > this.laneWidth - 6);
    this.element.classList.toggle('is-tight', widest(0.75) > this.laneWidth - 4);
    replace(this.head, h('div', {class: 'heads'}, this.groups(), this.lanes.map((lane, place) => {
      const head = h('div', {class: 'lane-head', 'data-family': lane.family}, h('span', {class: 'name'}, lane.name));
      head.style.gridColumn = place + 1;
      return head;
    })));
    const words = (text, kind) => (text ? h('p', {class: kind}, text) : null);
    replace(this.opening, words(diagram.question, 'point'), words(diagram.given, 'quiet'));
    replace(this.ending, words(diagram.ending, 'quiet'), words(diagram.answer, 'point'));
    this.measureSentences(diagram.lines.filter((line) => line.isSentence));
    this.rows.measure();
  }

  // A sentence is never shortened, so its row is as high as the browser needs for it.
  measureSentences(lines) {
    const samples = lines.map((line) => this.words(line));
    const sheet = h('div', null, samples.map((sample) => h('div', {class: 'hit'}, sample)));
    this.element.append(sheet);
    lines.forEach((line, index) => (line.height = Math.ceil(samples[index].offsetHeight + rem())));
    sheet.remove();
  }

  // One name over all lanes of a program.
  groups() {
    const groups = [];
    this.lanes.forEach((lane, place) => {
      const last = groups[groups.length - 1];
      if (last && last.name === lane.group) ++last.span;
      else groups.push({name: lane.group, place, span: 1});
    });
    return groups.filter((group) => group.name).map((group) => {
      const room = group.span * this.laneWidth - 10;
      const names = [group.name, {'controller-manager': 'controllers', 'kubelet-sim': 'kubelets'}[group.name] || ''];
      const element = h('div', {class: 'group', title: group.name},
          names.find((name) => widthOf(name, 400, 0.75 * rem()) <= room) || '');
      element.style.gridColumn = (group.place + 1) + ' / span ' + group.span;
      return element;
    });
  }

  show(lines) {
    this.shown = lines;
    this.rows.set(this.page.diagram === this.run.log ? rowsOf(this.run, lines) : lines.map((line) => ({line})));
    this.indexOf = new Map();
    this.rows.rows.forEach((row, index) => row.line && this.indexOf.set(row.line.n, index));
  }

  heightOf(row) {
    if (row.pause) return Math.round(2 * rem());
    if (!row.line) return Math.round((isNarrow() ? 4 : 2.75) * rem());
    return row.line.height || Math.round((isNarrow() ? 5.6 : 3.25) * rem());
  }

  render(row) {
    return row.line ? this.renderLine(row.line) : this.renderSteps(row);
  }

  renderSteps(row) {
    const through = this.isThrough(row) ? ' rail-through' : '';
    if (row.pause) return h('li', {class: 'pause' + through}, h('span', null, roundedDuration(row.pause) + ' pass'));
    if (row.title) return h('li', {class: 'step-row'}, h('span', {class: 'step-text'}, row.title));
    // Shows the last step, to which the lines below belong; those before it have ended immediately.
    const [first, last] = row.steps, step = this.run.steps[last];
    const name = first === last ? 'Step ' + (last + 1) : 'Steps ' + (first + 1) + '–' + (last + 1);
    const bad = this.run.steps.slice(first, last + 1).some((one) => one.verdict !== 'passed');
    return h('li', {class: 'step-row' + through, 'data-state': bad ? 'failed' : null},
        h('span', {class: 'step-name'}, name), h('span', {class: 'step-text'}, step.text),
        h('span', {class: 'step-time'}, clock(step.from)));
  }

  renderLine(line) {
    const mark = this.markOf(line);
    return h('li', {class: 'row ' + mark, id: placeOf(line), 'data-n': line.n},
        h('button', {
          type: 'button', class: 'hit', 'aria-current': mark.includes('is-chosen') ? 'true' : null,
          onclick: () => this.page.choose(line), onpointerenter: (event) => this.hover(event, line),
          onpointerleave: (event) => this.hover(event, null),
        },
        h('span', {class: 'rail', 'aria-hidden': 'true'}), h('span', {class: 'n'}, line.n),
        h('span', {class: 't'}, line.clock || clock(line.t)), this.drawing(line), this.words(line)));
  }

  words(line) {
    const all = line.details || [];
    if (line.isSentence) {
      return h('span', {class: 'words told'}, h('span', {class: line.isTrouble ? 'refused' : null}, line.object),
          all.length > 0 && h('code', null, all.join('\n')));
    }
    // The last detail of a decision is its result, so it is shown first.
    const details = line.action === 'decides' ? [...all.slice(-1), ...all.slice(0, -1)] : all;
    return h('span', {class: 'words'}, h('span', {class: 'sentence'}, this.sentence(line)),
        h('span', {class: 'gist'}, details.map(withArrows).join(' · ')));
  }

  sentence(line) {
    const lane = line.lane;
    return [
      h('span', {class: 'who' + (lane.isShared ? ' is-shared' : ''), 'data-family': lane.family}, shortName(line.who)), ' ',
      h('b', {class: 'verb', 'data-verb': line.code ? 'refused' : line.action}, line.action), ' ',
      // Most objects are in the namespace default, so it is left out to save room.
      h('span', {class: 'object'}, line.object.replace('/default/', '/')),
      line.rev ? h('span', {class: 'rev'}, ' → rev ' + line.rev) : null,
      line.code ? h('span', {class: 'refused'}, ' refused: ' + line.code) : null,
    ];
  }

  drawing(line) {
    const width = this.laneWidth * this.lanes.length, height = this.heightOf({line}), y = height / 2;
    const middle = (place) => (place + 0.5) * this.laneWidth;
    const hub = middle(this.isShared || line.via === undefined ? this.hub : line.via);
    const from = line.lane.family === 'hub' ? hub : middle(this.isShared ? this.places[line.place] : line.place);
    const picture = h('svg', {class: 'lanes', width, height, 'aria-hidden': 'true', 'data-family': line.lane.family});
    this.lanes.forEach((lane, place) => picture.append(
        h('line', {class: 'life', 'data-family': lane.family, x1: middle(place), x2: middle(place), y1: 0, y2: height})));
    if (line.rev && this.etcd !== undefined) {
      const etcd = middle(this.etcd);
      picture.append(h('line', {class: 'arrow to is-event', x1: hub, x2: etcd, y1: y, y2: y}),
          h('rect', {class: 'point', x: etcd - 4, y: y - 4, width: 8, height: 8}));
    }
    const way = directionOf(line);
    if (way === 'within') {
      const half = Math.min(9, this.laneWidth / 3);
      const d = `M${from - half} ${y}L${from} ${y - half}L${from + half} ${y}L${from} ${y + half}Z`;
      picture.append(h('path', {class: 'thought', d}));
      return picture;
    }
    const [a, b] = way === 'from' ? [hub, from] : [from, hub];
    const side = b > a ? 1 : -1, head = isNarrow() ? 5 : 8, tip = b - side * 4;
    picture.append(
        h('line', {class: 'arrow ' + way + (line.action === 'event' ? ' is-event' : ''), x1: a, x2: tip - side * head, y1: y, y2: y}),
        h('circle', {class: 'tail', cx: a, cy: y, r: isNarrow() ? 2.5 : 3.5}));
    picture.append(line.code ?
        h('path', {class: 'cross', d: `M${tip - 10} ${y - 5}L${tip} ${y + 5}M${tip} ${y - 5}L${tip - 10} ${y + 5}`}) :
        h('path', {class: 'point', d: `M${tip} ${y}L${tip - side * head} ${y - head / 1.7}L${tip - side * head} ${y + head / 1.7}Z`}));
    return picture;
  }

  // The classes of a line: whether it is the chosen one, one of its causes or effects, or neither.
  markOf(line) {
    const chain = this.hovered || this.chain;
    if (!chain) return '';
    if (line.n === chain.line.n) return 'in-chain is-chosen' + this.rail(line, chain);
    if (chain.before.has(line.n)) return 'in-chain is-before' + this.rail(line, chain);
    if (chain.after.has(line.n)) return 'in-chain is-after' + this.rail(line, chain);
    return 'off-chain' + this.rail(line, chain);
  }

  isThrough(row) {
    const chain = this.hovered || this.chain;
    return Boolean(chain && row.after >= chain.first && row.after < chain.last);
  }

  rail(line, chain) {
    let mark = '';
    if (line.n > chain.first && line.n <= chain.last) mark += ' rail-up';
    if (line.n >= chain.first && line.n < chain.last) mark += ' rail-down';
    return mark;
  }

  hover(event, line) {
    if (event.pointerType !== 'mouse') return;
    this.hovered = line && line !== (this.chain && this.chain.line) ? chainOf(line) : null;
    this.paint();
  }

  choose(line) {
    this.chain = line ? chainOf(line) : null;
    this.hovered = null;
    this.paint();
  }

  // Changes only classes, so that the elements keep their focus and their position.
  paint() {
    this.list.classList.toggle('has-chain', Boolean(this.chain || this.hovered));
    for (const [index, element] of this.rows.live) {
      const row = this.rows.rows[index], line = row.line;
      if (!line) {
        element.classList.toggle('rail-through', this.isThrough(row));
        continue;
      }
      const mark = this.markOf(line);
      element.className = 'row ' + mark;
      const button = element.firstChild;
      if (this.chain && this.chain.line === line) button.setAttribute('aria-current', 'true');
      else button.removeAttribute('aria-current');
    }
  }

  reveal(line, hasFocus) {
    const index = this.indexOf.get(line.n);
    if (index === undefined) return false;
    const element = this.rows.reveal(index);
    if (element && hasFocus) element.firstChild.focus({preventScroll: true});
    return true;
  }

  revealStep(number) {
    const index = this.rows.rows.findIndex((row) => row.steps && row.steps[1] >= number - 1);
    if (index >= 0) this.rows.reveal(index, true);
  }
}
